// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/connection/ClusterActs.h"

#include "core/base/Log.h"
#include "core/domain/KeptNode.h"
#include "core/domain/PlatformFacts.h"
#include "core/os/Workstation.h"
#include "core/platform/LeaseRefusal.h"
#include "core/quorum/Service.h"
#include "core/run/HostChecks.h"
#include "core/service/change/ActChecks.h"
#include "core/service/change/ActWords.h"
#include "core/service/change/ChangeErrors.h"
#include "core/service/change/ChangeRun.h"
#include "core/service/change/HostHooks.h"
#include "core/service/change/Obstacle.h"
#include "core/service/cluster/CheckVerdict.h"
#include "core/service/cluster/Environments.h"
#include "core/service/cluster/StatusWords.h"
#include "core/service/shared/SharedChecks.h"
#include "core/service/team/OtherRuns.h"
#include "core/system/Library.h"

#include <QPointer>
#include <QUuid>

#include <algorithm>

namespace quorate::service {

namespace {

constexpr Millis kSentLately = std::chrono::minutes(30); ///< our own choice

/// Refuses an act that the user's permissions or the platform do not allow.
std::optional<Error> permissionRefusal(const platform::Capabilities& able, const Act& act)
{
    if (const auto found = able.forbidden.find(actName(act)); found != able.forbidden.end()) {
        return makeError(ErrorKind::Precondition, QStringLiteral("not-permitted"), found->second,
                         Text::tr("Ask the cluster administrator for these permissions"));
    }
    if (!able.acts.empty() && !able.can(act) && !able.isByHand(act)) {
        return makeError(
            ErrorKind::Precondition, QStringLiteral("not-by-machine"),
            Text::tr("Quorate cannot perform \"%1\" on this cluster").arg(actTitle(act)),
            Text::tr("Do it directly on the node"));
    }
    return platform::leaseRefusal(able);
}

ActProgress progressOf(const ChangeRun& run)
{
    const ChangeStep& step = run.step();
    const ChangeProgress& now = run.progress();
    // The duties and hooks around it are part of it.
    const auto own = std::ranges::find_if(
        run.steps(), [](const ChangeStep& each) { return each.act && isSingleAct(*each.act); });
    return {.node = step.target.node.value_or(NodeId{}),
            .act = *own->act,
            .progress = now.progress,
            .message = &step != &*own && !now.ended ? step.title : now.message,
            .ended = now.ended,
            .error = now.error,
            .startedAt = run.startedAt(),
            .byHand = step.byHand,
            .canStop = step.canStop};
}

/// The first reason to refuse a step, given a fresh status.
std::optional<Error> judgeStep(const ChangeStep& step, const ClusterStatus& status, TimePoint now,
                               const quorum::Policy& policy)
{
    if (step.refusal) {
        if (auto refusal = step.refusal(status)) {
            return refusal;
        }
    }
    if (!step.leaving) {
        return std::nullopt;
    }
    const auto gate = quorum::decideLeave(*status.snapshot, now, *step.leaving, policy);
    qCInfo(log::gate).noquote() << QStringLiteral("%1: %2. %3 %4")
                                       .arg(step.title.english(), toString(gate.verdict),
                                            gate.sentence.english(), gate.refusal.english());
    if (gate.verdict == quorum::Verdict::Yes) {
        return std::nullopt;
    }
    Error error = makeError(ErrorKind::Precondition, QStringLiteral("gate-refused"), gate.refusal);
    const QStringList silent = nodeNamesIf(*status.snapshot, [](const NodeRecord& node) {
        return node.error && isNoAnswer(*node.error);
    });
    if (!step.act && step.leaving->drainOnly && !silent.isEmpty()) { // no vote is at stake
        error.message = Text::tr("%1 are not responding", "%1 is not responding", silent.size())
                            .arg(Text::list(silent));
        error.cure =
            Text::tr("Check the power and the network connection of %1").arg(Text::list(silent));
    }
    return error;
}

} // namespace

ClusterActs::~ClusterActs()
{
    qDeleteAll(std::exchange(m_acts, {}));
    delete std::exchange(m_change, nullptr);
}

QString ClusterActs::nameOf(const NodeId& node) const
{
    const NodeRecord* record = status()->snapshot->node(node);
    const QString name = record && !record->name.isEmpty() ? record->name : node.value;
    return nodeCalled(*status()->snapshot, name)
               ? name
               : QStringLiteral("%1 (%2)").arg(name, node.value); // the name is ambiguous
}

bool ClusterActs::isCordoned(const NodeId& node) const
{
    const NodeRecord* record = status()->snapshot->node(node);
    return record && record->last && record->last->self.cordoned;
}

ActPreview ClusterActs::preview(const NodeId& node, const Act& act) const
{
    ActPreview preview;
    preview.gate = judgeAct(*status(), m_context.clock->now(), {}, node, act);
    preview.title = titleOf(nameOf(node), act);
    const platform::Capabilities able = m_link.platform().capabilities();
    preview.byHand = able.isByHand(act);
    preview.canStop = preview.byHand || able.canStop(act);
    preview.consequence = preview.byHand
                              ? byHandConsequenceOf(nameOf(node), act, isCordoned(node))
                              : consequenceOf(nameOf(node), act, status()->identity.platform);
    Text command;
    if (able.definition && able.definition->actions.contains(actName(act))) {
        command = systems::unlinked(able.definition->actions.at(actName(act)).run.text).first;
        preview.consequence = Text::tr("This command will run on %1:").arg(nameOf(node));
    }
    Text earlier;
    const auto open = std::ranges::find_if(m_cutShort, [&](const store::OpenAct& each) {
        return each.node == node && each.act == act;
    });
    if (open != m_cutShort.end()) {
        earlier =
            Text::tr(
                "An attempt at %1 was interrupted. Quorate will first check whether it completed.")
                .arg(toIso(open->at));
    } else if (const auto sent = isRepeatable(act)
                                     ? std::nullopt
                                     : m_context.store.acts().lastSent(m_link.profile().id, node);
               sent && sent->act == act && m_context.clock->now() - sent->at < kSentLately) {
        earlier = Text::tr("The same request was already sent at %1.").arg(toIso(sent->at));
    }
    preview.consequence =
        Text::join({preview.consequence, command, earlier}, command.isEmpty() ? " " : "\n\n");
    if (const OtherRunPtr other = otherRunOf(*status());
        other && other->state == OtherRun::State::Scheduled) {
        preview.consequence = Text::join(
            {Text::sentences({other->headline(), other->advice()}), preview.consequence}, "\n");
    }
    preview.needsTypedName =
        countsAsProduction(m_link.profile().file.environment) && infoOf(act).isDestructive;
    if (const auto refusal = refusalBeforehand(node, act)) {
        preview.gate.verdict = quorum::Verdict::No;
        preview.gate.refusal = Text::sentences({refusal->message, refusal->cure});
    }
    return preview;
}

/// Advice for an act blocked by a run. Cancelling the run may already have the requested effect.
Text ClusterActs::cureOfRun(const NodeId& node, const Act& act) const
{
    const bool isBack = std::holds_alternative<act::Resume>(act) && m_context.backByCancel
                        && m_context.backByCancel(m_link.profile().id) == node;
    if (!isBack) {
        return Text::tr("Wait for the run to finish, or cancel it");
    }
    const quorum::Assessment& now = status()->assessment;
    return now.state == quorum::ClusterState::Lost && now.ready + 1 == now.majority
               ? Text::tr("Cancel the run. This returns %1 to service and restores quorum")
                     .arg(node.value)
               : Text::tr("Cancel the run. This returns %1 to service").arg(node.value);
}

std::optional<Error> ClusterActs::refusalBeforehand(const NodeId& node, const Act& act) const
{
    if (!isSingleAct(act)) {
        return makeError(
            ErrorKind::Validation, QStringLiteral("not-a-single-act"),
            Text::tr("\"%1\" is available only as part of a procedure").arg(actTitle(act)),
            Text::tr("Create a plan and run it"));
    }
    if (node.isEmpty() ? isOfNode(act) : !status()->snapshot->node(node)) {
        return makeError(ErrorKind::Validation, QStringLiteral("node-unknown"),
                         Text::tr("This cluster has no node \"%1\"").arg(node.value),
                         Text::tr("Check the name in the list of nodes"));
    }
    const auto own = ownRunOf(m_context, m_link.profile().id);
    if (auto obstacle = obstacleTo(*status(), own)) {
        if (own && !status()->readOnly) {
            obstacle->cure = cureOfRun(node, act);
        }
        return obstacle;
    }
    if (const auto kept = keptNodeIn(*status()->snapshot); kept && kept->node == node) {
        return kept->refusal();
    }
    if (m_link.knowsRights()) {
        if (auto refusal = permissionRefusal(m_link.platform().capabilities(), act)) {
            return refusal;
        }
    }
    if (takesVoterAway(act) && std::ranges::any_of(m_acts, [](const ChangeRun* other) {
            return other->steps().front().leaving.has_value();
        })) {
        return makeError(ErrorKind::Precondition, QStringLiteral("act-active"),
                         Text::tr("Another node is being taken out of service"),
                         Text::tr("Wait until it has returned to service"));
    }
    return tlsRefusal(m_link.polls()->records());
}

Async<CheckResults> ClusterActs::checkAct(const NodeId& node, const Act& act)
{
    const auto refusal = refusalBeforehand(node, act);
    if (refusal) {
        return ready<CheckResults>(fail(*refusal));
    }
    return andThen(checksBeforeAct(m_context, m_service, node, act),
                   [self = QPointer(this), node](const CheckResults& results) {
                       if (self) {
                           self->m_shownChecks[node] = results;
                       }
                       return Result<CheckResults>(results);
                   });
}

Async<OperationStatus> ClusterActs::perform(NodeId node, Act act, const QStringList& overrides)
{
    if (const auto allowed = checkOverrides(overrides); !allowed) {
        return ready<OperationStatus>(fail(allowed.error()));
    }
    m_link.adoptSettings();
    m_link.adoptLeaseNamespace();
    if (const auto refusal = refusalBeforehand(node, act)) {
        return ready<OperationStatus>(fail(*refusal));
    }
    // Fetch the user's permissions first, since they also affect the lease.
    return andThen(
        m_link.platform().prepare({}), [self = QPointer(this), node, act, overrides](bool) {
            if (!self) {
                return ready<OperationStatus>(fail(cancelledError()));
            }
            self->m_link.onPrepared();
            if (!affectsHost(act) || !self->m_link.platform().capabilities().sharesHosts) {
                return self->performPrepared(node, act, overrides);
            }
            return andThen(refreshSharers(self->m_context, self->m_service),
                           [self, node, act, overrides](const StatusPtr&) {
                               return self->performPrepared(node, act, overrides);
                           });
        });
}

Async<OperationStatus> ClusterActs::performPrepared(const NodeId& node, const Act& act,
                                                    const QStringList& overrides)
{
    if (const auto refusal = refusalBeforehand(node, act)) {
        return ready<OperationStatus>(fail(*refusal));
    }
    const platform::Capabilities able = m_link.platform().capabilities();
    ChangeStep step;
    step.title = titleOf(nameOf(node), act);
    step.target.node = node.isEmpty() ? std::nullopt : std::optional(node);
    step.leaving = leavingBy(node, act, status()->speed);
    if (step.leaving) {
        step.leaving->outageAccepted = acceptsOutage(*status(), act, overrides);
    }
    step.act = act;
    step.whom = node.isEmpty() ? QString() : nameOf(node);
    step.byHand = able.isByHand(act);
    step.canStop = step.byHand || able.canStop(act);
    step.limit = step.byHand ? kByHandLimit : timesOf(act).limit;
    const QStringList covered =
        coveredFindings(overrides, m_shownChecks[node], status()->assessment);
    addHostChecks(m_context, m_service, covered, step);
    step.title = titleWithOverrides(step.title, overrides);
    std::vector<ChangeStep> steps = withDuties(m_context, m_service, step);
    const bool returns = std::holds_alternative<act::Reboot>(act)
                         || std::holds_alternative<act::StartService>(act)
                         || std::holds_alternative<act::Resume>(act);
    addHookSteps(steps, m_service,
                 {node, actName(act), step.leaving.has_value(), returns, overrides});
    ChangeRun* work = newRun(QStringLiteral("act"), {.title = step.title, .steps = steps}, covered);
    m_acts.push_back(work);
    connect(work, &ChangeRun::changed, this,
            [this, work] { Q_EMIT m_service.actChanged(progressOf(*work)); });
    connect(work, &ChangeRun::ended, this, [this, work] { onActEnded(work); });
    return work->start();
}

void ClusterActs::onActEnded(ChangeRun* act)
{
    std::erase(m_acts, act);
    Q_EMIT m_service.actChanged(progressOf(*act));
    act->deleteLater();
    deliver(m_link.polls()->pollAll(), this, [](const Result<bool>&) {});
}

bool ClusterActs::stopWaiting(const NodeId& node)
{
    const auto found = std::ranges::find_if(m_acts, [&node](const ChangeRun* act) {
        return act->step().canStop && !act->progress().ended && act->step().target.node == node;
    });
    if (found == m_acts.end()) {
        return false;
    }
    (*found)->stop();
    return true;
}

std::vector<ActProgress> ClusterActs::activeActs() const
{
    std::vector<ActProgress> list;
    std::ranges::transform(m_acts, std::back_inserter(list),
                           [](const ChangeRun* act) { return progressOf(*act); });
    return list;
}

std::optional<Error> ClusterActs::changeRefusal(const Change& change) const
{
    if (auto obstacle =
            obstacleTo(*status(), ownRunOf(m_context, m_link.profile().id),
                       {.ownStopped = change.isHarmless, .otherStopped = change.isHarmless})) {
        return obstacle;
    }
    if (isAtWork()) {
        return makeError(ErrorKind::Precondition, QStringLiteral("act-active"),
                         Text::tr("Another change to this cluster is in progress"),
                         Text::tr("Wait for it to finish"));
    }
    if (m_link.knowsRights()) {
        if (auto refusal = platform::leaseRefusal(m_link.platform().capabilities())) {
            return refusal;
        }
    }
    return change.despiteTlsErrors ? std::nullopt : tlsRefusal(m_link.polls()->records());
}

ChangePreview ClusterActs::previewChange(const Change& change) const
{
    ChangePreview preview;
    preview.sentence = status()->assessment.sentence.text();
    preview.needsTypedName =
        change.destructive && countsAsProduction(m_link.profile().file.environment);
    TextList sent;
    bool isFirst = true;
    QStringList following;
    for (const ChangeStep& step : change.steps) {
        sent.append(step.request);
        if (step.leaving) {
            following.append(nameOf(step.leaving->leaving));
        }
        if (step.leaving
            && std::exchange(isFirst, false)) { // later steps depend on this one's result
            const auto gate =
                quorum::decideLeave(*status()->snapshot, m_context.clock->now(), *step.leaving,
                                    quorum::withOverrides({}, change.overrides));
            preview.sentence = gate.sentence;
            preview.refusal = gate.refusal;
        }
    }
    following.removeDuplicates();
    if (following.size() > 1 && preview.refusal.isEmpty()) {
        following.removeFirst();
        preview.sentence =
            Text::sentences({preview.sentence, Text::tr("%1 will follow, one at a time",
                                                        "%1 will follow", following.size())
                                                   .arg(Text::list(following))});
    }
    preview.whatIsSent = Text::join(sent, "\n");
    if (!change.steps.empty() && change.steps.front().refusal) {
        if (const auto refusal = change.steps.front().refusal(*status())) {
            preview.refusal = Text::sentences({refusal->message, refusal->cure});
        }
    }
    if (const auto refusal = changeRefusal(change)) {
        preview.refusal = Text::sentences({refusal->message, refusal->cure});
    }
    return preview;
}

Async<int> ClusterActs::carryOut(Change change)
{
    m_link.adoptLeaseNamespace();
    if (const auto refusal = changeRefusal(change)) {
        return ready<int>(fail(*refusal));
    }
    return andThen(m_link.platform().prepare({}), [self = QPointer(this), change](bool) {
        if (!self) {
            return ready<int>(fail(cancelledError()));
        }
        self->m_link.onPrepared();
        const auto refusal = self->changeRefusal(change);
        return refusal ? ready<int>(fail(*refusal)) : self->startChange(change);
    });
}

/// `kind` is "act" or "change"; it becomes part of the lease owner's name.
ChangeRun* ClusterActs::newRun(const QString& kind, Change change, const QStringList& overrides)
{
    const QString id = QUuid::createUuid().toString(QUuid::Id128).left(8);
    ChangeEnvironment environment{
        .platform = m_link.platform(),
        .clock = *m_context.clock,
        .leaseOwner = QStringLiteral("%1, %2 %3").arg(m_context.actor(), kind, id),
        .speed = status()->speed,
        .usesSsh = factsOf(status()->identity.platform).usesSsh,
        .askGate = [this, overrides](const ChangeStep& step) { return askGate(step, overrides); },
        .lastObservation =
            [this](const NodeId& node) {
                const NodeRecord* record = status()->snapshot->node(node);
                return record ? record->last : std::nullopt;
            },
        .note =
            [this](const StepNote& line) {
                return m_context.store.log().addActivity(m_context.actor(), m_link.profile().id,
                                                         QStringLiteral("act"), line, line.mark);
            },
        .keep =
            [this](store::OpenAct open) {
                open.cluster = m_link.profile().id;
                return m_context.store.acts().keepAct(open);
            },
        .forget =
            [this](const ActTarget& target) {
                log::warnIfFailed(m_context.store.acts().forgetAct(m_link.profile().id,
                                                                   target.node.value_or(NodeId{})));
            },
        .findOpen =
            [this](const ActTarget& target, const Act& act) {
                return findOpen(target.node.value_or(NodeId{}), act);
            },
    };
    if (change.isHarmless && m_context.hasActiveRun(m_link.profile().id)) {
        environment.leaseOwner.clear(); // no lease, because the stopped run may still hold it
    }
    auto* made = new ChangeRun(std::move(environment), std::move(change), this);
    os::keepAwake(Text::tr("An action is in progress").translated(), made);
    return made;
}

Async<int> ClusterActs::startChange(Change change)
{
    const auto steps = static_cast<int>(change.steps.size());
    if (steps == 0) {
        return ready<int>(0);
    }
    const QStringList covered =
        run::findingsNamed(change.overrides, {}, status()->assessment.service.problems);
    m_change = newRun(QStringLiteral("change"), std::move(change), covered);
    connect(m_change, &ChangeRun::changed, this,
            [this] { Q_EMIT m_service.changeProgressed(m_change->progress()); });
    connect(m_change, &ChangeRun::ended, this, [this] {
        ChangeRun* ended = std::exchange(m_change, nullptr);
        Q_EMIT m_service.changeProgressed(ended->progress());
        ended->deleteLater();
        deliver(m_link.polls()->pollAll(), this, [](const Result<bool>&) {});
    });
    return andThen(m_change->start(),
                   [steps](const OperationStatus&) -> Result<int> { return steps; });
}

Async<std::optional<Error>> ClusterActs::askGate(const ChangeStep& step,
                                                 const QStringList& overrides)
{
    if (step.precheck) {
        ChangeStep rest = step;
        rest.precheck = {};
        return andThen(step.precheck(m_link.platform()), [self = QPointer(this), rest, overrides](
                                                             const std::optional<Error>& refusal) {
            return self && !refusal ? self->askGate(rest, overrides)
                                    : ready<std::optional<Error>>(
                                        std::optional(refusal.value_or(cancelledError())));
        });
    }
    return andThen(m_service.refresh(),
                   [this, step, overrides](const StatusPtr& fresh) -> Result<std::optional<Error>> {
                       m_link.adoptSettings();
                       if (m_link.profile().readOnly) { // set after the change was requested
                           return std::optional(readOnlyError());
                       }
                       if (auto refusal = tlsRefusal(fresh->snapshot->nodes)) {
                           return refusal;
                       }
                       return judgeStep(step, *fresh, m_context.clock->now(),
                                        quorum::withOverrides({}, overrides));
                   });
}

bool ClusterActs::stopChange()
{
    if (m_change == nullptr) {
        return false;
    }
    m_change->stop();
    return true;
}

std::optional<store::OpenAct> ClusterActs::findOpen(const NodeId& node, const Act& act) const
{
    const auto open = m_context.store.acts().openActs(m_link.profile().id);
    if (!open) {
        return std::nullopt;
    }
    const auto found = std::ranges::find_if(
        *open, [&](const store::OpenAct& each) { return each.node == node && each.act == act; });
    return found == open->end() ? std::nullopt : std::optional(*found);
}

/// A process working on an act holds the lease, so any other open act was cut short. Probes each
/// one; those that are not done are left for the operator.
void ClusterActs::lookForCutShort(const std::optional<platform::Lease>& lease)
{
    m_cutShort = m_context.store.acts()
                     .openActs(m_link.profile().id)
                     .value_or(std::vector<store::OpenAct>());
    std::erase_if(m_cutShort, [&](const store::OpenAct& open) {
        return isAtWork()
               || (lease && lease->owner == open.owner
                   && lease->expiresAt > m_context.clock->now());
    });
    for (const store::OpenAct& open : m_cutShort) {
        Observation before;
        before.node = open.node;
        before.self.bootId = open.bootId;
        const ActTarget target{open.node.isEmpty() ? std::nullopt : std::optional(open.node)};
        deliver(m_link.platform().probe(target, open.act, {open.key}, before, {}), this,
                [this, open](const Result<ProbeOutcome>& outcome) {
                    if (outcome == ProbeOutcome::Done || outcome == ProbeOutcome::Undone) {
                        settle(open);
                    }
                });
    }
}

void ClusterActs::settle(const store::OpenAct& open)
{
    if (isAtWork() || std::erase(m_cutShort, open) == 0) {
        return; // it may have been resumed meanwhile
    }
    auto done = m_context.store.acts().forgetAct(open.cluster, open.node).and_then([&] {
        return m_context.store.log().addActivity(
            m_context.actor(), open.cluster, QStringLiteral("act"),
            Text::tr("%1: done (confirmed after an interruption)")
                .arg(titleOf(nameOf(open.node), open.act)),
            store::StepMark{.key = open.key});
    });
    log::warnIfFailed(done);
    Q_EMIT settled();
}

} // namespace quorate::service
