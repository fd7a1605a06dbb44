// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Clock.h"
#include "core/base/Error.h"

/// When this computer is too busy, a timeout says nothing about a host or a system definition.
namespace quorate {

[[nodiscard]] inline Error overloadError()
{
    return makeError(ErrorKind::Timeout, kOverloaded,
                     Text::tr("This computer is too busy to poll the hosts in time"),
                     Text::tr("Reduce its load, or watch fewer clusters from it"));
}

/// Judges a timeout. The first period with an overload in it does not count. If the next has one
/// too, this computer is at fault.
class FairTimeout {
public:
    enum class Outcome { WaitAgain, Overloaded, Expired };

    void start(const Clock& clock)
    {
        m_since = clock.now();
        m_isExtended = false;
    }
    /// Call at the end of each period.
    [[nodiscard]] Outcome judge(const Clock& clock)
    {
        if (!clock.wasOverloadedSince(std::exchange(m_since, clock.now() + Millis(1)))) {
            return Outcome::Expired;
        }
        return std::exchange(m_isExtended, true) ? Outcome::Overloaded : Outcome::WaitAgain;
    }

private:
    TimePoint m_since{};
    bool m_isExtended = false;
};

} // namespace quorate
