// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/plan/Unroll.h"

#include "core/procedure/Batches.h"
#include "core/procedure/Undoing.h"
#include "core/procedure/plan/Batching.h"
#include "core/procedure/plan/ConcreteStep.h"
#include "core/procedure/plan/Duties.h"
#include "core/procedure/plan/HookSteps.h"
#include "core/procedure/plan/NodeChoices.h"
#include "core/procedure/plan/PlannerJudge.h"
#include "core/quorum/Service.h"

#include <algorithm>
#include <utility>

namespace quorate::procedure::detail {
namespace {

class Unroller {
public:
    Unroller(Plan& plan, const Procedure& procedure, const UnrollInput& input)
        : m_plan(plan)
        , m_procedure(procedure)
        , m_input(input)
    {}

    void block(const Block& block, const std::optional<NodeId>& node, int round)
    {
        switch (block.kind) {
        case BlockKind::Once: inside(block, node, round); return;
        case BlockKind::EachNode: eachNode(block); return;
        case BlockKind::OnOneNode:
            if (!m_plan.order.empty()) {
                inside(block, nextRecordedNode().value_or(fullMember()), round);
            }
            return;
        case BlockKind::Repeat:
            for (int again = 1; again <= block.timesMax; ++again) {
                inside(block, node, again);
            }
            return;
        case BlockKind::OnNodes: onNodes(block); return;
        case BlockKind::Outage: within(Span::Outage, block, std::nullopt); return;
        case BlockKind::Spread: spread(block); return;
        }
    }

    [[nodiscard]] const std::optional<Error>& error() const { return m_error; }

private:
    std::vector<NodeId> chosen(const NodeChoice& choice)
    {
        return noted(chooseNodes(choice, m_plan, m_input.snapshot, m_input.parameters));
    }

    [[nodiscard]] std::optional<NodeId> nextRecordedNode() const
    {
        const std::size_t next = m_plan.steps.size();
        return m_input.recorded != nullptr && next < m_input.recorded->size()
                   ? (*m_input.recorded)[next].node
                   : std::nullopt;
    }

    /// If roles or facts choose the block's nodes, adds it for as long as the recorded plan does.
    bool followsRecord(const Block& block, Span span)
    {
        const NodeChoice& choice = block.nodes;
        if (m_input.recorded == nullptr
            || (choice.role.isEmpty() && choice.fact.isEmpty()
                && choice.which != NodeChoice::Which::Leader
                && choice.which != NodeChoice::Which::Followers)) {
            return false;
        }
        const int group = block.kind == BlockKind::EachNode ? m_groups + 1 : 0;
        std::set<NodeId> seen;
        for (auto node = nextRecordedNode(); node && seen.insert(*node).second;
             node = nextRecordedNode()) {
            addIfRecorded(span, block, *node, group);
        }
        return true;
    }

    void addIfRecorded(Span span, const Block& block, const NodeId& node, int group)
    {
        const auto fits = [group](const PlanStep& made, const PlanStep& recorded) {
            return isSameWork(made, recorded) && made.title == recorded.title
                   && recorded.group == group;
        };
        const auto first = std::ssize(m_plan.steps);
        const std::vector<ObligationSpec> tasks = m_plan.obligations;
        within(span, block, node);
        if (m_plan.steps.size() > m_input.recorded->size()
            || !std::equal(m_plan.steps.begin() + first, m_plan.steps.end(),
                           m_input.recorded->begin() + first, fits)) {
            m_plan.steps.resize(std::size_t(first));
            m_plan.obligations = tasks;
        }
    }

    template <typename Nodes>
    Nodes noted(const Result<Nodes>& nodes)
    {
        if (!nodes && !m_error) {
            m_error = nodes.error();
        }
        return nodes.value_or(Nodes());
    }

    void within(Span span, const Block& block, const std::optional<NodeId>& node)
    {
        const Span outer = std::exchange(m_span, span);
        inside(block, node, 1);
        m_span = outer;
    }

