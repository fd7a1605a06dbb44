// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/SettledTime.h"

namespace quorate {
namespace {

constexpr std::chrono::days kSettledStepMax{3}; ///< a computer may be off for a weekend
constexpr std::chrono::days kLeapConfirmedAfter{7};
/// Enough for a quarterly import. Two readings that are further apart may both be wrong.
constexpr std::chrono::days kLeapConfirmedWithin{100};

} // namespace

SettledTime SettledTime::after(TimePoint now) const
{
    if (now - at <= kSettledStepMax) {
        return {now};
    }
    if (!leap || now < *leap || now - *leap > kLeapConfirmedWithin) {
        return {at, now};
    }
    if (now - *leap < kLeapConfirmedAfter) {
        return *this;
    }
    // A process that has run all week has only just passed that mark.
    return now - *leap <= kLeapConfirmedAfter + kSettledStepMax ? SettledTime{now}
                                                                : SettledTime{*leap, now};
}

} // namespace quorate
