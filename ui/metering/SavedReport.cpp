// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/metering/SavedReport.h"

#include <QDate>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace quorate::ui {

QByteArray savedReport(const report::UsageQuestion& question)
{
    QJsonObject only;
    for (const auto& [field, values] : question.only) {
        only.insert(QString::number(field), QJsonArray::fromStringList(values));
    }
    const QJsonObject saved{{QStringLiteral("days"), question.days},
                            {QStringLiteral("only"), only},
                            {QStringLiteral("first"), question.first.toString(Qt::ISODate)},
                            {QStringLiteral("last"), question.last.toString(Qt::ISODate)},
                            {QStringLiteral("period"), int(question.period)},
                            {QStringLiteral("field"), question.field}};
    return QJsonDocument(saved).toJson();
}

report::UsageQuestion savedQuestion(const QByteArray& json, int fields)
{
    const QJsonObject saved = QJsonDocument::fromJson(json).object();
    report::UsageQuestion question;
    question.days = saved[QStringLiteral("days")].toInt(question.days);
    question.first = QDate::fromString(saved[QStringLiteral("first")].toString(), Qt::ISODate);
    question.last = QDate::fromString(saved[QStringLiteral("last")].toString(), Qt::ISODate);
    question.period =
        metering::Period(std::clamp(saved[QStringLiteral("period")].toInt(int(question.period)), 0,
                                    int(metering::Period::Month)));
    question.field = std::clamp(saved[QStringLiteral("field")].toInt(), 0, fields - 1);
    const QJsonObject only = saved[QStringLiteral("only")].toObject();
    for (auto it = only.begin(); it != only.end(); ++it) {
        const int field = it.key().toInt();
        if (field >= 0 && field < fields) {
            question.only[field] = it.value().toVariant().toStringList();
        }
    }
    return question;
}

} // namespace quorate::ui
