// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/plan/ProductionHosts.h"

#include "core/domain/ClusterSize.h"
#include "core/service/cluster/Environments.h"
#include "core/service/shared/SharedChecks.h"
#include "core/service/shared/Sharers.h"

#include <algorithm>

namespace quorate::service {

std::optional<procedure::PlanWarning>
productionHostsNotice(const Context& context, ClusterService& cluster, const procedure::Plan& plan)
{
    if (countsAsProduction(cluster.status()->identity.environment)) {
        return std::nullopt;
    }
    std::map<QString, QStringList> hostsByCluster;
    for (const Sharer& sharer : sharersOf(context, cluster)) {
        const ClusterIdentity other = sharer.cluster->status()->identity;
        const auto takesHost = [&sharer](const procedure::PlanStep& step) {
            return step.node == sharer.ours && step.act && affectsHost(*step.act);
        };
        if (countsAsProduction(other.environment) && std::ranges::any_of(plan.steps, takesHost)) {
            hostsByCluster[other.name].append(sharer.ours.value);
        }
    }
    TextList sentences;
    for (const auto& [name, hosts] : hostsByCluster) {
        sentences.append(Text::tr("This affects production, because %1 also uses %2")
                             .arg(name, nodeList(hosts)));
    }
    if (sentences.isEmpty()) {
        return std::nullopt;
    }
    return procedure::PlanWarning{kProductionHosts, Severity::Info, Text::sentences(sentences)};
}

} // namespace quorate::service
