// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/shared/SharedChecks.h"

#include "core/base/Async.h"
#include "core/domain/OnlyVoter.h"
#include "core/platform/feature/Inspections.h"
#include "core/service/cluster/HostSurvey.h"
#include "core/service/shared/Sharers.h"
#include "core/service/team/OtherRuns.h"

#include <algorithm>

namespace quorate::service {
namespace {

using procedure::CheckOutcome;
using procedure::CheckResult;
using procedure::Inspection;
using procedure::InspectionRequest;

CheckResult sharedResult(const char* id, const Text& title, const NodeId& node)
{
    return {QLatin1String(id), title, Severity::Error, CheckOutcome::Passed, node, {}, {}};
}

/// The other hosts of the batch that the sharer's cluster uses too.
QStringList sharedInBatch(const Sharer& sharer, const Sharers& all,
                          const std::vector<NodeId>& batch)
{
    QStringList names;
    for (const Sharer& other : all) {
        if (other.cluster == sharer.cluster && other.ours != sharer.ours
            && std::ranges::count(batch, other.ours) > 0) {
            names.append(other.ours.value);
        }
    }
    return names;
}

CheckResult sharerCanSpareHost(const Context& context, const Sharer& sharer,
                               const QStringList& leavingToo)
{
    const StatusPtr status = sharer.cluster->status();
    const QString& name = status->identity.name;
    CheckResult result = sharedResult(
        "shared-host", Text::tr("The cluster %1 stays available without this host").arg(name),
        sharer.ours);
    if (!sharer.isCertain) {
        result.id = QStringLiteral("shared-host-unknown");
        result.outcome = CheckOutcome::Unknown;
        result.text = Text::tr("%1 may also be a node of the cluster %2, which cannot be asked")
                          .arg(sharer.ours.value, name);
        result.cure =
            Text::tr("Repair the connection to that cluster, or remove it if it no longer exists");
        return result;
    }
    const quorum::GateVerdict gate = sharerGate(context, *sharer.cluster, sharer.theirs);
    Text why = gate.verdict == quorum::Verdict::Yes ? Text() : gate.refusal;
    if (!leavingToo.isEmpty()) {
        why = Text::tr("It cannot spare %1 at the same time. Plan again, so that they are in "
                       "different batches")
                  .arg(Text::list(leavingToo));
    } else if (status->readOnly) {
        why = Text::tr("That cluster is read-only. Allow changes to it first");
    } else if (context.hasActiveRun(status->identity.id)) {
        why = Text::tr("A run on that cluster has not finished. Wait for it, or cancel it");
    } else if (const OtherRunPtr other = otherRunUnderWay(*status)) {
        why = other->headline();
    } else if (const quorum::Assessment& now = status->assessment;
               hasOneVoter(status->identity.rules, now.voters, now.kinds)
               && kindOf(now.kinds, sharer.theirs).isVoter) {
        // No state of it would ever allow a reboot.
        result.id = QStringLiteral("shared-host-outage");
    }
    if (!why.isEmpty()) {
        result.outcome =
            gate.verdict == quorum::Verdict::Unknown ? CheckOutcome::Unknown : CheckOutcome::Failed;
    }
    result.text = Text::join(
        {Text::tr("%1 is also a node of the cluster %2").arg(sharer.ours.value, name), why}, ". ");
    return result;
}

CheckResult sharerIsBack(const Sharer& sharer)
{
    const StatusPtr status = sharer.cluster->status();
    CheckResult result = sharedResult(
        "shared-host-back",
        Text::tr("The host is back in the cluster %1").arg(status->identity.name), sharer.ours);
    const quorum::VoterVerdict* verdict = status->assessment.verdictOf(sharer.theirs);
    if (verdict != nullptr && verdict->state != quorum::VoterState::Ready) {
        result.outcome = CheckOutcome::Unknown;
        result.text = Text::tr("In the cluster %1, %2").arg(status->identity.name, verdict->text);
        result.cure = Text::tr("Repair that node before you continue");
    }
    return result;
}

/// The sharer's own preflight, without what `own` already says about the host.
Async<Inspection> sharerPreflight(const Sharer& sharer, const Inspection& own)
{
    std::vector<Act> acts{act::Reboot{}};
    const auto definition = sharer.cluster->platform().capabilities().definition;
    for (const HostDuty& duty : dutiesOf(*sharer.cluster, sharer.theirs)) {
        acts.emplace_back(definition->actions.at(duty.command.action));
    }
    const auto inspections = sharer.cluster->platform().offered<platform::Inspections>();
    if (!inspections || !sharer.isCertain) {
        return ready<Inspection>(Inspection{});
    }
    return andThen(
        (*inspections)->inspect({.node = sharer.theirs, .acts = acts}, {}),
        [own, node = sharer.ours, of = sharer.cluster->status()->identity](Inspection found) {
            std::erase_if(found.checks, [&own](const CheckResult& theirs) {
                return std::ranges::any_of(own.checks, [&theirs](const CheckResult& ours) {
                    return ours.id == theirs.id && ours.title == theirs.title
                           && ours.outcome == theirs.outcome && ours.text == theirs.text;
                });
            });
            for (CheckResult& result : found.checks) {
                result.id.prepend(of.system.id + u'.');
                result.title = Text::layout("%1: %2").arg(of.name, result.title);
                result.node = node;
            }
            return Result<Inspection>(found);
        });
}

Async<Inspection> unconnectedSystems(Context& context, ClusterService& cluster, const NodeId& node,
                                     const QStringList& connected)
{
    const ClusterFile file = cluster.clusterFile();
    const auto host = std::ranges::find(file.nodes, node, &ClusterFileNode::id);
    const platform::Capabilities able = cluster.platform().capabilities();
    if (host == file.nodes.end() || !able.staging) { // it has no shell
        return ready<Inspection>(Inspection{});
    }
    const HostList list{.hosts = {hostText(*host)},
                        .sshConfig = file.sshConfig,
                        .sshUser = able.definition->sshUser};
    // A rule such as "majority: etcd member" already protects that system.
    const auto isCounted = [&able](const QString& system) {
        return std::ranges::any_of(able.definition->rules, [&system](const AvailabilityRule& rule) {
            return rule.role.section(u' ', 0, 0) == system;
        });
    };
    // Only the login that is already open, so that nothing prompts.
    const auto isSought = [&](const systems::Definition& other) {
        return !connected.contains(other.id) && !isCounted(other.id)
               && other.sudo == able.definition->sudo;
    };
    const Resolver<Inspection> out;
    deliver(surveyHost(Systems(context), list, &cluster, isSought), &cluster,
            [out, node](const Result<HostSurvey>& survey) {
                CheckResult result =
                    sharedResult("unconnected-systems",
                                 Text::tr("Every known system on the host is connected"), node);
                result.severity = Severity::Warning;
                QStringList titles;
                for (const FoundSystem& system :
                     survey ? survey->found : std::vector<FoundSystem>()) {
                    titles.append(system.definition->title);
                }
                if (!titles.isEmpty()) {
                    result.outcome = CheckOutcome::Failed;
                    result.text =
                        Text::tr("%1 also runs %2, which will be interrupted without a handover")
                            .arg(node.value, Text::list(titles));
                    result.cure = Text::tr("Connect each of these systems as a cluster, so that "
                                           "Quorate follows its rules too");
                } else if (!survey || !survey->unchecked.empty() || survey->absent.isEmpty()) {
                    result.outcome = CheckOutcome::NotVerified;
                    result.text =
                        Text::tr("Quorate could not look for every system on %1").arg(node.value);
                }
                out.resolve(Inspection{.checks = {result}});
            });
    return out.future();
}

Result<Inspection> mergedInspections(Inspection first, const std::vector<Result<Inspection>>& more)
{
    for (const Result<Inspection>& part : more) {
        if (!part) {
            return part;
        }
        std::ranges::copy(part->checks, std::back_inserter(first.checks));
    }
    return first;
}

} // namespace

bool affectsHost(const Act& act)
{
    const auto* command = std::get_if<act::Command>(&act);
    return command != nullptr ? command->affectsHost()
                              : std::holds_alternative<act::Reboot>(act)
                                    || std::holds_alternative<act::Shutdown>(act);
}

std::vector<HostDuty> dutiesAround(ClusterService& cluster, const NodeId& node, const Act& act)
{
    std::vector<HostDuty> duties =
        affectsHost(act) ? dutiesOf(cluster, node) : std::vector<HostDuty>();
    std::erase_if(duties, [&](const HostDuty& duty) {
        if (duty.slot == HostDuty::Slot::HandOver) {
            return cluster.status()->assessment.leader != node;
        }
        return !cluster.platform().definition()->draining.contains(actName(act))
               || (duty.slot != HostDuty::Slot::Drain && infoOf(act).isPermanent);
    });
    return duties;
}

std::vector<HostDuty> allDutiesAround(const Context& context, ClusterService& cluster,
                                      const NodeId& node, const Act& act)
{
    std::vector<HostDuty> duties = dutiesAround(cluster, node, act);
    for (const Sharer& sharer : affectsHost(act) ? sharersOf(context, cluster) : Sharers()) {
        if (sharer.ours == node && sharer.isCertain) {
            std::ranges::move(dutiesAround(*sharer.cluster, sharer.theirs, act),
                              std::back_inserter(duties));
        }
    }
    std::ranges::stable_sort(duties, {}, &HostDuty::slot);
    return duties;
}

Async<Inspection> withSharedChecks(Context& context, ClusterService& cluster,
                                   const InspectionRequest& request, const Inspection& own)
{
    if (std::ranges::none_of(request.acts, affectsHost) || !request.only.isEmpty()
        || !cluster.platform().capabilities().sharesHosts) {
        return ready<Inspection>(own);
    }
    const Async<StatusPtr> fresh = needsFreshSharers(context, cluster, request.node)
                                       ? refreshSharers(context, cluster)
                                       : ready<StatusPtr>(cluster.status());
    return andThen(fresh, [&context, &cluster, request, own](const StatusPtr&) {
        const bool isBefore = request.moment == InspectionRequest::Moment::Before;
        Inspection found = own;
        std::vector<Async<Inspection>> more;
        QStringList connected{cluster.status()->identity.system.id};
        const Sharers sharers = sharersOf(context, cluster);
        for (const Sharer& sharer : sharers) {
            if (sharer.ours == request.node && isBefore) {
                connected.append(sharer.cluster->status()->identity.system.id);
                found.checks.push_back(sharerCanSpareHost(
                    context, sharer, sharedInBatch(sharer, sharers, request.batch)));
                more.push_back(sharerPreflight(sharer, own));
            } else if (sharer.ours == request.node) {
                found.checks.push_back(sharerIsBack(sharer));
            }
        }
        if (isBefore) {
            more.push_back(unconnectedSystems(context, cluster, request.node, connected));
        }
        return all<Inspection>(std::move(more))
            .then([found](const std::vector<Result<Inspection>>& parts) {
                return mergedInspections(found, parts);
            });
    });
}

} // namespace quorate::service
