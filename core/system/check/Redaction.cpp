// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/check/Redaction.h"
#include "core/system/check/Lint.h"

#include <QJsonDocument>

namespace quorate::systems::check {
namespace {

/// The first group is kept. LABEL ends a secret's name, and VALUE rules out flags.
QRegularExpression secretAfter(const char* pattern)
{
    return QRegularExpression(
        word(pattern)
            .replace(word("LABEL"),
                     word("(?:pass(?:word|wd|phrase)|(?:require|[_.-])pass|_pwd|secret|token|(?:"
                          "master|sst_|api[._])auth|(?:api|access|secret|private)[_-]?key)"))
            .replace(word("VALUE"), word(R"((?!(?:yes|no|true|false|null)(?![^\s)])))")),
        QRegularExpression::CaseInsensitiveOption | QRegularExpression::MultilineOption);
}

QJsonObject redactedAnswer(const QJsonObject& answer, const HideSecrets& hide)
{
    if (!answer.contains(word("ok"))) {
        const QByteArray observed = QJsonDocument(answer).toJson(QJsonDocument::Compact);
        return {{word("value"), redactedText(hide(QString::fromUtf8(observed)))}};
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
            out[part] = redactedText(hide(text));
        }
    }
    return out;
}

} // namespace

QString redactedText(QString text)
{
    static const std::array rules{
        secretAfter(R"((-----BEGIN [A-Z ]*PRIVATE KEY-----)[^"]*?(?=-----END|"|\z))"),
        secretAfter(R"re((LABEL"\s*:\s*")(?:[^"\\]++|\\.)++)re"),
        secretAfter(R"re((LABEL\\" *: *\\").+?(?=\\"))re"),
        secretAfter(R"re((^[ \t-]*[\w./-]*LABEL(?: *[:=]|\t)[ \t]*+)VALUE[^\r\n]+)re"),
        secretAfter(
            R"re((^[ \t]*(?:requirepass|masterauth|auth_pass)\s+|--[\w-]*LABEL\s+)[^\s"-][^\s"]*)re"),
        secretAfter(
            R"re((LABEL(?:=|: +))VALUE(?:'[^'\n]*'|\\".*?\\"|"(?![,}\]])[^"\n]*"|[^\s"'&\\]+))re"),
        secretAfter(R"re((://[^\s/:"]*:)(?!\d+[/,])[^\s"]+?(?=@[^\s"@]*(?:[\s",/]|$)))re"),
        secretAfter(R"re(((?<!\S)(?:-u|--user)[\s=]+[\w.-]+:)[^\s"']+)re"),
        secretAfter(R"((\b(?:bearer|authorization"?: *"?basic) +)[\w.~+/=-]{8,})"),
        secretAfter(R"(()\beyJ[\w-]{8,}\.[\w.-]+)"),
    };
    for (const QRegularExpression& rule : rules) {
        text.replace(rule, word("\\1[redacted]"));
    }
    return text;
}

Recording redacted(Recording recording, const HideSecrets& hide)
{
    for (Stage* stage : {&recording.discover, &recording.poll}) {
        for (auto answer : stage->answers) {
            answer = redactedAnswer(answer.toObject(), hide);
        }
    }
    for (Variables* settings : {&recording.settings, &recording.previous}) {
        for (auto& [id, value] : *settings) {
            value = redactedText(hide(id + u'=' + value)).section(u'=', 1);
        }
    }
    return recording;
}

} // namespace quorate::systems::check
