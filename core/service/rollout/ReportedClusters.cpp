// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/rollout/ReportedClusters.h"

#include "core/domain/HostNotes.h"
#include "core/platform/feature/RunRecords.h"
#include "core/procedure/plan/Planner.h"
#include "core/service/cluster/ClusterRegistry.h"
#include "core/service/shared/Sharers.h"
#include "core/service/team/OtherRuns.h"

#include <QPointer>
#include <QTimer>

#include <algorithm>
#include <deque>
#include <functional>
#include <ranges>

namespace quorate::service {
namespace {

using ReportedState = report::change::ClusterState;

constexpr Seconds kReportAnswerWait{90}; ///< docs/limits.md

/// Calls `use` with the answer, or with an error if it is late.
template <typename Out, typename T, typename Use>
Async<Out> whenAnsweredOrLate(Async<T> answer, ClusterService& cluster, const Use& use)
{
    const Resolver<T> first;
    deliver(std::move(answer), &cluster,
            [first](const Result<T>& result) { first.resolve(result); });
    QTimer::singleShot(kReportAnswerWait, &cluster, [first] {
        first.resolve(fail(ErrorKind::Timeout, QStringLiteral("no-answer"),
                           Text::tr("The hosts did not answer in time")));
    });
    const Resolver<Out> out;
    deliver(first.future(), &cluster,
            [out, use](const Result<T>& result) { out.resolve(use(result)); });
    return out.future();
}

/// A turn may have been postponed, but the steps of one node are always in the order of the plan.
void matchSteps(run::RunView& view, procedure::Plan& plan, const OtherRun& other)
{
    std::map<std::optional<NodeId>, std::deque<StepId>> planned;
    for (procedure::PlanStep& step : plan.steps) {
        step.node = step.node.transform(std::bind_front(&OtherRun::ourName, &other));
        planned[step.node].push_back(step.id);
    }
    for (run::StepView& step : view.steps) {
        std::deque<StepId>& ids = planned[step.node];
        if (ids.empty()) {
            plan.steps.clear();
            return;
        }
        step.id = ids.front();
        ids.pop_front();
        step.attempts = step.startedAt && step.state != run::StepState::Skipped ? 1 : 0;
    }
}

QJsonObject partOfRecord(const RecordedRun& recorded, procedure::Plan plan, TimePoint now)
{
    const OtherRun& other = *recorded.run;
    run::RunView view = other.view(recorded.cluster);
    view.lineage = {.origin = other.record.epoch.origin, .epoch = other.record.epoch.number};
    view.rollsBack = other.record.rollsBack;
    view.rolledBackBy = other.rolledBackBy;
    view.isRolledBack = !other.rolledBackBy.isEmpty();
    view.cause = other.record.cause;
    if (view.steps.size() != plan.steps.size() || procedure::planHash(plan) != view.planHash) {
        plan = {};
    }
    plan.ticket = other.record.ticket;
    matchSteps(view, plan, other);
    QJsonObject part = partOf(report::change::Source::Hosts, {view, {}}, plan, now);
    part[u"resultText"] = other.stateText().english();
    part[u"doubtful"] = !other.record.cause.isEmpty();
    return part;
}

} // namespace

Async<std::vector<RecordedRun>> recordedRuns(ClusterService& cluster)
{
    const auto polled = andThen(cluster.platform().prepare({}), [alive = QPointer(&cluster)](bool) {
        return alive ? alive->refresh() : ready<StatusPtr>(fail(cancelledError()));
    });
    return whenAnsweredOrLate<std::vector<RecordedRun>>(
        polled, cluster, [&cluster](const Result<StatusPtr>&) {
            const StatusPtr status = cluster.status();
            std::vector<RecordedRun> runs;
            for (const OtherRunPtr& other : status->otherRuns) {
                runs.push_back({status->identity, other});
            }
            return runs;
        });
}

Async<QJsonObject> recordedPart(ClusterService& cluster, const RecordedRun& recorded, TimePoint now)
{
    const auto read = [&recorded](platform::RunRecords& records) {
        return records.readPlan(recorded.run->highest.origin);
    };
    return whenAnsweredOrLate<QJsonObject>(
        platform::askOffered<platform::RunRecords>(cluster.platform(), read), cluster,
        [recorded, now](const Result<QByteArray>& yaml) {
            const auto plan = procedure::planFromYaml(yaml.value_or(QByteArray()), u"plan.yaml"_s);
            return partOfRecord(recorded, plan.value_or(procedure::Plan()), now);
        });
}

ReportedState storedStateOf(const RunService& runs, const store::ClusterProfile& cluster,
                            const std::vector<RunId>& covered, const std::vector<RunId>& continued)
{
    ReportedState state{.id = cluster.id,
                        .name = cluster.file.name,
                        .environment = cluster.file.environment,
                        .excluded = cluster.file.excludedPackages,
                        .whyUnknown = Text::tr("The hosts were not asked"),
                        .isSimulated = cluster.file.practice.has_value()};
    std::vector<RunSummaryPtr> present = runs.runs();
    std::erase_if(present, [&](const RunSummaryPtr& each) {
        const RunViewPtr view = each->cluster.id == cluster.id ? runs.view(each->id) : nullptr;
        return !view || std::ranges::contains(continued, view->lineage.origin);
    });
    state.cleanup = openObligations(present, cluster.id);
    for (const RunSummaryPtr& each : present) {
        if (!run::isEnded(each->phase) && !std::ranges::contains(covered, each->id)) {
            state.unfinished << Text::tr("Run %1: %2").arg(each->id.value, each->result());
        }
    }
    for (const RunId& id : runs.damagedRuns(cluster.id)) {
        if (!std::ranges::contains(covered, id)) {
            state.unfinished << Text::tr("Run %1: %2").arg(id.value, Text::tr("Damaged"));
        }
    }
    return state;
}

Async<ReportedState> withHostState(const ReportedState& state, ClusterService& cluster,
                                   UpgradeService& upgrades, const std::vector<RunId>& covered)
{
    return whenAnsweredOrLate<ReportedState>(
        upgrades.updates(state.id, false), cluster,
        [before = state, &cluster, covered](const Result<UpdateSurvey>& survey) {
            ReportedState out = before;
            out.updates = survey.value_or(UpdateSurvey());
            out.whyUnknown =
                survey ? Text::tr("The hosts listed no updates") : survey.error().message;
            const StatusPtr status = cluster.status();
            out.cleanup += hostNotes(*status->snapshot, kCleanupTaskNote);
            for (const OtherRunPtr& other : status->otherRuns) {
                if (std::ranges::contains(covered, other->id())) {
                    out.cleanup += other->record.cleanup;
                } else if (other->state != OtherRun::State::Ended) {
                    out.unfinished << other->headline();
                }
            }
            return out;
        });
}

void setHostKeys(const Context& context, std::vector<ReportedState>& clusters)
{
    struct Host {
        QString machine;
        QString address;
        bool isAmbiguous; ///< several nodes of its cluster report it, as containers do
        QString key;
    };
    std::vector<Host> hosts;
    for (ReportedState& cluster : clusters) {
        const store::ClusterProfile* profile = context.clusters->profile(cluster.id);
        if (profile == nullptr) {
            continue;
        }
        QStringList machines;
        for (const ClusterFileNode& node : profile->file.nodes) {
            machines << storedMachine(context, cluster.id, node.id);
        }
        const std::vector<Host> others = hosts;
        for (const auto& [node, machine] : std::views::zip(profile->file.nodes, machines)) {
            Host own{machine, node.address.host(), machines.count(machine) > 1,
                     cluster.id.value + u'/' + node.id.value};
            const auto same = std::ranges::find_if(others, [&own](const Host& other) {
                const SameMachine verdict = compareMachines(own.machine, other.machine);
                const bool isCertain =
                    verdict == SameMachine::Yes && !own.isAmbiguous && !other.isAmbiguous;
                return isCertain || (verdict != SameMachine::No && other.address == own.address);
            });
            own.key = same == others.end() ? own.key : same->key;
            cluster.hosts[node.id] = own.key;
            hosts.push_back(own);
        }
    }
}

} // namespace quorate::service
