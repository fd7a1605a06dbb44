// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/Checkpoint.h"

#include "core/base/Json.h"
#include "core/procedure/Batches.h"
#include "core/run/detail/Captured.h"
#include "core/run/detail/Order.h"

#include <algorithm>
#include <functional>
#include <span>

namespace quorate::run {
namespace {

constexpr qint64 kCheckpointCountMax = 1'000'000'000; ///< leaves room to count on

/// A new coordinator checks everything again, so all that matters is whether the step has been
/// sent.
Stage coarseStage(const Turn& state)
{
    const bool isMidway = state.stage == Stage::Lease || state.stage == Stage::LookAll;
    const Stage stage = isMidway ? state.stageBefore : state.stage;
    if (state.current < 0 || stage == Stage::Idle || detail::isBetweenSteps(stage)) {
        return Stage::Between;
    }
    const auto sent = {Stage::Sent, Stage::Follow, Stage::Probe, Stage::RetryPause,
                       Stage::Ask,  Stage::Value,  Stage::Verify};
    return std::ranges::count(sent, stage) > 0 ? Stage::Sent : Stage::Look;
}

/// Omits what is empty, zero or false.
QJsonObject sparseObject(std::initializer_list<std::pair<const char*, QJsonValue>> fields)
{
    QJsonObject object;
    for (const auto& [key, value] : fields) {
        if (value.toBool() || value.toInteger() != 0 || !value.toString().isEmpty()
            || !value.toArray().isEmpty()) {
            object[QLatin1String(key)] = value;
        }
    }
    return object;
}

template <typename Range, typename Convert>
QJsonArray arrayFrom(const Range& items, Convert convert)
{
    QJsonArray array;
    for (const auto& item : items) {
        array.append(std::invoke(convert, item));
    }
    return array;
}

QString isoOrEmpty(const std::optional<TimePoint>& time) { return time ? toIso(*time) : QString(); }

QJsonObject stepCheckpoint(const StepProgress& step)
{
    return sparseObject({{"state", toString(step.state)},
                         {"attempts", step.attempts},
                         {"startedAt", isoOrEmpty(step.startedAt)},
                         {"endedAt", isoOrEmpty(step.endedAt)},
                         {"onTarget", step.onTarget},
                         {"leftOut", step.leftOut},
                         {"abandoned", step.isAbandoned},
                         {"wasDone", step.wasDone}});
}

QJsonObject turnCheckpoint(const Turn& turn)
{
    return sparseObject({{"step", turn.batchNode.isEmpty() ? 0 : turn.current + 1},
                         {"stage", toString(coarseStage(turn))},
                         {"tries", turn.tries},
                         {"generation", turn.generation},
                         {"newKey", turn.newKey},
                         {"accepted", turn.operation.has_value()},
                         {"nodeOut", turn.nodeOut.value_or(NodeId{}).value},
                         {"installed", turn.installedInHold},
                         {"interrupted", turn.attention && !turn.attention->traits().recurs},
                         {"bootBefore", turn.bootIdBeforeReboot}});
}

/// A turn that has ended is listed only if it has left its node out of service.
QJsonArray otherTurnCheckpoints(const RunState& state)
{
    QJsonArray turns;
    for (const Turn& other : state.batch.others) {
        if (state.batch.isOpen && (other.stage != Stage::Idle || other.nodeOut)) {
            turns.append(turnCheckpoint(other));
        }
    }
    return turns;
}

/// The steps after `last` that have been started ahead, or are to be repeated.
QJsonArray laterCheckpoints(const RunState& state, int last)
{
    QJsonArray steps;
    for (int index = last + 1; index < std::ssize(state.steps); ++index) {
        const StepProgress& step = detail::progressAt(state, index);
        if (step.startedAt || step.wasDone) {
            steps.append(sparseObject({{"step", index + 1},
                                       {"startedAt", isoOrEmpty(step.startedAt)},
                                       {"wasDone", step.wasDone}}));
        }
    }
    return steps;
}

QJsonObject hostCheckpoint(const procedure::Plan& plan, const Watch& watch, const NodeId& node)
{
    QJsonArray toRepair;
    for (const InspectionView& seen : watch.inspections) {
        for (const procedure::CheckResult& check : seen.checks) {
            if (seen.node == node && check.blocks() && plan.policy.repairs.contains(check.id)) {
                toRepair.append(check.id);
            }
        }
    }
    const HostWatch& host = watch.hosts.at(node);
    QJsonObject object = sparseObject({{"node", node.value},
                                       {"disturbedAt", host.disturbedAt + 1},
                                       {"deferred", host.isDeferred},
                                       {"toRepair", toRepair}});
    if (host.inventory) {
        object[u"inventory"] = QJsonArray::fromStringList(*host.inventory);
    }
    return object;
}

class CheckpointReader {
public:
    CheckpointReader(const procedure::Plan& made, const RunId& id, const Inheritance& inherited,
                     TimePoint now)
        : m_made(made)
        , m_inherited(inherited)
        , m_now(now)
        , m_in(inherited.checkpoint, QStringLiteral("checkpoint"))
        , m_state(initialState(made, id))
    {}

