// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/simulate/ModelCluster.h"

namespace quorate::simulate {

/// What the actions of a system definition do to a model node. Only their traits are known.
class ModelJobs {
public:
    explicit ModelJobs(ModelCluster& cluster)
        : m_cluster(cluster)
    {}

    void prepare(ModelOperation& job, TimePoint now);
    void begin(const ModelOperation& job, TimePoint now);
    void end(const ModelOperation& job, TimePoint now);
    /// The node has lost power.
    void lose(const ModelNode& node);
    /// A person asked for a retry, so a job that was lost may run again.
    void allowRerun(const std::optional<NodeId>& node);

private:
    ModelCluster& m_cluster;
    const procedure::Plan& m_plan = m_cluster.plan();
};

} // namespace quorate::simulate
