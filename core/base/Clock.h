// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Time.h"

#include <atomic>
#include <functional>
#include <memory>
#include <optional>

class QObject;
class QTimer;

namespace quorate {

/// The time source. Injected everywhere so that tests control time; nothing else may read the
/// system clock (tests/tidy).
class Clock {
public:
    Clock() = default;
    Clock(const Clock&) = delete;
    Clock& operator=(const Clock&) = delete;
    virtual ~Clock() = default;
    [[nodiscard]] virtual TimePoint now() const = 0;
    /// The end of the last gap, when the computer slept or the program was stopped or stalled. Any
    /// request, response or permission from before then is stale, however recent it seems. Before
    /// acting on a response, compare this with the time of the request. Always call it on the same
    /// thread.
    [[nodiscard]] virtual TimePoint awakeSince() const = 0;

    /// Records that this program, or a helper of it, has had to wait long for a processor. This and
    /// the next two belong on the thread of `awakeSince`. See Overload.h.
    void noteOverload() const;
    [[nodiscard]] virtual bool wasOverloadedSince(TimePoint since) const;
    /// Whether that happened in the last few seconds.
    [[nodiscard]] bool isOverloaded() const;

private:
    mutable std::optional<TimePoint> m_overloadedAt;
};

/// A monotonic system clock. It starts at wall time, then follows a clock that cannot be set and
/// keeps running during sleep, so an observation never looks more recent than it is. If the wall
/// clock is set ahead, it follows, as after a sleep. It never goes back.
class SystemClock final : public Clock {
public:
    SystemClock();
    ~SystemClock() override;
    [[nodiscard]] TimePoint now() const override;
    [[nodiscard]] TimePoint awakeSince() const override;
    /// A heartbeat that is late counts as an overload.
    [[nodiscard]] bool wasOverloadedSince(TimePoint since) const override;

private:
    void beat() const;

    TimePoint m_start;
    std::chrono::nanoseconds m_steadyStart;
    mutable std::atomic<Millis> m_stepped{}; ///< in all
    mutable std::unique_ptr<QTimer> m_heart; ///< heartbeat, started by the first awakeSince()
    mutable TimePoint m_lastBeat;
    mutable TimePoint m_heartAt; ///< the last beat that came from the timer
    mutable TimePoint m_awakeSince;
};

/// Only a restart follows a wall clock that was set back. Once that has happened, this calls
/// `restart` every few seconds, until it returns true or `context` is destroyed.
void whenClockIsSetBack(QObject* context, std::function<bool()> restart);

/// A clock that is advanced by hand.
class ManualClock final : public Clock {
public:
    explicit ManualClock(TimePoint start = TimePoint(std::chrono::hours(24 * 365 * 56)))
        : m_now(start)
        , m_awakeSince(start)
    {}
    [[nodiscard]] TimePoint now() const override { return m_now; }
    [[nodiscard]] TimePoint awakeSince() const override { return m_awakeSince; }
    void advance(Millis by) { m_now += by; }
    void set(TimePoint at) { m_now = at; }
    /// Simulates the computer sleeping.
    void sleep(Millis lasting)
    {
        m_now += lasting;
        m_awakeSince = m_now;
    }

private:
    TimePoint m_now;
    TimePoint m_awakeSince;
};

} // namespace quorate
