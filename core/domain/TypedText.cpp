// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/TypedText.h"

#include "core/base/TextDecoder.h"

#include <QJsonDocument>

namespace quorate {

Result<QJsonObject> parseTypedJson(const QByteArray& bytes, const JsonLimits& limits)
{
    const auto text = decodeText(bytes);
    if (!text) {
        return fail(ErrorKind::Validation, QStringLiteral("not-json"), text.error().text(),
                    Text::tr("Save the file as UTF-8"));
    }
    const QByteArray utf8 = text->toUtf8();
    if (utf8.trimmed().isEmpty()) {
        return fail(ErrorKind::Validation, QStringLiteral("not-json"),
                    Text::tr("the file is empty"));
    }
    auto object = parseJsonObject(utf8, limits);
    if (object || checkLimits(utf8, limits)) {
        return object; // within the limits from here on
    }
    QJsonParseError error;
    QJsonDocument::fromJson(utf8, &error);
    if (error.error == QJsonParseError::NoError) {
        return object; // JSON, but not an object
    }
    const QString before = QString::fromUtf8(utf8.left(std::max(error.offset - 1, 0)));
    return fail(ErrorKind::Validation, QStringLiteral("not-json"),
                Text::tr("line %1, column %2: %3")
                    .arg(before.count(u'\n') + 1)
                    .arg(before.size() - before.lastIndexOf(u'\n'))
                    .arg(error.errorString()),
                Text::tr("Correct the file at this position"));
}

} // namespace quorate
