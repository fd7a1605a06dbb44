// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/MergedChecks.h"

#include "core/domain/ClusterSize.h"

#include <map>
#include <set>

namespace quorate::service {

std::vector<MergedCheck> withPassesMerged(const std::vector<procedure::CheckResult>& results)
{
    using procedure::CheckOutcome;
    std::set<NodeId> nodes;
    for (const procedure::CheckResult& result : results) {
        if (result.node) {
            nodes.insert(*result.node);
        }
    }
    std::vector<MergedCheck> merged;
    std::map<std::tuple<QString, bool, QString>, std::size_t> places;
    for (const procedure::CheckResult& result : results) {
        const bool hasPassed = result.outcome == CheckOutcome::Passed;
        std::size_t place = merged.size();
        if (result.node && isLargeCluster(nodes.size())
            && (hasPassed || result.outcome == CheckOutcome::NotVerified)) {
            const QString reason = hasPassed ? QString() : result.text.english();
            place = places.try_emplace({result.id, hasPassed, reason}, place).first->second;
        }
        if (place == merged.size()) {
            merged.push_back({result});
        } else if (merged[place].result.text != result.text) {
            merged[place].result.text = {};
        }
        if (result.node) {
            merged[place].nodes.append(result.node->value);
        }
    }
    return merged;
}

} // namespace quorate::service
