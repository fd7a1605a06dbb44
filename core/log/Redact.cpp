// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/log/Redact.h"

#include <QRegularExpression>

#include <array>

namespace quorate::log {
namespace {

/// The first group of `pattern` is kept, and the rest of the match is replaced.
QRegularExpression redaction(const char* pattern)
{
    return QRegularExpression(QLatin1String(pattern),
                              QRegularExpression::CaseInsensitiveOption
                                  | QRegularExpression::DotMatchesEverythingOption);
}

} // namespace

QString redacted(QString text)
{
    static const std::array redactions{
        // These errors quote a program's output or a webhook, and other texts quote the errors.
        redaction(R"(((?:credential plug-in|alert command) .*?(?<!cannot be started): ).*)"),
        redaction(R"re((")[^ ]*(?=" is not a valid HTTPS address))re"),
        redaction(R"((-----BEGIN [A-Z ]*PRIVATE KEY-----).*)"),
        redaction(R"((://)(?:[^\s/:]*:(?!\d+/)\S*|[^\s/]*)(?=@))"),
        redaction(R"(((?:^|[\s"'])[^\s"'/:@]+:)(?!//|\d+/)\S+(?=@))"), // the same without a scheme
        redaction(R"((://[^\s?]*\?)[^\s"']+)"),
        redaction(R"((\b(?:bearer|authorization:\s*basic)\s+)[\w.~+/=-]{8,})"),
        redaction(R"(((?:password|passwd|passphrase|secret|token|api[_-]?key))"
                  R"((?:["']?=|["']\s*:\s*|:\s*(?=\S*[\d_])))(?:"[^"]*"|'[^']*'|[^\s"',;&]+))"),
        redaction(R"((--(?:password|passphrase|token)\s+)(?:"[^"]*"|'[^']*'|\S+))"),
        redaction(R"((\s(?:-u|--user)[\s=]+["']?[^\s:]+:)[^\s"']+)"),
        redaction(R"(()\beyJ[\w-]{8,}\.[\w.-]+)"), // a JSON Web Token
    };
    for (const QRegularExpression& pattern : redactions) {
        text.replace(pattern, QStringLiteral("\\1[redacted]"));
    }
    return text;
}

} // namespace quorate::log
