// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/Peaks.h"

#include <functional>

namespace quorate::metering {

/// What happened to the user after a denial.
struct DenialFate {
    std::optional<qint64> gotInAt{}; ///< within the time limit; nullopt: a true denial
    std::size_t wish = 0;            ///< shared by one user's consecutive attempts for one product
    [[nodiscard]] bool isTrue() const { return !gotInAt; }
};
/// Programs try several versions or pools in turn. A user who gets in this soon was not turned
/// away.
constexpr qint64 kAtOnceMs = 10'000;
constexpr qint64 kWithinMs = 10 * 60'000; ///< default: as long as a session may be silent
/// Returns one result per denial, in order. `denials` and `usage` must share their name tables.
[[nodiscard]] std::vector<DenialFate> judgeDenials(const Usage& denials, const Usage& usage,
                                                   qint64 withinMs = kWithinMs);
/// For each wish that was never met, the denial of its first try.
[[nodiscard]] std::vector<std::size_t>
firstTriesInVain(const Usage& denials, const Usage& usage,
                 const std::function<bool(std::size_t)>& isSelected = {});

/// Users who were turned away, and the mean session length.
struct TurnedAway {
    struct Attempt {
        qint64 at = 0;
        quint32 holder = 0; ///< see Holders
    };
    std::vector<Attempt> attempts{}; ///< the first of each wish, in order
    qint64 stayMs = 0;
};
[[nodiscard]] TurnedAway turnedAway(const Usage& denials, const Usage& usage,
                                    const Selection& selection);

/// The effect of a different pool size on the grouped sessions, which must be of one pool, and on
/// users who were turned away.
struct WhatIf {
    qint64 refused = 0; ///< attempts that would have been refused
    int days = 0;       ///< days with at least one refusal
    bool operator==(const WhatIf&) const = default;
};
[[nodiscard]] WhatIf whatIf(const Usage& usage, const Groups& groups, const Selection& selection,
                            quint32 licences, const Zone& zone, const TurnedAway& others = {});

/// How much each group used.
struct Activity {
    qint64 sessions = 0;
    qint64 usedMs = 0; ///< within the selection; all licences together
    bool operator==(const Activity&) const = default;
};
[[nodiscard]] std::vector<Activity> activity(const Usage& usage, const Groups& groups,
                                             const Selection& selection);

/// The mean hourly peak for each hour of the week, Monday first; negative if there is no data.
/// `hourly` must have one group besides group 0.
using HeatMap = std::array<std::array<double, 24>, 7>;
[[nodiscard]] HeatMap heatMap(const PeakTable& hourly, const Usage& usage, const Zone& zone,
                              const QStringList& pools = {});

/// Predicts from the weekly peaks when a pool will run out.
struct Forecast {
    enum class Kind {
        TooShort,  ///< fewer than eight whole weeks
        Reached,   ///< the pool is already too small
        Uncertain, ///< the peaks do not grow, or vary too much to tell
        Far,       ///< further ahead than the data goes back
        At,
    };
    Kind kind = Kind::TooShort;
    int weeks = 0;       ///< weeks of data used
    qint64 at = 0;       ///< milliseconds since 1970, UTC; if Reached, within the last week
    qint64 earliest = 0; ///< with `latest`: the 90% interval, if growth continues
    qint64 latest = 0;
};
[[nodiscard]] Forecast forecast(const PeakTable& weekly, const Usage& usage, quint32 licences,
                                const QStringList& pools = {}, std::size_t group = 1);

/// The size of a pool at a given time; 0 if unknown.
[[nodiscard]] int licencesAt(const Usage& usage, const QString& pool, qint64 at);

} // namespace quorate::metering