    [[nodiscard]] Result<RunState> read()
    {
        m_state.lineage = m_inherited.lineage;
        m_state.values = m_inherited.values;
        const qint64 engine = m_in.integer("engine");
        if (require(engine >= qint64(EngineVersion::First)
                        && engine <= qint64(EngineVersion::Current),
                    "engine")) {
            m_state.engine = EngineVersion(engine);
        }
        each("postponed", &CheckpointReader::readPostponement);
        m_state.current = -1;
        each("steps", &CheckpointReader::readStep);
        each("later", &CheckpointReader::readLaterStep);
        each("cleanup", &CheckpointReader::readCleanup);
        each("hosts", &CheckpointReader::readHost);
        readNodes();
        if (m_in.has("step")) {
            readBatch();
        } else {
            readTurn(m_in);
        }
        requireTurnsForPlannedSteps();
        readPhase();
        for (const QString& key : m_in.strings("jobs")) {
            const StepId step{key.section(u'/', 1, 1)};
            require(key.startsWith(m_state.lineage.origin.value + u'/')
                        && std::ranges::count(m_made.steps, step, &procedure::PlanStep::id) == 1,
                    "jobs");
            m_state.jobKeys[step] = key;
        }
        return m_in.finish(m_state);
    }

private:
    [[nodiscard]] const procedure::Plan& plan() const { return planOf(m_made, m_state); }

    bool require(bool fits, const char* key)
    {
        if (!fits) {
            m_in.reject(key, Text::tr("a value that fits the plan and this version of Quorate"));
        }
        return fits;
    }

    void each(const char* key, void (CheckpointReader::*readItem)(JsonReader&))
    {
        for (JsonReader& item : m_in.objects(key)) {
            (this->*readItem)(item);
            m_in.absorb(item);
        }
    }

    int count(JsonReader& in, const char* key, qint64 max = kCheckpointCountMax)
    {
        const qint64 number = in.optionalInteger(key).value_or(0);
        return require(number >= 0 && number <= max, key) ? int(number) : 0;
    }

    /// The other computer's clock may be ahead.
    std::optional<TimePoint> time(JsonReader& in, const char* key) const
    {
        return std::min(in.optionalTime(key), std::optional(m_now));
    }

    NodeId node(const QString& name, const char* key)
    {
        require(m_made.sourceVersions.contains(NodeId{name}), key);
        return NodeId{name};
    }

