// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ssh/Diagnosis.h"

#include "core/base/VisibleText.h"

#include <QRegularExpression>

namespace quorate::ssh {

QString lastLines(const QString& output, qsizetype count)
{
    constexpr qsizetype kLengthMax = 400;
    QStringList lines = output.right(count * kLengthMax).split(u'\n');
    std::ranges::transform(lines, lines.begin(),
                           [](const QString& line) { return line.simplified(); });
    lines.removeAll(QString());
    QString text =
        lines.mid(std::max<qsizetype>(lines.size() - count, 0)).join(QLatin1String(" / "));
    return visibleText(text.chopped(text.endsWith(u'.') ? 1 : 0).right(kLengthMax));
}

Error diagnose(const QString& host, const QString& messages, bool wasConnected)
{
    const auto has = [&messages](const char* pattern) {
        return messages.contains(QRegularExpression(QLatin1String(pattern)));
    };
    const QString last = lastLines(messages);
    if (wasConnected) {
        return makeError(ErrorKind::Transport, QStringLiteral("ssh-lost"),
                         Text::tr("The SSH connection to %1 was lost").arg(host),
                         Text::tr("Check the host and the network connection to it"));
    }
    if (has(R"(IDENTIFICATION\sHAS\sCHANGED|REVOKED\sHOST\sKEY)")) {
        const QString key =
            QRegularExpression(QStringLiteral("SHA256:[A-Za-z0-9+/]+")).match(messages).captured();
        const QString place =
            QRegularExpression(QStringLiteral("Offending\\s\\S+\\skey\\sin\\s([^\\r\\n]+)"))
                .match(messages)
                .captured(1);
        return makeError(ErrorKind::Tls, QStringLiteral("host-key-changed"),
                         Text::tr("The host key of %1 has changed to %2").arg(host, key),
                         Text::tr("Compare it with the key shown on the host's console. Remove the "
                                  "old entry (%1) only if they match")
                             .arg(visibleText(place)));
    }
    if (has(R"(Host\skey\sverification\sfailed)")) {
        return makeError(ErrorKind::Tls, QStringLiteral("host-key-unknown"),
                         Text::tr("The host key of %1 is not trusted").arg(host),
                         Text::tr("Verify its fingerprint and add it to your known_hosts file"));
    }
    if (has(R"(Permission\sdenied\s\(|Too\smany\sauthentication\sfailures)")) {
        return makeError(
            ErrorKind::Unauthorized, QStringLiteral("ssh-denied"),
            Text::tr("%1 denied the SSH login: %2").arg(host, last),
            Text::tr("Check the user name and key, and make sure that you can log in with ssh"));
    }
    if (has(R"(Could\snot\sresolve\shostname)")) {
        return makeError(
            ErrorKind::Transport, QStringLiteral("ssh-unknown-host"),
            Text::tr("Cannot connect to %1: %2").arg(host, last),
            Text::tr(
                "Check the host name and the network, and make sure that you can log in with ssh"));
    }
    if (has(R"(configuration\soptions|Can't\sopen\suser\sconfig|Bad\sowner\sor\spermissions)")) {
        return makeError(
            ErrorKind::Validation, QStringLiteral("ssh-config"),
            Text::tr("The SSH configuration cannot be used: %1").arg(lastLines(messages, 2)),
            Text::tr("Correct the configuration file"));
    }
    return makeError(
        ErrorKind::Transport, QStringLiteral("ssh-unreachable"),
        last.isEmpty() ? Text::tr("%1 closed the connection without starting a shell").arg(host)
                       : Text::tr("Cannot connect to %1: %2").arg(host, last),
        Text::tr(
            "Check the host name and the network, and make sure that you can log in with ssh"));
}

Error diagnoseSudo(const QString& host, const QString& messages)
{
    return makeError(
        ErrorKind::Unauthorized, QStringLiteral("sudo-denied"),
        Text::tr("sudo failed on %1: %2").arg(host, lastLines(messages)),
        messages.contains(QLatin1String("tty"))
            ? Text::tr("Disable requiretty for this user in sudoers, or log in as root")
            : Text::tr("Allow this user to run sh with sudo, or log in as root"));
}

} // namespace quorate::ssh
