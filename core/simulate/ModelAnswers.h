// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/check/Inspection.h"
#include "core/simulate/ModelCluster.h"

namespace quorate::simulate {

/// Produces the responses of a model cluster's nodes. Read-only.
class ModelAnswers {
public:
    explicit ModelAnswers(const ModelCluster& cluster)
        : m_cluster(cluster)
    {}

    [[nodiscard]] Result<OperationStatus> follow(const ActTarget& target,
                                                 const OperationId& id) const;
    [[nodiscard]] Result<ProbeOutcome> probe(const ActTarget& target, const QString& key) const;
    [[nodiscard]] Result<procedure::Inspection>
    inspect(const procedure::InspectionRequest& request) const;
    /// The cluster as the answering nodes see it; in the model they all agree. Updates `seen`,
    /// which must be empty or an earlier view.
    void view(TimePoint now, ClusterView& seen) const;
    [[nodiscard]] Observation observe(const ModelNode& node, TimePoint now) const;
    /// In-place overload. `answer` must be empty or an earlier answer from this node.
    void observe(const ModelNode& node, TimePoint now, const ClusterView& seen,
                 Observation& answer) const;

private:
    const ModelCluster& m_cluster;
};

} // namespace quorate::simulate