    /// Each is repeated here, so that a checkpoint cannot put the steps in any other order.
    void readPostponement(JsonReader& in)
    {
        m_state.current = count(in, "step", std::ssize(m_made.steps)) - 1;
        const procedure::PlanStep* step =
            m_state.current >= 0 ? &stepAt(plan(), m_state.current) : nullptr;
        if (require(step != nullptr && step->node && step->span == procedure::Span::None
                        && !m_made.order.empty()
                        && (step->kind == procedure::StepKind::Gate || takesAway(*step))
                        && std::ranges::count(m_state.postponed, *step->node) == 0,
                    "postponed")) {
            detail::postponeTurn(m_made, m_state);
        }
    }

    void readStep(JsonReader& in)
    {
        if (!require(m_state.current + 1 < std::ssize(m_state.steps), "steps")) {
            return;
        }
        StepProgress& step = m_state.steps[std::size_t(++m_state.current)];
        for (const StepState state : {StepState::Running, StepState::Waiting, StepState::Done,
                                      StepState::Skipped, StepState::Failed}) {
            step.state = toString(state) == in.string("state") ? state : step.state;
        }
        step.attempts = count(in, "attempts");
        step.startedAt = time(in, "startedAt");
        step.endedAt = time(in, "endedAt");
        step.onTarget = in.booleanOr("onTarget", false);
        step.leftOut = in.booleanOr("leftOut", false);
        step.isAbandoned = in.booleanOr("abandoned", false);
        step.wasDone = in.booleanOr("wasDone", false);
        require(step.state == StepState::Planned
                    || (step.startedAt && (step.endedAt || step.state != StepState::Done)),
                "steps");
        const auto result = m_inherited.results.find(stepAt(plan(), m_state.current).id);
        step.result = result != m_inherited.results.end() ? result->second
                      : step.endedAt                      ? Text::tr("Before the take-over")
                                                          : Text();
    }

    void readLaterStep(JsonReader& in)
    {
        const int index = count(in, "step", std::ssize(m_state.steps)) - 1;
        if (!require(index > m_state.current, "later")) {
            return;
        }
        StepProgress& step = m_state.steps[std::size_t(index)];
        step.wasDone = in.booleanOr("wasDone", false);
        step.startedAt = time(in, "startedAt");
        const act::Command* command = commandIn(stepAt(plan(), index).act);
        if (step.startedAt && require(command != nullptr && command->isParallel, "later")) {
            step.state = StepState::Running;
            step.attempts = 1;
        }
    }

    void readCleanup(JsonReader& in)
    {
        const auto task =
            std::ranges::find(m_state.obligations, in.string("id"), &ObligationView::id);
        if (require(task != m_state.obligations.end(), "cleanup")) {
            task->openedAt = time(in, "openedAt");
            task->closedAt = time(in, "closedAt");
            for (int index = 0; index <= m_state.current; ++index) {
                if (stepAt(plan(), index).opensObligation == task->id) {
                    task->title = detail::withValues(plan(), m_state, index, task->title);
                }
            }
        }
    }

    void readHost(JsonReader& in)
    {
        InspectionView before{.node = node(in.string("node"), "hosts"), .at = m_now};
        m_state.watch.hosts[before.node] = {
            .inventory =
                in.has("inventory") ? std::optional(in.strings("inventory")) : std::nullopt,
            .disturbedAt = count(in, "disturbedAt", std::ssize(m_state.steps)) - 1,
            .isDeferred = in.booleanOr("deferred", false)};
        for (const QString& id : in.strings("toRepair")) {
            require(m_made.policy.repairs.contains(id), "hosts");
            before.checks.push_back({id,
                                     id,
                                     Severity::Error,
                                     procedure::CheckOutcome::Failed,
                                     before.node,
                                     Text::tr("The check failed before the take-over"),
                                     {}});
        }
        if (!before.checks.empty()) {
            m_state.watch.inspections.push_back(before);
        }
    }

