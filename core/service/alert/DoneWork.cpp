// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/DoneWork.h"

#include "core/product/RepositoryState.h"
#include "core/product/UpdateBoard.h"
#include "core/service/alert/AlertNews.h"
#include "core/service/plan/Patching.h"

#include <algorithm>

namespace quorate::service {
namespace {

bool renewsCertificates(const run::RunView& run, const systems::DefinitionPtr& definition)
{
    return definition
           && std::ranges::any_of(definition->tasks, [&run](const systems::TaskSpec& task) {
                  return task.id == u"certificate-renew" && task.procedure == run.method.value;
              });
}

bool isKnownToBePatched(const NodeId& node, const UpdateSurvey& updates, TimePoint now)
{
    const auto host = std::ranges::find(updates, node, &HostUpdates::node);
    return host != updates.end() && !product::needsPatching(*host)
           && product::doubtAbout(*host, now).isEmpty()
           && product::blockedFixesText({*host}).isEmpty();
}

} // namespace

QString workDoneBy(const run::RunView& run, const ClusterStatus& status,
                   const systems::DefinitionPtr& definition, const UpdateSurvey& updates)
{
    if (run.phase != run::RunPhase::Succeeded || run.hasBlockedFix) {
        return {};
    }
    const bool isPatch = run.method == patchProcedureOf(run.cluster.system);
    if (!isPatch && !renewsCertificates(run, definition)) {
        return run.isUpgrade ? undoneWorkId(run.cluster.id.value, QStringLiteral("upgrade"))
                             : QString();
    }
    // Work on some nodes says nothing about the others, unless they needed none.
    const NodeKinds& kinds = status.assessment.kinds;
    const auto isSettled = [&](const NodeRecord& node) {
        if (std::ranges::count(run.order, node.id) > 0) {
            return true;
        }
        if (isPatch) {
            return isKnownToBePatched(node.id, updates, status.assessedAt);
        }
        return std::ranges::none_of(run.order, [&](const NodeId& renewed) {
            return kindOf(kinds, renewed).id == kindOf(kinds, node.id).id;
        });
    };
    QString id =
        undoneWorkId(run.cluster.id.value, QLatin1String(isPatch ? "patch" : "cert renew"));
    if (!std::ranges::all_of(status.snapshot->nodes, isSettled)) {
        QStringList nodes;
        std::ranges::transform(run.order, std::back_inserter(nodes), &NodeId::value);
        nodes.sort();
        id += u'/' + nodes.join(u',');
    }
    return id;
}

} // namespace quorate::service
