// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/plan/Batching.h"

#include "core/procedure/Batches.h"

#include <QRegularExpression>

#include <algorithm>
#include <set>
#include <span>

namespace quorate::procedure::detail {
namespace {

constexpr int kWholePercent = 100;
constexpr QLatin1String kZoneFact("zone");

bool hasStepThat(const Block& block, const std::function<bool(const StepTemplate&)>& fits)
{
    return std::ranges::any_of(block.steps, fits)
           || std::ranges::any_of(block.blocks,
                                  [&fits](const Block& inner) { return hasStepThat(inner, fits); });
}

class Batcher {
public:
    Batcher(const Block& block, const Plan& plan, const Procedure& procedure,
            const UnrollInput& input)
        : m_block(block)
        , m_plan(plan)
        , m_procedure(procedure)
        , m_input(input)
        , m_disturbsHost(hasStepThat(block, [](const StepTemplate& step) {
            return commandIn(step.act) != nullptr && commandIn(step.act)->affectsHost();
        }))
    {}

    [[nodiscard]] Result<int> size() const
    {
        static const QRegularExpression form(
            QRegularExpression::anchoredPattern(QStringLiteral("([1-9][0-9]{0,5}) ?(%?)")));
        const QString& id = m_block.nodes.batch;
        const auto match = form.match(m_input.parameters.at(id).trimmed());
        const int number = match.captured(1).toInt();
        const bool isShare = match.capturedLength(2) > 0;
        if (!match.hasMatch() || (isShare && number > kWholePercent)) {
            return fail(ErrorKind::Validation, QStringLiteral("bad-parameter"),
                        Text::tr("The parameter \"%1\" must be a number of nodes, or a percentage "
                                 "of them from 1 to 100")
                            .arg(id),
                        Text::tr("Enter, for example, 5 or 10%"));
        }
        const auto all = std::ranges::count_if(
            m_plan.kinds, [this](const auto& entry) { return mayJoin(entry.first); });
        return isShare ? std::max(int(all) * number / kWholePercent, 1) : number;
    }

    [[nodiscard]] Rounds divide(const std::vector<NodeId>& nodes, int size) const
    {
        std::vector<NodeId> joiners;
        std::ranges::copy_if(nodes, std::back_inserter(joiners),
                             [&](const NodeId& node) { return size > 1 && mayJoin(node); });
        Rounds rounds;
        for (const NodeId& node : nodes) {
            if (std::ranges::count(joiners, node) == 0) {
                rounds.push_back({node});
            } else if (node == joiners.front()) {
                rounds.push_back({node});
                const auto rest = std::span(joiners).subspan(1);
                std::ranges::move(m_input.recorded != nullptr ? asRecorded(rest) : fill(rest, size),
                                  std::back_inserter(rounds));
            }
        }
        return rounds;
    }

private:
    [[nodiscard]] bool mayJoin(const NodeId& node) const
    {
        const NodeKind& kind = kindOf(m_plan.kinds, node);
        const auto known = m_procedure.kinds.find(kind.id);
        return !kind.isVoter && known != m_procedure.kinds.end() && known->second.goesInBatches;
    }

    [[nodiscard]] QString zoneOf(const NodeId& node) const
    {
        const NodeRecord* record = m_input.snapshot.node(node);
        if (record == nullptr || !record->last || !record->last->self.facts.contains(kZoneFact)) {
            return {};
        }
        return record->last->self.facts.at(kZoneFact);
    }

    /// Another cluster can spare only one of its hosts at a time.
    [[nodiscard]] bool shareCluster(const NodeId& one, const NodeId& other) const
    {
        if (!m_disturbsHost || !m_input.hosts.contains(one) || !m_input.hosts.contains(other)) {
            return false;
        }
        return std::ranges::any_of(m_input.hosts.at(one).sharedWith, [&](const QString& cluster) {
            return m_input.hosts.at(other).sharedWith.contains(cluster);
        });
    }

    /// One zone is finished before the next begins.
    [[nodiscard]] Rounds fill(std::span<const NodeId> nodes, int size) const
    {
        std::map<QString, Rounds> zones;
        for (const NodeId& node : nodes) {
            Rounds& rounds = zones[zoneOf(node)];
            const auto open = std::ranges::find_if(rounds, [&](const std::vector<NodeId>& batch) {
                return std::ssize(batch) < size
                       && std::ranges::none_of(
                           batch, [&](const NodeId& other) { return shareCluster(node, other); });
            });
            (open == rounds.end() ? rounds.emplace_back() : *open).push_back(node);
        }
        Rounds all;
        for (auto& [zone, rounds] : zones) {
            std::ranges::move(rounds, std::back_inserter(all));
        }
        return all;
    }

    /// A node that is down reports no zone, so a run that is under way keeps its batches.
    [[nodiscard]] Rounds asRecorded(std::span<const NodeId> nodes) const
    {
        std::set<NodeId> left(nodes.begin(), nodes.end());
        const int group =
            m_plan.steps.empty() ? 0 : std::ranges::max(m_plan.steps, {}, &PlanStep::group).group;
        Rounds rounds;
        int batch = 0;
        for (const PlanStep& step : *m_input.recorded) {
            if (step.group <= group || left.erase(step.node.value_or(NodeId{})) == 0) {
                continue;
            }
            if (step.batch == 0 || step.batch != batch) {
                rounds.emplace_back();
            }
            batch = step.batch;
            rounds.back().push_back(step.node.value_or(NodeId{}));
        }
        for (const NodeId& node : left) {
            rounds.push_back({node});
        }
        return rounds;
    }

    const Block& m_block;
    const Plan& m_plan;
    const Procedure& m_procedure;
    const UnrollInput& m_input;
    bool m_disturbsHost;
};

} // namespace

Result<Rounds> inBatches(const std::vector<NodeId>& nodes, const Block& block, const Plan& plan,
                         const Procedure& procedure, const UnrollInput& input)
{
    const Batcher batcher(block, plan, procedure, input);
    const Result<int> size = block.nodes.batch.isEmpty() ? Result<int>(1) : batcher.size();
    return size.map([&](int most) { return batcher.divide(nodes, most); });
}

bool hasSoundBatches(const Plan& plan)
{
    const auto isSound = [&plan](const PlanStep& step) {
        return step.batch == 0
               || (step.node && !kindOf(plan.kinds, *step.node).isVoter && step.span == Span::None
                   && step.kind != StepKind::Manual && step.kind != StepKind::WaitAllReady);
    };
    const auto hasWholeTurns = [](const BatchSpan& batch) {
        return std::set(batch.nodes.begin(), batch.nodes.end()).size() == batch.nodes.size();
    };
    return std::ranges::all_of(plan.steps, isSound)
           && std::ranges::all_of(batchesOf(plan), hasWholeTurns);
}

} // namespace quorate::procedure::detail
