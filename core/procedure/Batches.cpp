// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/Batches.h"

namespace quorate::procedure {
namespace {

int batchNumberAt(const Plan& plan, int index)
{
    return index >= 0 && index < std::ssize(plan.steps) ? plan.steps[std::size_t(index)].batch : 0;
}

int firstOfBatch(const Plan& plan, int index)
{
    while (batchNumberAt(plan, index - 1) == batchNumberAt(plan, index)) {
        --index;
    }
    return index;
}

} // namespace

BatchSpan batchAt(const Plan& plan, int index)
{
    const int number = batchNumberAt(plan, index);
    if (number == 0) {
        return {};
    }
    BatchSpan batch{.first = firstOfBatch(plan, index)};
    for (int at = batch.first; batchNumberAt(plan, at) == number; ++at) {
        const NodeId node = plan.steps[std::size_t(at)].node.value_or(NodeId{});
        if (batch.nodes.empty() || batch.nodes.back() != node) {
            batch.nodes.push_back(node);
        }
        batch.last = at;
    }
    return batch;
}

std::vector<BatchSpan> batchesOf(const Plan& plan)
{
    std::vector<BatchSpan> batches;
    for (int index = 0; index < std::ssize(plan.steps); ++index) {
        if (batchNumberAt(plan, index) != 0) {
            index = batches.emplace_back(batchAt(plan, index)).last;
        }
    }
    return batches;
}

std::vector<NodeId> leavingAt(const Plan& plan, int index)
{
    const PlanStep& step = plan.steps[std::size_t(index)];
    return step.batch != 0 ? batchAt(plan, index).nodes : std::vector{step.node.value_or(NodeId{})};
}

bool runsBesideEarlier(const Plan& plan, int index)
{
    return batchNumberAt(plan, index) != 0
           && plan.steps[std::size_t(firstOfBatch(plan, index))].node
                  != plan.steps[std::size_t(index)].node;
}

QString batchNames(const std::vector<NodeId>& nodes,
                   const std::function<Variables(const NodeId&)>& settingsOf)
{
    QStringList names;
    for (const NodeId& node : nodes) {
        const QString name = settingsOf(node)[QStringLiteral("node_name")];
        names.append(name.isEmpty() ? node.value : name);
    }
    return names.join(u' ');
}

} // namespace quorate::procedure
