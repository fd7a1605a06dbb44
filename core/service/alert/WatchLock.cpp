// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/WatchLock.h"

#include "core/base/PlainFile.h"
#include "core/base/Time.h"
#include "core/service/ProcessLock.h"

#include <QUuid>

namespace quorate::service {
namespace {

constexpr Millis kWatchLockInterval = Seconds(5); ///< our own choice
/// They are counted and not timed, so that a computer that slept keeps its holder.
constexpr int kMissedBeatsMax = 8;
constexpr qint64 kBeatBytesMax = 100;

} // namespace

WatchLock::WatchLock(const QString& home)
    : m_lock(processLock(home + QLatin1String("/watch.lock")))
    , m_beatPath(home + QLatin1String("/watch.beat"))
    , m_name(QUuid::createUuid().toByteArray(QUuid::Id128))
{
    m_isHeld = take();
    connect(&m_timer, &QTimer::timeout, this, &WatchLock::tick);
    m_timer.setTimerType(Qt::VeryCoarseTimer);
    m_timer.start(kWatchLockInterval);
}

WatchLock::~WatchLock()
{
    if (readBeat().startsWith(m_name)) {
        QFile::remove(m_beatPath);
    }
}

void WatchLock::tick()
{
    if (const bool isHeld = take(); isHeld != std::exchange(m_isHeld, isHeld)) {
        Q_EMIT changed();
    }
    Q_EMIT tried();
}

QByteArray WatchLock::readBeat() const
{
    return readPlainFile(m_beatPath, kBeatBytesMax).value_or(QByteArray());
}

bool WatchLock::take()
{
    const QByteArray beat = readBeat();
    m_missedBeats = beat == std::exchange(m_lastBeat, beat) ? m_missedBeats + 1 : 0;
    const bool hadLock = m_lock->isLocked();
    // Where no lock can be made, as on a full disk, two records are better than none.
    const bool isVacant = hadLock
                              ? beat.isEmpty()
                              : m_lock->tryLock(0) || m_lock->error() != QLockFile::LockFailedError;
    if (!isVacant && !beat.startsWith(m_name) && m_missedBeats < kMissedBeatsMax) {
        return false;
    }
    // The file is neither synced nor truncated, because it is written so often and always has one
    // size.
    QFile file(m_beatPath);
    if (mayWrite(m_beatPath) && file.open(QIODevice::ReadWrite)) {
        file.write(m_name + QByteArray::number(++m_ticks).rightJustified(10, '0'));
    }
    return true;
}

} // namespace quorate::service
