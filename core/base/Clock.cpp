// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/Clock.h"

#include "core/base/Log.h"
#include "core/base/Overload.h"
#include "core/os/Os.h"

#include <QTimer>

namespace quorate {
namespace {

/// Aligned with the other whole-second timers (ADR 11).
constexpr Millis kBeat = Seconds(2);
/// This long without a heartbeat counts as a gap. Our own choice: longer than a busy program takes
/// for anything, shorter than a response stays fresh (15 s).
constexpr Millis kGapMin = Seconds(5);
/// A smaller difference from the wall clock is drift. Each step that is followed counts as a gap.
constexpr Millis kClockStepMin = Seconds(30);
/// Between two heartbeats of an overloaded computer. After a longer pause, it has slept.
constexpr Millis kLateBeatMin = Seconds(4);
constexpr Millis kLateBeatMax = Seconds(60);
/// An overload counts as ongoing for this long, which spans several heartbeats.
constexpr Millis kOverloadLasts = Seconds(10);

TimePoint wallTime() { return std::chrono::floor<Millis>(std::chrono::system_clock::now()); }

} // namespace

void Clock::noteOverload() const
{
    if (const auto before = std::exchange(m_overloadedAt, now());
        !before || now() - *before > kLateBeatMax) {
        log::warning(overloadError());
    }
}

bool Clock::wasOverloadedSince(TimePoint since) const { return m_overloadedAt >= since; }

bool Clock::isOverloaded() const { return wasOverloadedSince(now() - kOverloadLasts); }

SystemClock::SystemClock()
    : m_start(wallTime())
    , m_steadyStart(os::steadyNow())
    , m_lastBeat(m_start)
    , m_heartAt(m_start)
    , m_awakeSince(m_start)
{}

SystemClock::~SystemClock() = default;

TimePoint SystemClock::now() const
{
    // The wall clock is read first, so that a delay between the two cannot look like a step.
    const TimePoint wall = wallTime();
    const TimePoint steady = m_start + std::chrono::floor<Millis>(os::steadyNow() - m_steadyStart);
    Millis stepped = m_stepped;
    if (wall - steady - stepped > kClockStepMin
        && m_stepped.compare_exchange_strong(stepped, wall - steady)) {
        return wall;
    }
    return steady + stepped;
}

TimePoint SystemClock::awakeSince() const
{
    if (!m_heart) {
        m_heart = std::make_unique<QTimer>();
        m_heart->setTimerType(Qt::VeryCoarseTimer);
        QObject::connect(m_heart.get(), &QTimer::timeout, m_heart.get(), [this] {
            beat();
            m_heartAt = m_lastBeat;
        });
        m_heart->start(kBeat);
        m_lastBeat = m_heartAt = now();
    }
    beat(); // after a gap, the caller may run before the timer fires
    return m_awakeSince;
}

bool SystemClock::wasOverloadedSince(TimePoint since) const
{
    static_cast<void>(awakeSince()); // takes the heartbeat that is due
    return Clock::wasOverloadedSince(since);
}

void SystemClock::beat() const
{
    const TimePoint present = now();
    if (present - m_heartAt > kLateBeatMin && present - m_heartAt < kLateBeatMax) {
        noteOverload();
    }
    if (present - m_lastBeat > kGapMin) {
        m_awakeSince = present;
    }
    m_lastBeat = present;
}

void whenClockIsSetBack(QObject* context, std::function<bool()> restart)
{
    auto* timer = new QTimer(context);
    timer->setTimerType(Qt::VeryCoarseTimer);
    timer->callOnTimeout(
        [timer, restart = std::move(restart), clock = std::make_shared<SystemClock>()] {
            if (clock->now() - wallTime() > kClockStepMin && restart()) {
                timer->stop();
            }
        });
    timer->start(kBeat);
}

} // namespace quorate
