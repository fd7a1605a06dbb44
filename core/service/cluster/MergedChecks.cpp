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

std::vector<procedure::CheckResult>
withManyFindingsCounted(const std::vector<procedure::CheckResult>& findings)
{
    constexpr qsizetype kKept = 3;
    std::map<QString, QStringList> nodes;
    for (const procedure::CheckResult& finding : findings) {
        nodes[finding.id].append(finding.node.value_or(NodeId()).value);
    }
    std::vector<procedure::CheckResult> kept;
    std::map<QString, qsizetype> seen;
    for (const procedure::CheckResult& finding : findings) {
        const QStringList& names = nodes[finding.id];
        const qsizetype before = seen[finding.id]++;
        if (before < kKept || !isLargeCluster(std::size_t(names.size()))) {
            kept.push_back(finding);
        } else if (before == kKept) {
            procedure::CheckResult& rest = kept.emplace_back(finding);
            rest.node.reset();
            rest.text =
                Text::tr("This check also has findings on %1. The preflight checks list them")
                    .arg(nodeList(names.mid(kKept)));
        }
    }
    return kept;
}

} // namespace quorate::service