    void readTurn(JsonReader& in)
    {
        if (const auto out = in.optionalString("nodeOut")) {
            m_state.nodeOut = node(*out, "nodeOut");
            require(m_state.current >= 0, "steps");
        }
        m_state.installedInHold = in.booleanOr("installed", false);
        m_state.bootIdBeforeReboot = in.stringOr("bootBefore", {});
        const QString stage = in.string("stage");
        m_state.stage = Stage::Between;
        m_state.limitFrom = m_now;
        if (stage == toString(Stage::Between) || !require(m_state.current >= 0, "stage")) {
            return;
        }
        const procedure::PlanStep& step = stepAt(plan(), m_state.current);
        m_state.tries = count(in, "tries");
        m_state.generation = count(in, "generation");
        m_state.newKey = in.booleanOr("newKey", false);
        m_state.stage = Stage::Look;
        if (stage != toString(Stage::Look)
            && require(stage == toString(Stage::Sent) && step.act, "stage")) {
            m_state.stage = step.kind == procedure::StepKind::Manual ? Stage::Ask : Stage::Probe;
        }
        if (in.booleanOr("accepted", false)) {
            m_state.operation = OperationId{detail::keyOf(m_state, step)};
        }
        // Nobody has asked to retry this failure. Its job tells the cause again.
        if (StepProgress& progress = m_state.steps[std::size_t(m_state.current)];
            m_state.stage == Stage::Probe && progress.state == StepState::Failed
            && m_state.tries > 0) {
            progress.state = StepState::Running;
            m_state.newKey = false;
        }
    }

    /// The steps have been read up to the last one of the batch.
    void readBatch()
    {
        m_batch = procedure::batchAt(plan(), m_state.current);
        if (!require(m_batch.last == m_state.current && !m_batch.nodes.empty(), "step")) {
            return;
        }
        m_state.batch.isOpen = true;
        m_state.batch.meetings = count(m_in, "meetings");
        readTurnOfBatch(m_in);
        each("turns", &CheckpointReader::readOtherTurn);
    }

    void readTurnOfBatch(JsonReader& in)
    {
        const int index = count(in, "step", m_batch.last + 1) - 1;
        m_state.current = require(index >= m_batch.first, "step") ? index : m_batch.first;
        m_state.batchNode = stepAt(plan(), m_state.current).node.value_or(NodeId{});
        require(std::ranges::count(m_state.batch.others, m_state.batchNode, &Turn::batchNode) == 0,
                "turns");
        readTurn(in);
    }

    void readOtherTurn(JsonReader& in)
    {
        std::swap<Turn>(m_state, m_state.batch.others.emplace_back());
        readTurnOfBatch(in);
        readStop(in);
        std::swap<Turn>(m_state, m_state.batch.others.back());
    }

    /// Only a turn of a batch can have steps left that come before steps which have begun.
    void requireTurnsForPlannedSteps()
    {
        for (int index = 0; index <= std::max(m_state.current, m_batch.last); ++index) {
            const NodeId owner = stepAt(plan(), index).node.value_or(NodeId{});
            const Turn& turn = turnOfNode(m_state, owner);
            const bool isAhead =
                m_state.batch.isOpen && turn.batchNode == owner && index > turn.current;
            require((detail::progressAt(m_state, index).state == StepState::Planned) == isAhead,
                    "steps");
        }
    }

    void readNodes()
    {
        for (const QString& name : m_in.strings("nodesDown")) {
            m_state.nodesDown.push_back(node(name, "nodesDown"));
        }
        require(m_state.current >= 0 || m_state.nodesDown.empty(), "steps");
        for (const QString& name : m_in.strings("leftAlone")) {
            m_state.watch.leftAlone.push_back(node(name, "leftAlone"));
        }
        for (JsonReader& gate : m_in.objects("gates")) {
            m_state.bootIdAtGate[node(gate.string("node"), "gates")] = gate.stringOr("boot", {});
        }
    }

