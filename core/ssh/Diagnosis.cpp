// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ssh/Diagnosis.h"

#include "core/base/ErrorLine.h"
#include "core/base/LocalNetwork.h"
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

QString failureExcerpt(const QString& output, qsizetype lines)
{
    const QString cause = lastLines(errorLineIn(output).text);
    const QString last = lastLines(output, lines);
    return last.contains(cause.section(u'…', 0, 0)) ? last : cause + QStringLiteral(" … ") + last;
}

Error diagnose(const QString& host, const QString& messages, bool wasConnected, os::Family system)
{
    const auto has = [&messages](const char* pattern) {
        return messages.contains(QRegularExpression(QLatin1String(pattern)));
    };
    // What ssh says when its proxy has ended would hide the proxy's own message.
    static const QRegularExpression aboutProxy(QStringLiteral(
        R"((kex_exchange_identification.*\s+)?Connection\s.*UNKNOWN\sport\s65535.*)"));
    const QString telling = QString(messages).remove(aboutProxy);
    const QString last = lastLines(telling);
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
    if (const auto expired = expiryIn(host, messages)) {
        return *expired;
    }
    if (has(R"(Permission\sdenied\s\(|Too\smany\sauthentication\sfailures)")) {
        return makeError(
            ErrorKind::Unauthorized, QStringLiteral("ssh-denied"),
            Text::tr("%1 denied the SSH login: %2").arg(host, last),
            Text::tr("Check the user name and key, and make sure that you can log in with ssh"));
    }
    if (has(R"([Ss]tdio\sforwarding\s(request\s)?failed|UNKNOWN\sport\s65535\stimed\sout)")) {
        return makeError(ErrorKind::Transport, QStringLiteral("ssh-unreachable"),
                         Text::tr("Cannot connect to %1 through the jump host").arg(host),
                         Text::tr("Check that the host is running, and that the jump host may "
                                  "forward connections to it"));
    }
    const Text trySsh =
        Text::tr("Check the host name and the network, and make sure that you can log in with ssh");
    if (has(R"(Could\snot\sresolve\shostname)")) {
        return makeError(ErrorKind::Transport, QStringLiteral("ssh-unknown-host"),
                         Text::tr("Cannot connect to %1: %2").arg(host, last), trySsh);
    }
    if (has(R"(configuration\soptions|Can't\sopen\suser\sconfig|Bad\sowner\sor\spermissions)")) {
        return makeError(
            ErrorKind::Validation, QStringLiteral("ssh-config"),
            Text::tr("The SSH configuration cannot be used: %1").arg(lastLines(telling, 2)),
            has(R"(config\sfile\s\./)") // see avoidQuotingOfConfig
                ? Text::tr("Rename the file: with ProxyJump, ssh cannot use a name with spaces")
                : Text::tr("Correct the configuration file"));
    }
    return makeError(ErrorKind::Transport, QStringLiteral("ssh-unreachable"),
                     last.isEmpty()
                         ? Text::tr("%1 closed the connection without starting a shell").arg(host)
                         : Text::tr("Cannot connect to %1: %2").arg(host, last),
                     has(R"(No\sroute\sto\shost)") ? noRouteCure(system, trySsh) : trySsh);
}

bool wasDropped(const QString& messages)
{
    static const QRegularExpression dropped(QStringLiteral(
        R"(Connection\s(closed|reset)\sby\s(?!UNKNOWN)\S+\sport|exchange_identification:\sread:|banner\sexchange:\sConnection\sto\s(?!UNKNOWN))"));
    return messages.contains(dropped);
}

std::optional<Error> expiryIn(const QString& host, const QString& messages)
{
    static const QRegularExpression password(QStringLiteral(
        R"(Password\schange\srequired\sbut|required\sto\schange\syour\spassword\simmediately|or\spassword\sis\sexpired|Password\sexpired[.,]|(?i:\b(current\)?|old|new)\s(\w+\s)?password:\s*$))"));
    static const QRegularExpression account(
        QStringLiteral(R"(Your\saccount\shas\sexpired|Account\sexpired\sor)"));
    if (messages.contains(password)) {
        return makeError(ErrorKind::Unauthorized, kAccountExpired,
                         Text::tr("Your password on %1 has expired").arg(host),
                         Text::tr("Log in with ssh in a terminal to change it, then reconnect"));
    }
    if (messages.contains(account)) {
        return makeError(ErrorKind::Unauthorized, kAccountExpired,
                         Text::tr("Your account on %1 has expired").arg(host),
                         Text::tr("Ask the host's administrator to renew it, then reconnect"));
    }
    return std::nullopt;
}

bool isForbiddenBySudo(const QString& messages)
{
    static const QRegularExpression forbidden(QStringLiteral(
        R"(is\snot\s(allowed\sto|in\sthe\ssudoers)|may\snot\srun\ssudo|I'm\safraid\sI\scan't)"));
    return messages.contains(forbidden);
}

Error limitedSudo(const QString& host)
{
    return makeError(ErrorKind::Unauthorized, QStringLiteral("sudo-denied"),
                     Text::tr("This user may not run sh with sudo on %1").arg(host),
                     Text::tr("Allow this user to run sh with sudo, or log in as root"));
}

Error diagnoseSudo(const QString& host, const QString& messages, bool gotPassword)
{
    static const QRegularExpression rejected(QStringLiteral(
        R"(incorrect\spassword|account\s(is\s)?locked|[Aa]uthentication\s(fail|error)|PAM\serror:\sPermission\sdenied)"));
    if (const auto expired = expiryIn(host, messages)) {
        return *expired;
    }
    if (isForbiddenBySudo(messages)) {
        return limitedSudo(host);
    }
    if (messages.contains(rejected) && !gotPassword) {
        return makeError(
            ErrorKind::Unauthorized, QStringLiteral("sudo-denied"),
            Text::tr("sudo failed on %1 without asking for the password, so the account is "
                     "probably locked")
                .arg(host),
            Text::tr("Wait until the lock expires, or have root reset it with faillock"));
    }
    if (messages.contains(rejected)) {
        return makeError(ErrorKind::Unauthorized, QStringLiteral("sudo-denied"),
                         Text::tr("sudo failed on %1: %2").arg(host, lastLines(messages)),
                         Text::tr("Check the password. If it is correct, the account may be "
                                  "locked; root can check that with faillock"));
    }
    return makeError(
        ErrorKind::Unauthorized, QStringLiteral("sudo-denied"),
        Text::tr("sudo failed on %1: %2").arg(host, lastLines(messages)),
        messages.contains(QLatin1String("tty"))
            ? Text::tr("Disable requiretty for this user in sudoers, or log in as root")
            : Text::tr("Allow this user to run sh with sudo, or log in as root"));
}

} // namespace quorate::ssh
