// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/report/UsageSheets.h"

namespace quorate::report {

/// What matters of a selection, taken as one pool.
struct UsageFacts {
    quint32 peak = 0;
    qint64 peakAt = 0;    ///< the minute in which it was reached
    int available = 0;    ///< licences of the selected pools then; 0: not known
    int availableNow = 0; ///< what they have today
    bool isPart =
        false; ///< of the pools' use, such as one user's: it does not tell whether they are enough
    metering::PeakTable hourly{};
    metering::HeatMap week{};
    metering::Forecast forecast{}; ///< of `availableNow`
    qint64 sessions = 0;
    qint64 open = 0;             ///< of them without an end
    metering::Deleted deleted{}; ///< when the selection reaches into a time that has only sums
};
[[nodiscard]] Result<UsageFacts> usageFacts(const UsageReport& report);

/// What was deleted, when `selection` reaches into its time; nothing otherwise.
[[nodiscard]] metering::Deleted deletedIn(const metering::Usage& usage,
                                          const metering::Selection& selection);
/// "Before 2024-06-01 …"; empty when nothing was deleted.
[[nodiscard]] QString deletedText(const metering::Deleted& deleted, const metering::Zone& zone);

/// What so many licences would have meant for the selected pools, taken as one.
[[nodiscard]] Result<metering::WhatIf> whatIf(const UsageReport& report,
                                              const metering::Usage& denials, quint32 licences);

/// The facts in sentences, with their curve; `licences`: what if the pool had so many (0: not
/// asked).
[[nodiscard]] Result<Cover> summary(const UsageReport& report, const metering::Usage& denials,
                                    quint32 licences);

} // namespace quorate::report
