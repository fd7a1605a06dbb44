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
    Sheet blank{std::make_shared<ClusterSnapshot>(), {}};
    blank.snapshot->identity = m_plan.cluster;
    for (const ModelNode& node : m_cluster.nodes()) {
        blank.snapshot->nodes.push_back(
            NodeRecord{.id = node.id, .name = node.id.value, .address = node.id.value});
    }
    blank.serials.resize(blank.snapshot->nodes.size());
    m_known = std::move(blank);
    m_allAnswered = false;
}

bool Looks::isKnownSince(TimePoint since) const
{
    return std::ranges::all_of(m_known.snapshot->nodes, [since](const NodeRecord& node) {
        return node.attemptedAt && *node.attemptedAt >= since;
    });
}

run::event::Observed Looks::take(const std::vector<std::size_t>& nodes, TimePoint askedAt,
                                 TimePoint now)
{
    if (m_spare.snapshot.use_count() != 1) { // somebody holds it, or there is none yet
        m_spare = {std::make_shared<ClusterSnapshot>(*m_known.snapshot), m_known.serials};
    }
    const Sheet& before = m_known;
    Sheet& sheet = m_spare;
    const bool isSame =
        std::exchange(m_allAnswered, true) && m_cluster.sameSince(now) < before.snapshot->takenAt;
    sheet.snapshot->takenAt = now;
    ModelAnswers(m_cluster).view(now, m_view);
    for (std::size_t index = 0; index < sheet.serials.size(); ++index) {
        const NodeRecord& known = before.snapshot->nodes[index];
        NodeRecord& record = sheet.snapshot->nodes[index];
        const ModelNode& node = m_cluster.nodes()[index];
        const bool isAsked = std::ranges::find(nodes, index) != nodes.end()
                             && (!known.attemptedAt || *known.attemptedAt <= askedAt);
        const bool answers = isAsked && node.answers() && now - askedAt < kSilence;
        m_allAnswered = m_allAnswered && answers;
        if (!answers && sheet.serials[index] != before.serials[index]) {
            record = known;
            sheet.serials[index] = before.serials[index];
        }
        if (!isAsked) {
            continue;
        }
        sheet.serials[index] = ++m_serial;
        record.attemptedAt = askedAt;
        if (answers) {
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
    std::swap(m_known, m_spare);
    return {m_known.snapshot, isSame && m_allAnswered};
}

} // namespace quorate::simulate
