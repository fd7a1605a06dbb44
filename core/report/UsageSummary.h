// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/report/UsageSheets.h"

namespace quorate::report {

/// Key figures for a selection, treated as one pool.
struct UsageFacts {
    quint32 peak = 0;
    qint64 peakAt = 0;    ///< the minute when the peak was reached
    int available = 0;    ///< licences in the selected pools at the peak; 0: unknown
    int availableNow = 0; ///< licences in those pools today
    /// Covers only part of the usage, such as one user's, so it cannot show if the pools suffice.
    bool isPart = false;
    metering::PeakTable hourly{};
    metering::HeatMap week{};
    metering::Forecast forecast{}; ///< based on `availableNow`
    qint64 sessions = 0;
    qint64 open = 0;             ///< sessions that have not ended
    metering::Deleted deleted{}; ///< set if the selection overlaps a range with only sums
};
[[nodiscard]] Result<UsageFacts> usageFacts(const UsageReport& report);

/// Totals of deleted data if `selection` overlaps the deleted range; otherwise empty.
[[nodiscard]] metering::Deleted deletedIn(const metering::Usage& usage,
                                          const metering::Selection& selection);
/// "Before 2024-06-01 …"; empty when nothing was deleted.
[[nodiscard]] QString deletedText(const metering::Deleted& deleted, const metering::Zone& zone);

/// Simulates the selected pools as a single pool with this many licences.
[[nodiscard]] Result<metering::WhatIf> whatIf(const UsageReport& report,
                                              const metering::Usage& denials, quint32 licences);

/// The facts as sentences, with their curve. `licences` is a what-if pool size; 0: none.
[[nodiscard]] Result<Cover> summary(const UsageReport& report, const metering::Usage& denials,
                                    quint32 licences);

} // namespace quorate::report
