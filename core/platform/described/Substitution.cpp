// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/Substitution.h"

#include "core/base/SecretText.h"
#include "core/base/ShellQuote.h"

#include <QRegularExpression>

namespace quorate::platform::described {
namespace {

/// One pass, so a value that contains "$name" is not expanded again.
template <typename Escape>
QString substituted(const QString& text, const Variables& variables, Escape escape)
{
    static const QRegularExpression reference(QStringLiteral(R"(\$(?|\{(\w+)\}|(\w+)))"));
    QString out;
    qsizetype at = 0;
    for (const QRegularExpressionMatch& match : reference.globalMatch(text)) {
        if (const auto found = variables.find(match.captured(1)); found != variables.end()) {
            out += text.mid(at, match.capturedStart() - at) + escape(found->first, found->second);
            at = match.capturedEnd();
        }
    }
    return out + text.mid(at);
}

} // namespace

QByteArray assignments(const Variables& variables)
{
    static const QRegularExpression identifier(
        QRegularExpression::anchoredPattern(QStringLiteral("[a-z][a-z0-9_]*")));
    static const QStringList paths{QStringLiteral("package"), QStringLiteral("package_dir"),
                                   QStringLiteral("backup")};
    QByteArray code;
    for (const auto& [name, value] : variables) {
        if (identifier.match(name).hasMatch()) {
            code += "export " + name.toLatin1() + '='
                    + (paths.contains(name) ? "\"$QUORATE_DIR\"/" : "") + shellQuote(value) + '\n';
        }
    }
    return code;
}

Result<QString> bareCommand(const QString& command, const Variables& variables)
{
    static const QRegularExpression plain(
        QRegularExpression::anchoredPattern(QStringLiteral("[A-Za-z0-9_.:/@+=,-]*")));
    QString refused;
    QString filled =
        substituted(command, variables, [&refused](const QString& name, const QString& value) {
            const QStringList words =
                name == QLatin1String("nodes") ? value.split(u' ') : QStringList{value};
            if (!std::ranges::all_of(
                    words, [](const QString& word) { return plain.match(word).hasMatch(); })) {
                refused = name;
            }
            return value;
        });
    if (!refused.isEmpty()) {
        return fail(
            ErrorKind::Validation, QStringLiteral("bad-value"),
            QStringLiteral("The value of \"%1\" cannot be sent to a host without a shell")
                .arg(refused),
            QStringLiteral("Use only letters, digits and simple punctuation, without spaces"));
    }
    return filled;
}

Result<net::HttpRequest> httpRequest(const QString& text, const Variables& variables)
{
    const QString head = text.section(u'\n', 0, 0);
    const QString url = substituted(
        head.section(u' ', 1), variables, [](const QString& name, const QString& value) {
            const bool isIpv6 = name == QLatin1String("address") && value.contains(u':');
            return isIpv6 ? u'[' + value + u']'
                          : QString::fromLatin1(QUrl::toPercentEncoding(value, ":/[]"));
        });
    net::HttpRequest request;
    request.method = head.section(u' ', 0, 0).toLatin1();
    request.url = QUrl(url, QUrl::StrictMode);
    request.body =
        substituted(text.section(u'\n', 1), variables, [](const QString&, const QString& value) {
            QByteArray quoted;
            appendJsonText(quoted, value.toUtf8());
            return QString::fromUtf8(quoted.mid(1).chopped(1));
        }).toUtf8();
    request.plainHttp = true;
    request.anyStatus = true;
    request.newConnection = true; // an open one says nothing about who owns a virtual address now
    if (!request.url.isValid() || request.url.host().isEmpty()) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-url"),
                    QStringLiteral("\"%1\" is not a valid URL").arg(url),
                    QStringLiteral("Check the cluster's settings and the system definition"));
    }
    return request;
}

} // namespace quorate::platform::described
