// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/simulate/ModelCluster.h"

namespace quorate::simulate {

/// The availability rules, counted on the model's true state. They share no logic with core/quorum,
/// whose gate they check. Read-only.
class ModelRules {
public:
    explicit ModelRules(const ModelCluster& cluster)
        : m_cluster(cluster)
    {}

    [[nodiscard]] bool canLead(const ModelNode& node) const;
    [[nodiscard]] const ModelNode* standbyFor(const ModelNode& leaving) const;
    [[nodiscard]] QStringList rolesOf(const ModelNode& node) const;
    /// How many nodes the rule is about, and how many of those count for it now.
    [[nodiscard]] int sizeOf(const AvailabilityRule& rule) const;
    [[nodiscard]] int holdersOf(const AvailabilityRule& rule) const;
    /// How many nodes may fail before the tightest rule is broken.
    [[nodiscard]] int margin() const;

    // These add the names of the invariants that are violated.
    void checkLeaving(const ModelNode& leaving, std::vector<QString>& violations) const;
    void checkHandover(const ModelOperation& job, std::vector<QString>& violations) const;
    /// What must hold after a run that reports success, whatever the operator did.
    [[nodiscard]] std::vector<QString> checkSuccess() const;

private:
    [[nodiscard]] bool isAbout(const ModelNode& node, const AvailabilityRule& rule) const;
    [[nodiscard]] int unlistedFor(const AvailabilityRule& rule) const;
    [[nodiscard]] bool mayOwn(const ModelNode& node) const;
    [[nodiscard]] bool isAlone() const;
    [[nodiscard]] bool counts(const ModelNode& node, const AvailabilityRule& rule) const;
    [[nodiscard]] int spare(const AvailabilityRule& rule) const;

    const ModelCluster& m_cluster;
    const procedure::Plan& m_plan = m_cluster.plan();
    const std::vector<ModelNode>& m_nodes = m_cluster.nodes();
    const std::optional<NodeId>& m_leader = m_cluster.leader();
};

} // namespace quorate::simulate
