// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/simulate/ModelCluster.h"

namespace quorate::simulate {

/// What the nodes of a model cluster answer when they are asked. Changes nothing.
class ModelAnswers {
public:
    explicit ModelAnswers(const ModelCluster& cluster)
        : m_cluster(cluster)
    {}

    [[nodiscard]] Result<OperationStatus> follow(const ActTarget& target,
                                                 const OperationId& id) const;
    [[nodiscard]] Result<ProbeOutcome> probe(const ActTarget& target, const QString& key) const;
    /// What every node that answers sees of the cluster: in the model all see the same. In the
    /// place of an earlier view, or of an empty one.
    void view(TimePoint now, ClusterView& seen) const;
    [[nodiscard]] Observation observe(const ModelNode& node, TimePoint now) const;
    /// The same in the place of an earlier answer of this node, or of an empty one.
    void observe(const ModelNode& node, TimePoint now, const ClusterView& seen,
                 Observation& answer) const;

private:
    const ModelCluster& m_cluster;
};

} // namespace quorate::simulate
