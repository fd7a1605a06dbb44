// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Ids.h"
#include "core/base/Text.h"
#include "core/base/Time.h"
#include "core/domain/Components.h"
#include "core/domain/PackageVersion.h"

#include <QHash>
#include <QJsonArray>
#include <QMap>

#include <map>
#include <optional>
#include <vector>

namespace quorate {

/// The variable in which a plan gives an action its updates, as `updateLines` writes them.
inline constexpr QLatin1String kPlannedUpdates("planned_updates");

struct PackageUpdate {
    enum class State : std::uint8_t {
        Ready,
        Held,   ///< deliberately, like the product's own packages
        Blocked ///< by its dependencies
    };
    QString name{};
    QString from{}; ///< "-": a new package
    QString to{};   ///< "-": it was removed
    bool isSecurity = false;
    State state = State::Ready;
    bool operator==(const PackageUpdate&) const = default;
};
using PackageUpdates = std::vector<PackageUpdate>;
using UpdatesByNode = std::map<NodeId, PackageUpdates>;

enum class FixSeverity : std::uint8_t { Unrated, Low, Moderate, Important, Critical };

/// A security advisory about one package, from the host's own indexes. apt has none.
struct Advisory {
    QString id{};
    QString version{}; ///< of the package, with the fix
    FixSeverity severity = FixSeverity::Unrated;
    QStringList cves{};
    bool operator==(const Advisory&) const = default;
};
using Advisories = std::vector<Advisory>;

/// When Quorate first saw an update of a package that is still not installed.
struct PendingSince {
    TimePoint update{};
    std::optional<TimePoint> securityFix{};
    std::optional<TimePoint> criticalFix{};
    bool operator==(const PendingSince&) const = default;
};

/// The package of a component on one host.
struct HostPackage {
    Component component{};
    QString name{};
    PackageFormat format = PackageFormat::Deb;
    QString installed{};
    QStringList offered{}; ///< by the host's repositories
    Text problem{};        ///< why no repository can upgrade it; empty: one can
    QStringList ties{};    ///< "FILE:LINE" of each repository that names the installed series
    QMap<QString, QString> passedOver{}; ///< offered versions that "latest" avoids, with the reason
    QStringList newerSeries{};           ///< that Component::seriesProcedure could install
    bool operator==(const HostPackage&) const = default;
};

/// What a host reports about its packages. All texts are untrusted.
struct HostUpdates {
    NodeId node{};
    QString product{}; ///< the running version
    QString os{};
    QString kernel{};
    Text problem{}; ///< why `updates` may be incomplete; empty: it is not
    std::optional<TimePoint> indexedAt{};
    std::optional<QString> rebootReason{}; ///< empty: none is needed; nullopt: unknown
    bool needsRestart = false;             ///< an update is installed, but not yet running
    PackageUpdates updates{};
    QMap<QString, QString> installed{};
    std::vector<HostPackage> packages{}; ///< one for each component; none on a witness
    QStringList unclassified{};          ///< updates whose repository does not mark security fixes
    QMap<QString, QString> causes{};     ///< what blocks each blocked update, as far as it is known
    QStringList lifted{};                ///< packages whose hold, lock or exclude an upgrade lifts
    QStringList behind{};                ///< packages of the product that an upgrade cannot move
    bool isFiltered = false;  ///< the script has applied the operator's choice of updates
    QStringList unfinished{}; ///< packages whose installation was cut short

    // Only UpgradeService::updates fills in the rest. The maps are by package.
    PackageFormat format = PackageFormat::Deb;
    std::optional<TimePoint> readAt{}; ///< by the host's clock, like the next two
    std::optional<TimePoint> bootedAt{};
    QHash<QString, TimePoint> installedAt{};
    QMap<QString, Advisories> advisories{};
    /// If the list is in doubt, this also has the packages that were pending before.
    QMap<QString, PendingSince> pendingSince{};
    bool operator==(const HostUpdates&) const = default;

    [[nodiscard]] bool needsReboot() const { return rebootReason && !rebootReason->isEmpty(); }
    [[nodiscard]] PackageUpdates withState(PackageUpdate::State state) const;
    /// Those that this update fixes, also through a version that it skips.
    [[nodiscard]] Advisories advisoriesOf(const PackageUpdate& update) const;
};
using UpdateSurvey = std::vector<HostUpdates>;

[[nodiscard]] QString toString(FixSeverity severity); ///< "critical"; empty if it is unrated

/// Reads the output of `list_updates` or `list_versions` (resources/standard).
[[nodiscard]] HostUpdates parseHostUpdates(const NodeId& node, const QString& output,
                                           bool hasSucceeded);

/// Lines of the form "NAME FROM TO [security]".
[[nodiscard]] QString updateLines(const PackageUpdates& updates);
/// Reads those that start with `prefix`. Skips any that is not safe to give to a package manager.
[[nodiscard]] PackageUpdates parseUpdateLines(const QString& text, const QString& prefix = {});

/// An update, and the nodes that have it in common.
struct SharedUpdate {
    PackageUpdate update{};
    QStringList nodes{};
    bool operator==(const SharedUpdate&) const = default;
};
/// Security updates come first, then by name.
[[nodiscard]] std::vector<SharedUpdate> sharedUpdates(const UpdatesByNode& updates);
[[nodiscard]] Text kindText(const PackageUpdate& update); ///< "Security, held back"; may be empty
[[nodiscard]] QJsonArray updatesJson(const UpdatesByNode& updates);

} // namespace quorate
