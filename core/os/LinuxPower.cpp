// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/os/Workstation.h"

#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusPendingCallWatcher>

namespace quorate::os {
namespace {

/// The reply holds a file descriptor, and logind keeps the lock until that is closed. See
/// org.freedesktop.login1(5).
QDBusPendingCallWatcher* inhibit(const QString& what, const QString& reason, QObject* work)
{
    QDBusMessage call = QDBusMessage::createMethodCall(
        QStringLiteral("org.freedesktop.login1"), QStringLiteral("/org/freedesktop/login1"),
        QStringLiteral("org.freedesktop.login1.Manager"), QStringLiteral("Inhibit"));
    call << what << QStringLiteral("Quorate") << reason << QStringLiteral("block");
    return new QDBusPendingCallWatcher(QDBusConnection::systemBus().asyncCall(call), work);
}

} // namespace

void keepAwake(const QString& reason, QObject* work)
{
    const auto* reply = inhibit(QStringLiteral("sleep:shutdown"), reason, work);
    QObject::connect(reply, &QDBusPendingCallWatcher::finished, work, [reply, reason, work] {
        // A remote session may take only this lock. On a desktop, it can keep the screen unlocked.
        if (reply->isError()) {
            inhibit(QStringLiteral("idle"), reason, work);
        }
    });
}

} // namespace quorate::os
