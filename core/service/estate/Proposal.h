// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/estate/MemberGroups.h"

namespace quorate::service {

struct ProposedCluster {
    /// With an id, a name, and an environment if the groups give one. Its nodes have their names
    /// from the inventory.
    ClusterFile file{};
    Text system{};        ///< its title
    QStringList logins{}; ///< for HostList; empty if hosts differ only by port, which that forbids
    std::optional<store::ClusterProfile> known{}; ///< if it is already connected
    TextList notes{};
};

/// A host that could not be examined in full, or that is in no cluster.
struct HostRemark {
    enum class State : std::uint8_t { NoAnswer, Unchecked, NotAsked, NotOverSsh, NothingKnown };

    QString name{};
    State state = State::NoAnswer;
    Text why{};

    /// Whether a cluster may have been missed there.
    [[nodiscard]] bool leavesDoubt() const { return state < State::NotOverSsh; }
};

struct Proposal {
    std::vector<ProposedCluster> clusters{}; ///< by name
    std::vector<HostRemark> hosts{};         ///< by state and name
    qsizetype hostCount = 0;

    [[nodiscard]] Text verdict() const;
};

struct ProposalRequest {
    InventoryHosts inventory{};
    QString sshConfig{};
    std::vector<store::ClusterProfile> known{};
};

[[nodiscard]] Proposal proposeClusters(const ProposalRequest& request, const HostSurveys& surveys);

/// Asks the hosts of the inventory, and no others. `onProgress` gets the number of those that are
/// done. Cancelled when `owner` is destroyed.
[[nodiscard]] Async<Proposal> surveyInventory(const Systems& systems,
                                              const ProposalRequest& request, QObject* owner,
                                              const std::function<void(int)>& onProgress);

} // namespace quorate::service
