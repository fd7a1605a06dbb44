// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/WatchLock.h"

#include "core/base/Time.h"
#include "core/service/ProcessLock.h"

namespace quorate::service {
namespace {

constexpr Millis kWatchLockInterval = Seconds(5); ///< our own choice

} // namespace

WatchLock::WatchLock(const QString& home)
    : m_lock(processLock(home + QLatin1String("/watch.lock")))
    , m_isHeld(take())
{
    connect(&m_timer, &QTimer::timeout, this, [this] {
        if (!m_isHeld && take()) {
            m_isHeld = true;
            Q_EMIT takenOver();
        }
        Q_EMIT tried();
    });
    m_timer.setTimerType(Qt::VeryCoarseTimer);
    m_timer.start(kWatchLockInterval);
}

/// Where no lock can be made, as on a full disk, two alerts are better than none.
bool WatchLock::take()
{
    return m_lock->tryLock(0) || m_lock->error() != QLockFile::LockFailedError;
}

} // namespace quorate::service