    void turns(const Block& block, const std::vector<NodeId>& nodes)
    {
        if (nodes.size() > 1) {
            m_batch = ++m_batches;
            m_batchNames = batchNames(nodes, [this](const NodeId& node) {
                return m_input.hosts.contains(node) ? m_input.hosts.at(node).variables
                                                    : Variables();
            });
        }
        for (const NodeId& node : nodes) {
            inside(block, node, 1);
        }
        m_batch = 0;
        m_batchNames.clear();
    }

    void eachNode(const Block& block)
    {
        const std::size_t first = m_plan.steps.size();
        m_inEach = true;
        if (!followsRecord(block, m_span)) {
            const auto nodes = noted(nodesOfEach(block, m_plan, m_input.snapshot));
            for (const auto& round : noted(inBatches(nodes, block, m_plan, m_procedure, m_input))) {
                turns(block, round);
            }
        }
        m_inEach = false;
        const bool getsDuties = std::ranges::any_of(m_plan.steps, [this](const PlanStep& step) {
            return needsDuties(step, m_input.hosts) || needsHooks(step, m_input.hosts);
        });
        if (getsDuties || !m_plan.kinds.empty()
            || std::ranges::any_of(m_procedure.blocks, isSelective)) {
            ++m_groups;
            for (std::size_t at = first; at < m_plan.steps.size(); ++at) {
                m_plan.steps[at].group = m_groups;
            }
        }
    }

    [[nodiscard]] bool awaitsRepair(const NodeId& id) const
    {
        const NodeRecord* node = m_input.snapshot.node(id);
        return (m_plan.purpose != Purpose::Maintenance
                || m_procedure.repairs.contains(QLatin1String("not-ready")))
               && (node == nullptr || !node->isReachable()
                   || node->last->self.state != NodeState::Ready);
    }

    [[nodiscard]] bool hasDiverged(const NodeId& node) const
    {
        const auto now = quorum::assess(m_input.snapshot, m_input.snapshot.takenAt, m_plan.policy);
        return std::ranges::any_of(now.service.problems, [&node](const quorum::Problem& problem) {
            return problem.id == quorum::kDiverged && problem.node == node;
        });
    }

    /// The node for `on-one`. A witness or learner cannot act for the cluster, as in a backup.
    [[nodiscard]] NodeId fullMember() const
    {
        for (const std::vector<NodeId>* nodes : {&std::as_const(m_plan.order), &m_input.voters}) {
            for (const NodeId& node : *nodes) {
                if (const NodeKind& kind = kindOf(m_plan.kinds, node);
                    kind.isVoter && kind.isUpgraded && !awaitsRepair(node) && !hasDiverged(node)) {
                    return node;
                }
            }
        }
        return m_plan.order.front();
    }

    void onNodes(const Block& block)
    {
        m_inEach = true;
        if (const Span span = m_span == Span::Outage ? Span::Outage : Span::Nodes;
            !followsRecord(block, span)) {
            const bool isNarrow = keepsToChosen(block, m_procedure);
            for (const NodeId& node : chosen(block.nodes)) {
                if (!isNarrow || std::ranges::count(m_plan.order, node) > 0) {
                    within(span, block, node);
                } else if (nextRecordedNode() == node) { // up to 0.5, a plan had these steps
                    addIfRecorded(span, block, node, 0);
                }
            }
        }
        m_inEach = false;
    }

    void spread(const Block& block)
    {
        const std::vector<NodeId> nodes =
            isGiven(m_input.parameters, block.nodes.named) ? chosen(block.nodes) : m_plan.order;
        if (!nodes.empty()) {
            within(Span::Spread, block, nodes.front());
        }
    }

    void inside(const Block& block, const std::optional<NodeId>& node, int round)
    {
        for (const StepTemplate& step : block.steps) {
            addStep(m_plan, m_procedure, m_input, step,
                    {.node = node,
                     .round = round,
                     .span = m_span,
                     .isPerNode = m_inEach,
                     .batch = m_batch,
                     .batchNames = m_batchNames});
        }
        for (const Block& inner : block.blocks) {
            this->block(inner, node, round);
        }
    }

