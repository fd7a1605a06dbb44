// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Updates.h"

namespace quorate::product {

/// An older package index cannot show that a host is up to date (docs/limits.md).
inline constexpr std::chrono::days kIndexAgeMax{7};

/// Why this host's list cannot be relied on; empty if it can.
[[nodiscard]] Text doubtAbout(const HostUpdates& host, TimePoint now);
/// The same for each host, with its name.
[[nodiscard]] TextList doubtsAbout(const UpdateSurvey& hosts, TimePoint now);
[[nodiscard]] Text updatesSentence(const UpdateSurvey& hosts, TimePoint now);
/// What an operator should act on: security updates, reboots, and lists that are not known.
struct PatchNews {
    qsizetype securityUpdates = 0; ///< different packages
    qsizetype reboots = 0;
    qsizetype unknownHosts = 0;
    std::optional<TimePoint> indexedAt{}; ///< of the oldest index

    [[nodiscard]] TextList parts() const;            ///< "3 security updates", …
    [[nodiscard]] Text ageText(TimePoint now) const; ///< a sentence; may be empty
};
[[nodiscard]] PatchNews patchNews(const UpdateSurvey& hosts, TimePoint now);
/// The available versions, then the parts of `patchNews`.
[[nodiscard]] TextList updateNews(const UpdateSurvey& hosts, TimePoint now);
[[nodiscard]] Text pendingText(const HostUpdates& host, TimePoint now); ///< "12 (3 security)"
[[nodiscard]] Text rebootText(const HostUpdates& host);
[[nodiscard]] bool needsPatching(const HostUpdates& host);
[[nodiscard]] UpdatesByNode pendingUpdates(const UpdateSurvey& hosts);

struct VersionDifference {
    Text subject{};
    QMap<QString, QStringList> nodes{}; ///< by version
    [[nodiscard]] Text text() const;    ///< "curl: 1.0 on a and b; 1.1 on c"
};
/// Packages are compared only between hosts that have them and run the same operating system.
[[nodiscard]] std::vector<VersionDifference> differencesBetween(const UpdateSurvey& hosts);

} // namespace quorate::product
