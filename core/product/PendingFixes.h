// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Updates.h"

namespace quorate::product {

/// A security fix that has been pending for this long is overdue (docs/limits.md).
inline constexpr std::chrono::days kSecurityFixAgeMax{14};
inline constexpr std::chrono::days kCriticalFixAgeMax{3};

/// What one update of a package fixes, on one host or on several.
struct Fixes {
    bool isSecurity = false;
    bool isUnclassified = false; ///< a repository does not mark its security fixes
    Advisories advisories{};     ///< the most severe first
    /// When Quorate first saw the oldest security fix; without one, the oldest update.
    std::optional<TimePoint> since{};

    void add(const HostUpdates& host, const PackageUpdate& update);
    void add(const Advisory& advisory);         ///< unless it has one with that ID
    [[nodiscard]] FixSeverity severity() const; ///< the highest
    [[nodiscard]] QStringList cves() const;
    /// "Security", "Security (important), 2 CVEs", "May be a security fix"; empty if it is none.
    [[nodiscard]] Text text() const;
    /// A line for each advisory: "RHSA-2026:1 (important): CVE-2026-1001, CVE-2026-1002".
    [[nodiscard]] TextList advisoryLines() const;
    bool operator==(const Fixes&) const = default;
};

/// "23 days" or "less than a day"; empty without a time.
[[nodiscard]] Text pendingForText(std::optional<TimePoint> since, TimePoint now);

[[nodiscard]] Text severityText(FixSeverity severity); ///< "critical", "not rated"
/// Says that it is not known whether this many updates are security fixes; empty for none.
[[nodiscard]] Text unclassifiedText(qsizetype packages);

/// The security fixes of one package that a cluster lacks.
struct MissingFix {
    QString package{};
    TimePoint since{};
    TimePoint dueAt{};
};
/// The first that is due comes first. A host whose list is in doubt still lacks what it lacked.
[[nodiscard]] std::vector<MissingFix> missingFixes(const UpdateSurvey& hosts);
/// "The security fix for openssl has been pending for 23 days"; empty if none is overdue.
[[nodiscard]] Text overdueText(const std::vector<MissingFix>& fixes, TimePoint now);

} // namespace quorate::product