    Plan& m_plan;
    const Procedure& m_procedure;
    const UnrollInput& m_input;
    bool m_inEach = false; ///< or in `on-nodes`
    int m_groups = 0;
    int m_batches = 0;
    int m_batch = 0; ///< the one that is being added
    QString m_batchNames;
    Span m_span = Span::None;
    std::optional<Error> m_error;
};

Result<void> judgeRefusals(const Plan& plan, const HostProfiles& hosts)
{
    for (const PlanStep& step : plan.steps) {
        const act::Command* command = commandIn(step.act);
        const auto host = step.node ? hosts.find(*step.node) : hosts.end();
        if (command != nullptr && host != hosts.end()
            && host->second.refusals.contains(command->action)) {
            return refuse("action-refused",
                          Text::tr("The action \"%1\" cannot run on %2: %3")
                              .arg(command->action, host->first.value,
                                   host->second.refusals.at(command->action)),
                          Text::tr("Correct this and plan again, or choose another procedure"));
        }
    }
    return {};
}

/// Whether the step runs on that way through the plan.
bool isOnWay(const Plan& plan, const PlanStep& step, bool undoes)
{
    const int index = int(&step - plan.steps.data());
    const auto outage = undoableOutageAt(plan, index);
    if (!undoes || !outage) {
        return step.when != When::Undoing;
    }
    // A failure may come before the steps that would have closed a task on the way forward.
    return step.when == When::Undoing || (index < outage->noReturn && step.opensObligation);
}

/// The loader cannot know whether two `on-nodes` blocks choose the same nodes.
Result<void> judgeObligations(const Plan& plan, bool undoes)
{
    std::map<QString, Text> open;
    for (const PlanStep& step : plan.steps) {
        if (!isOnWay(plan, step, undoes)) {
            continue;
        }
        if (step.opensObligation && step.span != Span::None) {
            open[*step.opensObligation] = step.title;
        }
        open.erase(step.closesObligation.value_or(QString()));
    }
    if (open.empty()) {
        return {};
    }
    return refuse("obligation-unclosed",
                  Text::tr("\"%1\" opens the cleanup task \"%2\", but no later step closes it")
                      .arg(open.begin()->second, open.begin()->first),
                  Text::tr("Correct the procedure so that both steps run on the same nodes"));
}

} // namespace

bool isSameWork(const PlanStep& left, const PlanStep& right)
{
    const auto actionOf = [](const PlanStep& step) {
        return commandIn(step.act) != nullptr ? commandIn(step.act)->action : QString();
    };
    return left.kind == right.kind && left.node == right.node && actionOf(left) == actionOf(right);
}

bool standsInForAct(const PlanStep& step)
{
    return step.kind == StepKind::Manual && step.waitsFor.isEmpty(); // as for the act it replaces
}

Result<void> unroll(Plan& plan, const Procedure& procedure, const UnrollInput& input)
{
    plan.obligations.clear();
    for (const Block& block : procedure.blocks) { // the node that a spread begins on is the first
        if (block.kind == BlockKind::Spread && isGiven(input.parameters, block.nodes.named)) {
            const auto named = chooseNodes(block.nodes, plan, input.snapshot, input.parameters)
                                   .value_or(std::vector<NodeId>());
            std::stable_partition(
                plan.order.begin(), plan.order.end(),
                [&named](const NodeId& node) { return std::ranges::count(named, node) > 0; });
        }
    }
    Unroller unroller(plan, procedure, input);
    for (const Block& block : procedure.blocks) {
        unroller.block(block, std::nullopt, 1);
    }
    if (unroller.error()) {
        return fail(*unroller.error());
    }
    if (auto allowed = judgeRefusals(plan, input.hosts); !allowed) {
        return allowed;
    }
    addDuties(plan, input.hosts);
    addHooks(plan, input.hosts);
    int number = 0;
    for (PlanStep& step : plan.steps) {
        step.id = StepId{QStringLiteral("%1").arg(++number, 4, 10, QLatin1Char('0'))};
    }
    if (plan.steps.size() > kPlanStepsMax) {
        return {};
    }
    return judgeObligations(plan, false).and_then([&plan] { return judgeObligations(plan, true); });
}

} // namespace quorate::procedure::detail
