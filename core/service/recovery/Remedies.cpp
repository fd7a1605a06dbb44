// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/recovery/Remedies.h"

#include "core/quorum/Service.h"
#include "core/service/alert/PlannedTrouble.h"
#include "core/service/team/OtherRuns.h"
#include "core/system/Definition.h"

#include <algorithm>

namespace quorate::service {
namespace {

WayOut::Start howToStart(const procedure::Procedure& procedure)
{
    const auto needsValue = [](const procedure::ParameterSpec& parameter) {
        return parameter.defaultValue.isEmpty() && parameter.id != kHostsOff;
    };
    if (restoresBackup(procedure)) {
        return WayOut::Start::WithBackup;
    }
    return procedure.needsPackage || !isRepair(procedure.purpose)
                   || std::ranges::any_of(procedure.parameters, needsValue)
               ? WayOut::Start::WithPlan
               : WayOut::Start::Directly;
}

} // namespace

bool restoresBackup(const procedure::Procedure& procedure)
{
    return procedure.purpose == procedure::Purpose::Restore && procedure.needsPackage;
}

bool hasMovingRun(const RunService& runs, const ClusterId& cluster)
{
    return ownRunOf(runs, cluster).value_or(OwnRun()).isMoving;
}

std::vector<WayOut> waysOut(ClusterService& cluster, const UpgradeService& upgrades,
                            const RunService& runs)
{
    const StatusPtr status = cluster.status();
    const auto definition = cluster.platform().definition();
    if (!definition || hasMovingRun(runs, status->identity.id) || isTakingVoterAway(cluster)) {
        return {};
    }
    const OtherRunPtr other = otherRunUnderWay(*status);
    if (adviceFor(*status, *definition).empty() || (other && !other->needsPerson())) {
        return {};
    }
    std::vector<WayOut> advice = adviceFor(*status, *definition, status->hold);
    const ProcedureId start = startProcedureOf(status->identity.system);
    std::vector<WayOut> ways;
    if (runs.activeRun(status->identity.id) || other) {
        ways.push_back(
            {.title = Text::tr("Go to the stopped run first"),
             .text = Text::tr("The Upgrade tab and \"quoratectl run show\" give its cause and "
                              "the next steps, such as a retry or a rollback."),
             .cause = {causes::kRunStopped}});
        // A recovery would end that run.
        if (status->assessment.service.state != quorum::ServiceLevel::NotServing) {
            std::erase_if(advice, [&start](const WayOut& each) { return each.procedure == start; });
        }
    }
    const auto procedures = // loading them takes time
        std::ranges::all_of(advice, &ProcedureId::isEmpty, &WayOut::procedure)
            ? std::vector<procedure::Procedure>()
            : upgrades.procedures(status->identity.system);
    for (WayOut& way : advice) {
        const auto found = std::ranges::find(procedures, way.procedure, &procedure::Procedure::id);
        if (found != procedures.end()) {
            way.start = howToStart(*found);
        } else if (way.procedure == start) {
            continue;
        } else {
            way.procedure = {};
        }
        ways.push_back(std::move(way));
    }
    return ways;
}

} // namespace quorate::service
