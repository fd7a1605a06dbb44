// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterSnapshot.h"

namespace quorate {

/// A poll's `backup` is among a node's facts.
inline constexpr QLatin1String kBackupPrefix("backup:");

/// The last backup that another tool than Quorate has made. With neither `endedAt` nor
/// `whyUnknown`, that tool says that there is none.
struct ReportedBackup {
    std::optional<TimePoint> endedAt{};
    Text whyUnknown{};
    std::optional<TimePoint> checkedAt{}; ///< when the node asked the tool

    [[nodiscard]] bool isUnknown() const { return !whyUnknown.isEmpty(); }
    /// "Last backup: 3 h 05 min ago (checked 4 min ago)"
    [[nodiscard]] Text sentence(TimePoint now) const;
};

/// By the latest response that has one; nullopt if no node reports on backups.
[[nodiscard]] std::optional<ReportedBackup> reportedBackupIn(const ClusterSnapshot& snapshot,
                                                             TimePoint now);

} // namespace quorate
