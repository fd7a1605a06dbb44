// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Enums.h"
#include "core/product/PendingFixes.h"

// The updates of all clusters, ready to be shown. service::UpdateWatch::estate has the current
// ones. A host that several clusters share counts once.

namespace quorate::product {

/// What is known of one cluster.
struct EstateCluster {
    ClusterId id{};
    QString name{};
    QString system{}; ///< the ID of its definition; products are compared only within one
    Environment environment = Environment::Untagged;
    QStringList excluded{}; ///< its lasting exclusions, as shell patterns
    Text notCovered{};      ///< a sentence on why its updates cannot be listed; empty: they can
    UpdateSurvey hosts{};   ///< one that has not answered has a `problem`
    std::map<NodeId, QString> machines{}; ///< equal for the nodes of one host; may lack any
    /// The running version, by node and ID of the component, where a poll tells it.
    std::map<std::pair<NodeId, QString>, QString> running{};
};

/// What the hosts of one environment have of one version.
struct Presence {
    enum class State : std::uint8_t {
        Pending,      ///< on at least one host
        Runs,         ///< exactly this version, on every host of its release that has the package
        Partly,       ///< it runs on some; the others are older, unknown or await a restart
        Installed,    ///< but it awaits a restart or reboot
        Unknown,      ///< a host has not answered
        Older,        ///< and this version is not offered there
        Newer,        ///< a later version is installed instead
        OtherRelease, ///< only hosts of another distribution or release have the package
        NotInstalled
    };
    State state = State::NotInstalled;
    // Numbers of hosts.
    qsizetype pending = 0;
    qsizetype running = 0;
    qsizetype awaitingRestart = 0;
    qsizetype older = 0;
    qsizetype newer = 0;
    qsizetype otherRelease = 0;
    qsizetype unknown = 0;
    std::optional<TimePoint> since{}; ///< the last installation among those that run it, if known
    QStringList versions{};           ///< that are installed instead of it
    QStringList clusters{};           ///< the names of those in which it is pending

    /// "5 hosts", "Has 3.0.11", "Not installed", … For State::Runs it is "Runs": a front end that
    /// has `since` says "Since 12 Dec" instead, in local time.
    [[nodiscard]] Text text() const;
    bool operator==(const Presence&) const = default;
};

/// One new version of a package. Each release of a distribution has its own, and so its own row.
struct PackageRow {
    QString package{};
    QString version{};
    QStringList releases{}; ///< of the hosts where it is pending: "Debian GNU/Linux 13"
    Fixes fixes{};          ///< `fixes.since` and pendingForText give "Pending for"
    bool needsReboot = false;
    qsizetype hosts = 0;                  ///< where it is pending
    std::vector<ClusterId> clusters{};    ///< likewise
    std::vector<ClusterId> installable{}; ///< those of them whose patch would install it
    // Names of clusters.
    QStringList excludedOn{};
    QStringList heldOn{}; ///< by a hold, pin or lock, or because it belongs to a product
    QStringList blockedOn{};
    std::vector<Presence> cells{}; ///< one for each of EstateUpdates::environments

    /// The column "Fixes": "Security", "reboot", "Excluded on orders-db", …; may be empty.
    [[nodiscard]] TextList notes() const;
    bool operator==(const PackageRow&) const = default;
};

/// A new version of a component. service::offersFor has the work that leads to it.
struct ProductRow {
    Text title{}; ///< "HAProxy"
    QString system{};
    Component component{};
    QString version{};                 ///< of its package; for a major version, the series: "18"
    bool isMajor = false;              ///< it needs Component::seriesProcedure
    std::vector<ClusterId> clusters{}; ///< that can get it, in the order of the environments
    std::vector<Presence> cells{};     ///< their text for State::Pending is "edge has 3.0.11"

    [[nodiscard]] Text name() const; ///< "HAProxy 3.0.12-1"
    [[nodiscard]] static Text cellText(const Presence& cell);
    bool operator==(const ProductRow&) const = default;
};

struct ClusterUpdatesRow {
    ClusterId id{};
    QString name{};
    Environment environment = Environment::Untagged;
    qsizetype hosts = 0;
    qsizetype unknownHosts = 0; ///< with any, the other numbers are only lower bounds
    qsizetype reboots = 0;      ///< hosts that need one now
    // Numbers of different packages.
    qsizetype updates = 0;
    qsizetype installable = 0; ///< by a patch
    qsizetype securityFixes = 0;
    qsizetype unclassified = 0; ///< they may be security fixes
    qsizetype excluded = 0;
    FixSeverity severity = FixSeverity::Unrated; ///< the highest
    /// Of its oldest security fix; without one, of its oldest update.
    std::optional<TimePoint> since{};
    bool isOverdue = false; ///< a security fix is, whatever the environment

    [[nodiscard]] Text updatesText() const;  ///< "12", "At least 12", "None", "Unknown"
    [[nodiscard]] Text securityText() const; ///< the same; never "None" if that is not known
    bool operator==(const ClusterUpdatesRow&) const = default;
};

/// A cluster, or one of its hosts, whose updates are not known.
struct EstateGap {
    ClusterId cluster{};
    QString name{}; ///< of the cluster
    NodeId node{};  ///< empty for a cluster that is not covered
    Text why{};     ///< a sentence; it names the cluster only if `node` is empty
    bool operator==(const EstateGap&) const = default;
};

struct EstateUpdates {
    enum class Verdict : std::uint8_t { Security, Unknown, Pending, UpToDate, NothingCovered };
    Verdict verdict = Verdict::NothingCovered;
    Text headline{}; ///< "5 clusters lack security fixes."
    Text detail{};   ///< "The oldest has been pending for 23 days."; may be empty
    std::vector<Environment> environments{};   ///< the columns: those in use, production last
    std::vector<PackageRow> packages{};        ///< security fixes first, then the oldest
    std::vector<ProductRow> products{};        ///< by name
    std::vector<ClusterUpdatesRow> clusters{}; ///< those that are covered, the worst first
    std::vector<EstateGap> notCovered{};
    std::vector<EstateGap> unknownHosts{}; ///< no list, or one from an old index
    qsizetype securityFixes = 0;           ///< different packages
    std::optional<TimePoint> indexedAt{};  ///< of the oldest index
    bool operator==(const EstateUpdates&) const = default;
};

[[nodiscard]] EstateUpdates estateUpdates(const std::vector<EstateCluster>& clusters,
                                          TimePoint now);

} // namespace quorate::product
