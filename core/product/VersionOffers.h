// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/domain/Updates.h"

namespace quorate::product {

inline constexpr QLatin1String kLatest("latest");

/// A newer version that "latest" does not choose. It can be had by its number.
struct PassedVersion {
    QString version{};
    QString reason{};    ///< "pin", "priority", "vendor" or "pre-release"
    QStringList nodes{}; ///< those that give this reason

    [[nodiscard]] Text why() const; ///< "a pin on host-1 keeps it out"
};

/// What the hosts' repositories offer for one component. All versions are those of its package.
struct VersionOffer {
    Component component{};
    QString package{};
    PackageFormat format = PackageFormat::Deb;
    QStringList installed{}; ///< oldest first, as in the other lists
    /// Every host can get them, and its policy allows them. They upgrade one, and downgrade none.
    QStringList available{};
    std::vector<PassedVersion> passedOver{};
    std::map<QString, QStringList>
        lacking{};                         ///< newer versions, and the hosts that cannot get them
    Text problem{};                        ///< why nothing is known; empty: the lists hold
    std::map<QString, QStringList> ties{}; ///< HostPackage::ties of each host
    QStringList newerSeries{}; ///< that every host can get with Component::seriesProcedure

    /// The newest available version of the installed series; may be empty.
    [[nodiscard]] QString latest() const;
    /// The newest available version, if it belongs to another series; may be empty.
    [[nodiscard]] QString beyondSeries() const;
    /// "etcd 3.5.16-4 is available"; empty if nothing is.
    [[nodiscard]] Text sentence() const;
    /// Null unless the version is passed over.
    [[nodiscard]] const PassedVersion* passed(const QString& version) const;
    /// Names the versions above this one that are passed over, and why; empty if there are none.
    [[nodiscard]] Text passedOverText(const QString& above = {}) const;
};

/// In the order of the components.
[[nodiscard]] std::vector<VersionOffer> versionOffers(const UpdateSurvey& hosts);

/// The package version that `wanted` stands for, which may be the installed one. Errors:
/// "updates-unknown", "other-series", "package-not-newer", "version-not-available".
[[nodiscard]] Result<QString> chooseVersion(const VersionOffer& offer, const QString& wanted);

} // namespace quorate::product
