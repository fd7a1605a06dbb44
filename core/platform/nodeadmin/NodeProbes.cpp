// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/nodeadmin/NodeProbes.h"

#include "core/platform/nodeadmin/Nodes.h"

namespace quorate::platform::nodeadmin {
namespace {

constexpr Millis kAttemptGapMax = Seconds(3); ///< nothing is known about a longer pause

} // namespace

NodeProbes::NodeProbes(Platform& platform, std::shared_ptr<Nodes> nodes)
    : m_platform(platform)
    , m_nodes(std::move(nodes))
{}

std::vector<ClientAttempt> NodeProbes::note(bool isServed, TimePoint askedAt)
{
    const TimePoint before = std::exchange(m_answeredAt, m_nodes->clock().now());
    return {{askedAt - before > kAttemptGapMax ? askedAt : before, m_answeredAt, isServed}};
}

Async<std::vector<ClientAttempt>> NodeProbes::collect(const NodeId& /*source*/, bool /*isLast*/)
{
    const Resolver<std::vector<ClientAttempt>> out;
    const auto open = std::make_shared<qsizetype>(std::ssize(m_nodes->all()));
    for (const NodeClientPtr& node : m_nodes->all()) {
        deliver(
            m_platform.observe(node->id(), {}), this,
            [this, out, open, askedAt = m_nodes->clock().now()](const Result<Observation>& seen) {
                const bool isServed =
                    seen && seen->self.state == NodeState::Ready && seen->cluster.leader;
                if (*open == 0) {
                    return;
                }
                *open = isServed ? 0 : *open - 1;
                if (*open == 0) {
                    out.resolve(note(isServed, askedAt));
                }
            });
    }
    return out.future();
}

} // namespace quorate::platform::nodeadmin
