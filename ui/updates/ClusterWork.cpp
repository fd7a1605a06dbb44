// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/updates/ClusterWork.h"

#include "core/service/alert/UpdateWatch.h"
#include "core/service/cluster/ClusterRegistry.h"
#include "core/service/work/Offers.h"
#include "ui/cluster/Pane.h"
#include "ui/cluster/StateWords.h"
#include "ui/cluster/UpdatesCard.h"

#include <algorithm>
#include <set>

namespace quorate::ui {
namespace {

using procedure::WorkKind;
using service::WorkOffer;

Text titleOfClusterWork(WorkKind kind)
{
    switch (kind) {
    case WorkKind::Patch: return Text::tr("Patch %1…");
    case WorkKind::Rehearse: return Text::tr("Rehearse on %1…");
    default: return Text::tr("Upgrade %1…");
    }
}

/// Takes the offer that the cluster's own Upgrade tab has.
ClusterWork offeredWork(const UiContext& context, const ClusterId& id,
                        const std::function<bool(const WorkOffer&)>& isWanted,
                        const PackageChoice& choice)
{
    const service::ClusterService* cluster = context.clusters.service(id);
    if (cluster == nullptr) {
        return {};
    }
    const service::StatusPtr status = cluster->status();
    const QString name = clusterName(context.clusters, status->identity);
    if (status->readOnly) {
        return {Text::tr("%1 is read-only").arg(name).translated()};
    }
    const std::vector<WorkOffer> offers =
        service::offersFor(*status->snapshot, context.updates->of(id),
                           context.upgrades.procedures(status->identity.system),
                           context.clock.now(), cluster->clusterFile().excludedPackages);
    const auto offer = std::ranges::find_if(offers, isWanted);
    if (offer == offers.end()) { // its page shows what has to come first
        return {Text::tr("Show %1").arg(name).translated(),
                clusterLink(id, QStringLiteral("upgrade"))};
    }
    const WorkLink link{offer->procedure, offer->work.nodes, offer->work.to, choice};
    return {titleOfClusterWork(offer->work.kind).arg(name).translated(),
            clusterLink(id, link.target()), offer->work.kind == WorkKind::Rehearse};
}

} // namespace

std::vector<ClusterId> clustersToPatch(const product::EstateUpdates& estate,
                                       const PackageChoice& choice)
{
    std::set<ClusterId> needy;
    for (const product::PackageRow& row : estate.packages) {
        if (isChosen(choice, row.package, row.fixes)) {
            needy.insert(row.installable.begin(), row.installable.end());
        }
    }
    std::vector<product::ClusterUpdatesRow> rows = estate.clusters;
    std::ranges::sort(rows, {}, [&estate](const product::ClusterUpdatesRow& row) {
        return std::pair(std::ranges::find(estate.environments, row.environment), row.name);
    });
    std::vector<ClusterId> ids;
    for (const product::ClusterUpdatesRow& row : rows) {
        if (needy.contains(row.id) || row.reboots > 0) {
            ids.push_back(row.id);
        }
    }
    return ids;
}

ClusterWork patchWork(const UiContext& context, const ClusterId& cluster,
                      const PackageChoice& choice)
{
    const auto isPatch = [](const WorkOffer& offer) { return offer.work.kind == WorkKind::Patch; };
    return offeredWork(context, cluster, isPatch, choice);
}

ClusterWork productWork(const UiContext& context, const ClusterId& cluster,
                        const product::ProductRow& version)
{
    const auto leadsThere = [&version](const WorkOffer& offer) {
        return offer.work.to == version.version && !offer.isSecondary
               && (version.isMajor ? offer.work.isMajor
                                   : offer.procedure == version.component.procedure);
    };
    return offeredWork(context, cluster, leadsThere, {});
}

} // namespace quorate::ui
