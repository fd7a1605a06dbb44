// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/HiddenSecrets.h"

#include <QRegularExpression>

#include <array>

namespace quorate {
namespace {

/// The first group is kept. LABEL ends a secret's name, VALUE rules out flags, and USER comes
/// before "name:password".
QRegularExpression secretAfter(const char* pattern)
{
    const QLatin1String label("(?:pass(?:word|wd|phrase)|(?:require|[_.-])pass|_pwd|secret|token|"
                              "(?:master|sst_|api[._]|cli_)auth|"
                              "(?:api|access|secret|private|certificate)[_-]?key|-key-data)");
    const QLatin1String value(R"((?!(?:yes|no|true|false|null)(?![^\s)])))");
    const QLatin1String user(
        R"((?<!\S)(?:(?-i:-[fsSkLvi]{0,8})u[\s=]*|--user[\s=]+|(?-i:[A-Z]+_USER=)))");
    return QRegularExpression(QString::fromLatin1(pattern)
                                  .replace(QLatin1String("USER"), user)
                                  .replace(QLatin1String("LABEL"), label)
                                  .replace(QLatin1String("VALUE"), value),
                              QRegularExpression::CaseInsensitiveOption
                                  | QRegularExpression::MultilineOption);
}

} // namespace

QString hiddenSecrets(QString text)
{
    static const std::array rules{
        secretAfter(R"((-----BEGIN [A-Z ]*PRIVATE KEY-----)[^"]*?(?=-----END|"|\z))"),
        // The end of a long output may begin within a key.
        secretAfter(R"((\A)(?:[\w+/=]*+\r?\n)++(?=-----END [A-Z ]*PRIVATE KEY-----))"),
        secretAfter(R"re((LABEL"\s*:\s*")(?:[^"\\]++|\\.)++)re"),
        // Python's dictionaries, and SQL.
        secretAfter(
            R"re(((?:LABEL' *: *|\bpassword(?: +e?|\()|\bidentified (?:with \S+ )?by +)(["']))(?:\2\2|\\.|(?!\2)[^\n])++(?=\2))re"),
        // A block of YAML.
        secretAfter(R"re((^([ \t]*)[\w.-]*LABEL: *[|>][+-]?\r?\n\2[ \t]+).+(?:\r?\n\2[ \t].+)*)re"),
        secretAfter(R"re((\bstats +auth +[^\s:]+:|\binsecure-password +)[^\s"]+)re"),
        secretAfter(R"re((\b(?:mysql|mariadb)[\w-]* [^\n]*?(?<= )(?-i:-p))[^\s"]+)re"),
        secretAfter(
            R"re((\b(?:(?:redis|valkey|keydb)-cli\b[^\n]*? (?:-a|--pass)|(?:mongo|mongosh|sshpass|cqlsh|rabbitmqadmin|sqlcmd)\b(?= )[^\n]*? -p|ldap\w+(?= )[^\n]*? -w) +)(?:\\".*?\\"|'[^'\n]*'|[^\s"]+|"[^"\n,}\]][^"\n]*"))re"),
        secretAfter(R"re((USER(["'])[\w.@-]+:)[^\n]+?(?=\2))re"),
        secretAfter(R"re(((?<!-)--[\w-]*LABEL +(["']))[^\n]+?(?=\2))re"),
        secretAfter(R"re((LABEL\\" *: *\\").+?(?=\\"))re"),
        secretAfter(
            R"re((^(?:[ \t-]*[ \t])?[\w./-]*LABEL(?: *[:=]|\t)[ \t]*+)(?![|>][+-]?\r?$)VALUE[^\r\n]+)re"),
        secretAfter(
            R"re((^[ \t]*(?:requirepass|masterauth|auth_pass)\s+|(?<!-)--[\w-]*LABEL\s+)[^\s"'-][^\s"]*)re"),
        secretAfter(
            R"re((LABEL(?:=|: +| += +))(?![|>][+-]?\r?$)VALUE(?:''[^'\s][^'\n]*''|'(?:''|[^'\n])*'|\\".*?\\"|"(?![,}\]])[^"\n]*"|(?:[^\s"'&\\]|\\(?![nrt"\\])|&(?![\w.-]+=))++))re"),
        secretAfter(
            R"re((://[^\s/:"]*:)(?!\d+[/,])(?:[^\s"]+?(?=@[^\s"@]*(?:[\s",/]|$))|[^\s"]*+(*SKIP)(*F)))re"),
        secretAfter(R"re((USER["']?[\w.@-]+:)[^\s"']+)re"),
        secretAfter(R"((\b(?:bearer|authorization"?: *"?(?:basic|token|apikey)) +)[\w.~+/=-]{8,})"),
        secretAfter(R"((https?://)[\w-]{20,}(?=@))"),
        secretAfter(R"(()\beyJ[\w-]{8,}\.[\w.-]+)"),
    };
    for (const QRegularExpression& rule : rules) {
        text.replace(rule, QStringLiteral("\\1[redacted]"));
    }
    // A number in JSON needs quotes when it is replaced. A shorter one is a flag or a count.
    static const QRegularExpression number = secretAfter(R"re((LABEL"\s*:\s*)\d{4,}(?=\s*[,}]))re");
    return text.replace(number, QStringLiteral("\\1\"[redacted]\""));
}

} // namespace quorate
