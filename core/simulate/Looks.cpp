// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/simulate/Looks.h"

#include "core/simulate/ModelAnswers.h"

#include <algorithm>
#include <utility>

namespace quorate::simulate {

Looks::Looks(const procedure::Plan& plan, const ModelCluster& cluster)
    : m_plan(plan)
    , m_cluster(cluster)
{
    forget();
}

void Looks::forget()
{
    m_known = std::make_shared<ClusterSnapshot>();
    m_known->identity = m_plan.cluster;
    for (const ModelNode& node : m_cluster.nodes()) {
        m_known->nodes.push_back({.id = node.id, .name = node.id.value, .address = node.id.value});
    }
}

bool Looks::isKnownSince(TimePoint since) const
{
    return std::ranges::all_of(m_known->nodes, [since](const NodeRecord& node) {
        return node.attemptedAt && *node.attemptedAt >= since;
    });
}

run::event::Observed Looks::take(const std::vector<std::size_t>& nodes, TimePoint askedAt,
                                 TimePoint now)
{
    if (m_known.use_count() > 1) { // copy on write
        m_known = std::make_shared<ClusterSnapshot>(*m_known);
    }
    m_known->takenAt = now;
    ModelAnswers(m_cluster).view(now, m_view);
    for (const std::size_t index : nodes) {
        NodeRecord& record = m_known->nodes[index];
        const ModelNode& node = m_cluster.nodes()[index];
        if (record.attemptedAt > askedAt) {
            continue; // a later request has been answered already
        }
        record.attemptedAt = askedAt;
        if (node.answers() && now - askedAt < kSilence) {
            if (!record.last) {
                record.last.emplace();
            }
            ModelAnswers(m_cluster).observe(node, now, m_view, *record.last);
            record.error.reset();
            record.failingSince.reset();
        } else if (!record.error) {
            record.error = silent({record.id});
            record.failingSince = askedAt;
        }
    }
    return {m_known};
}

} // namespace quorate::simulate