    void readPhase()
    {
        const QStringList warnings = m_in.strings("warnings");
        m_state.acceptedWarnings.assign(warnings.begin(), warnings.end());
        m_state.watch.isPastNoReturn = m_in.booleanOr("pastNoReturn", false);
        m_state.watch.interruption = Millis(count(m_in, "interruption"));
        m_state.problem = m_in.booleanOr("failed", false);
        m_state.phase = m_state.returnTo =
            m_in.booleanOr("cancelling", false) ? RunPhase::Cancelling : RunPhase::Running;
        for (Turn& other : m_state.batch.others) {
            other.returnTo = m_state.returnTo;
            other.phase = other.attention ? RunPhase::Paused : other.returnTo;
        }
        readStop(m_in);
    }

    /// The only stop that the new coordinator would not arrive at by itself.
    void readStop(JsonReader& in)
    {
        if (in.booleanOr("interrupted", false) && require(m_state.current >= 0, "interrupted")
            && !m_in.error()) {
            m_state.phase = RunPhase::Paused;
            m_state.attention = attentionFor(plan(), m_state, PauseReason::ServiceInterrupted, {});
        }
    }

    const procedure::Plan& m_made;
    const Inheritance& m_inherited;
    TimePoint m_now;
    JsonReader m_in;
    RunState m_state;
    procedure::BatchSpan m_batch;
};

} // namespace

QJsonObject checkpointOf(const procedure::Plan& plan, const RunState& state)
{
    const auto postponement = [](int index) { return sparseObject({{"step", index + 1}}); };
    const auto cleanup = [](const ObligationView& task) {
        return sparseObject({{"id", task.id},
                             {"openedAt", isoOrEmpty(task.openedAt)},
                             {"closedAt", isoOrEmpty(task.closedAt)}});
    };
    const auto gate = [](const auto& entry) {
        return sparseObject({{"node", entry.first.value}, {"boot", entry.second}});
    };
    const auto host = [&](const auto& entry) {
        return hostCheckpoint(plan, state.watch, entry.first);
    };
    const int last = state.batch.isOpen
                         ? procedure::batchAt(planOf(plan, state), state.current).last
                         : state.current;
    QJsonObject checkpoint = sparseObject(
        {{"engine", int(state.engine)},
         {"postponed", arrayFrom(state.postponedAt, postponement)},
         {"steps", arrayFrom(std::span(state.steps.data(), std::size_t(last) + 1), stepCheckpoint)},
         {"later", laterCheckpoints(state, last)},
         {"turns", otherTurnCheckpoints(state)},
         {"meetings", state.batch.meetings},
         {"jobs", arrayFrom(state.jobKeys, [](const auto& entry) { return entry.second; })},
         {"cleanup", arrayFrom(state.obligations, cleanup)},
         {"nodesDown", arrayFrom(state.nodesDown, &NodeId::value)},
         {"leftAlone", arrayFrom(state.watch.leftAlone, &NodeId::value)},
         {"gates", arrayFrom(state.bootIdAtGate, gate)},
         {"hosts", arrayFrom(state.watch.hosts, host)},
         {"warnings", arrayFrom(state.acceptedWarnings, std::identity())},
         {"overrides", arrayFrom(state.watch.overrides, &OverrideView::check)},
         {"pastNoReturn", state.watch.isPastNoReturn},
         {"interruption", qint64(state.watch.interruption.count())},
         {"failed", state.problem},
         {"cancelling",
          state.phase == RunPhase::Cancelling || state.returnTo == RunPhase::Cancelling}});
    const QJsonObject own = turnCheckpoint(state);
    for (auto field = own.begin(); field != own.end(); ++field) {
        checkpoint.insert(field.key(), field.value());
    }
    return checkpoint;
}

Result<RunState> inheritedState(const procedure::Plan& plan, const RunId& id,
                                const Inheritance& inherited, TimePoint now)
{
    return CheckpointReader(plan, id, inherited, now).read();
}

QStringList overridesIn(const QJsonObject& checkpoint)
{
    QStringList checks = JsonReader(checkpoint).strings("overrides");
    checks.removeDuplicates();
    return checks;
}

} // namespace quorate::run
