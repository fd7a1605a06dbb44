// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/check/Redaction.h"
#include "core/base/HiddenSecrets.h"
#include "core/system/check/Lint.h"

#include <QJsonDocument>

namespace quorate::systems::check {
namespace {

QJsonObject redactedAnswer(const QJsonObject& answer, const HideSecrets& hide)
{
    if (!answer.contains(word("ok"))) {
        const QByteArray observed = QJsonDocument(answer).toJson(QJsonDocument::Compact);
        return {{word("value"), hiddenSecrets(hide(QString::fromUtf8(observed)))}};
    }
    QJsonObject out;
    if (answer[word("status")] != QJsonValue(0)) {
        out[word("status")] = answer[word("status")];
    }
    if (answer[word("status")].toInt() >= kHttpOk) { // a request's `expect` can overrule its status
        out[word("ok")] = answer[word("ok")];
    }
    for (const QString& part : {word("text"), word("error")}) {
        if (const QString text = answer[part].toString(); !text.isEmpty()) {
            out[part] = hiddenSecrets(hide(text));
        }
    }
    return out;
}

} // namespace

Recording redacted(Recording recording, const HideSecrets& hide)
{
    for (Stage* stage : {&recording.discover, &recording.poll}) {
        for (auto answer : stage->answers) {
            answer = redactedAnswer(answer.toObject(), hide);
        }
    }
    for (Variables* settings : {&recording.settings, &recording.previous}) {
        for (auto& [id, value] : *settings) {
            value = hiddenSecrets(hide(id + u'=' + value)).section(u'=', 1);
        }
    }
    return recording;
}

} // namespace quorate::systems::check
