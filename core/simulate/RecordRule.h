// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Machine.h"
#include "core/simulate/ModelCluster.h"

#include <set>

namespace quorate::simulate {

/// The invariant wrong-record: a run that has ended accounts for every action that the cluster
/// began for it.
class RecordRule {
public:
    /// The cluster has begun the action with this key.
    void noteBegun(const QString& key) { m_keys.insert(key); }
    [[nodiscard]] bool isBrokenBy(const procedure::Plan& plan, const run::RunState& state,
                                  const ModelCluster& cluster) const;

private:
    std::set<QString> m_keys;
};

} // namespace quorate::simulate
