// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/recovery/Remedies.h"

#include "core/quorum/Service.h"
#include "core/service/alert/Attention.h"
#include "core/service/alert/LostSight.h"
#include "core/service/team/OtherRuns.h"
#include "core/system/Definition.h"

#include <algorithm>

namespace quorate::service {
namespace {

constexpr QLatin1String kWhenStopped("stopped");
constexpr QLatin1String kDataLostProblem("data-lost");
constexpr QLatin1String kWhenDown("down");
constexpr QLatin1String kWhenElection("election");
constexpr QLatin1String kWhenNoMajority("no-majority");
constexpr QLatin1String kWhenUnseen("unseen");

QStringList presentTroubles(const ClusterStatus& status)
{
    if (isNotInstalled(status.assessment)) {
        return {};
    }
    const quorum::ServiceVerdict& verdict = status.assessment.service;
    QStringList ids;
    for (const quorum::Problem& problem : verdict.problems) {
        const NodeRecord* node = status.snapshot->node(problem.node);
        const bool awaitsFirstPoll =
            node != nullptr && node->isInClusterFile() && !node->attemptedAt;
        if (!awaitsFirstPoll) {
            ids.append(problem.id);
        }
    }
    // A member gets its data back from a majority that still has it.
    if (2 * ids.count(kDataLostProblem) > std::ssize(status.snapshot->nodes)) {
        ids.removeAll(kDataLostProblem);
    }
    if (verdict.state == quorum::ServiceLevel::NotServing) {
        ids.append(kWhenDown);
    }
    if (ids.contains(quorum::kNoOwner)) {
        const bool hasMajority =
            std::ranges::any_of(status.assessment.rules, [](const quorum::RuleCount& count) {
                return count.rule.kind == AvailabilityRule::Kind::Majority && count.margin >= 0;
            });
        ids.append(hasMajority ? kWhenElection : kWhenNoMajority);
    }
    if (!respondersInOutage(status, Millis(0)).isEmpty()) {
        ids.append(kWhenUnseen);
    }
    if (!nodesToStart(status).empty()) {
        ids.append(kWhenStopped);
    }
    return ids;
}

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

ProcedureId startProcedureOf(const SystemKind& system)
{
    return ProcedureId{system.id + QLatin1String("-start")};
}

bool restoresBackup(const procedure::Procedure& procedure)
{
    return procedure.purpose == procedure::Purpose::Restore && procedure.needsPackage;
}

bool hasStoppedService(const NodeRecord& node)
{
    return node.isReachable() && node.last->self.state != NodeState::Ready
           && !std::ranges::all_of(node.last->self.services, &ServiceState::running);
}

std::vector<NodeId> nodesToStart(const ClusterStatus& status)
{
    std::vector<NodeId> nodes;
    for (const NodeRecord& node : status.snapshot->nodes) {
        if (hasStoppedService(node)
            && std::ranges::count(node.last->self.service.problems, QString(kDataLostProblem),
                                  &ReportedProblem::id)
                   == 0) {
            nodes.push_back(node.id);
        }
    }
    return nodes;
}

bool hasMovingRun(const RunService& runs, const ClusterId& cluster)
{
    const auto active = runs.activeRun(cluster);
    const RunViewPtr view = active ? runs.view(*active) : nullptr;
    return view && view->phase != run::RunPhase::Paused;
}

std::vector<WayOut> waysOut(ClusterService& cluster, const UpgradeService& upgrades,
                            const RunService& runs)
{
    const StatusPtr status = cluster.status();
    const QStringList troubles = presentTroubles(*status);
    const auto definition =
        troubles.isEmpty() ? nullptr : cluster.platform().capabilities().definition;
    if (!definition || hasMovingRun(runs, status->identity.id) || isTakingVoterAway(cluster)) {
        return {};
    }
    std::vector<systems::Remedy> remedies = definition->recovery;
    const QString start = startProcedureOf(status->identity.system).value;
    if (std::ranges::count(remedies, start, &systems::Remedy::procedure) == 0) {
        remedies.insert(remedies.begin(),
                        {Text::tr("Start the stopped nodes"),
                         Text::tr("Starts the service on every host that responds."),
                         {kWhenStopped},
                         start});
    }
    if (!troubles.contains(kWhenElection)) {
        remedies.insert(
            remedies.begin(),
            {Text::tr("Bring back the hosts that do not respond"),
             Text::tr("Check their power and network. They may still serve if they are only cut "
                      "off, so do not force a new cluster until you know that they are off."),
             {kWhenUnseen}});
    }
    std::erase_if(remedies, [&troubles](const systems::Remedy& remedy) {
        return std::ranges::none_of(remedy.when.isEmpty() ? QStringList(kWhenDown) : remedy.when,
                                    [&](const QString& id) { return troubles.contains(id); });
    });
    const OtherRunPtr other = otherRunUnderWay(*status);
    if (remedies.empty() || (other && !other->needsPerson())) { // loading the procedures takes time
        return {};
    }
    const auto procedures = upgrades.procedures(status->identity.system);
    std::vector<WayOut> ways;
    if (runs.activeRun(status->identity.id) || other) {
        ways.push_back({Text::tr("Go to the stopped run first"),
                        Text::tr("The Upgrade tab and \"quoratectl run show\" give its cause and "
                                 "the next steps, such as a retry or a rollback.")});
        if (!troubles.contains(kWhenDown)) { // a recovery would end that run
            std::erase_if(remedies, [&start](const systems::Remedy& remedy) {
                return remedy.procedure == start;
            });
        }
    }
    for (const systems::Remedy& remedy : remedies) {
        const auto found =
            std::ranges::find(procedures, ProcedureId{remedy.procedure}, &procedure::Procedure::id);
        if (found != procedures.end()) {
            ways.push_back({remedy.title, remedy.text, found->id, howToStart(*found)});
        } else if (remedy.procedure != start) {
            ways.push_back({remedy.title, remedy.text});
        }
    }
    return ways;
}

} // namespace quorate::service
