// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/OpenAlerts.h"

#include "core/quorum/Service.h"
#include "core/service/alert/PoolWatch.h"

#include <QJsonObject>
#include <QMap>

#include <algorithm>

namespace quorate::service {
namespace {

/// A flapping link should cause only one alert.
constexpr Millis kResolvedAfter = Seconds(15);
constexpr std::size_t kOpenAlertsMax = 500;

/// The kinds that have an end, with their stored names.
const QMap<Need::Kind, QString>& lastingKinds()
{
    static const QMap<Need::Kind, QString> kinds{{Need::Kind::Run, u"run"_qs},
                                                 {Need::Kind::Quorum, u"quorum"_qs},
                                                 {Need::Kind::Node, u"node"_qs},
                                                 {Need::Kind::Access, u"access"_qs},
                                                 {Need::Kind::Certificate, u"certificate"_qs},
                                                 {Need::Kind::Pool, u"pool"_qs},
                                                 {Need::Kind::Updates, u"updates"_qs}};
    return kinds;
}

/// Needs that differ only in their threshold are about the same thing.
QString subjectOfNeed(const Need& need)
{
    return need.id.contains(u"/certificate/") ? need.id.section(u'/', 0, -2)
           : need.kind == Need::Kind::Pool    ? nearlyFullId(need.id)
                                              : eventOf(need);
}

} // namespace

OpenAlerts::OpenAlerts(const QJsonArray& saved)
{
    for (const auto& value : saved) {
        const QJsonObject entry = value.toObject();
        const auto since = fromIso(entry[u"since"].toString());
        m_entries.push_back(
            {.need = {.id = entry[u"id"].toString(),
                      .kind = lastingKinds().key(entry[u"kind"].toString(), Need::Kind::Other),
                      .cluster = ClusterId{entry[u"cluster"].toString()},
                      .clusterName = entry[u"clusterName"].toString(),
                      .severity = entry[u"isError"].toBool() ? Severity::Error : Severity::Warning,
                      .title = entry[u"title"].toString(),
                      .text = entry[u"text"].toString(),
                      .since = since ? std::optional(*since) : std::nullopt},
             .isOwed = entry[u"isOwed"].toBool()});
    }
}

QJsonArray OpenAlerts::toJson() const
{
    QJsonArray saved;
    for (const auto& [need, overSince, isOwed] : m_entries) {
        saved.append(QJsonObject{{u"id"_qs, need.id},
                                 {u"kind"_qs, lastingKinds().value(need.kind)},
                                 {u"cluster"_qs, need.cluster.value},
                                 {u"clusterName"_qs, need.clusterName},
                                 {u"isError"_qs, need.severity == Severity::Error},
                                 {u"title"_qs, need.title.english()},
                                 {u"text"_qs, need.text.english()},
                                 {u"since"_qs, need.since ? toIso(*need.since) : QString()},
                                 {u"isOwed"_qs, isOwed}});
    }
    return saved;
}

std::vector<Need> OpenAlerts::needs() const
{
    std::vector<Need> list;
    std::ranges::transform(m_entries, std::back_inserter(list), &Entry::need);
    return list;
}

void OpenAlerts::open(const Need& need)
{
    if (need.cluster.isEmpty() || !lastingKinds().contains(need.kind)) {
        return;
    }
    if (m_entries.size() >= kOpenAlertsMax) {
        m_entries.erase(m_entries.begin());
    }
    m_entries.push_back({need});
}

std::vector<Need> OpenAlerts::takeResolved(const std::vector<Need>& present, const IsOver& isOver,
                                           TimePoint now)
{
    std::vector<Need> resolved;
    std::vector<Entry> left;
    for (Entry& entry : m_entries) {
        const bool hasEnded =
            std::ranges::count(present, subjectOfNeed(entry.need), subjectOfNeed) == 0
            && isOver(entry.need);
        const TimePoint since = entry.overSince.value_or(now);
        entry.overSince = hasEnded ? std::optional(since) : std::nullopt;
        if (hasEnded && now - since >= kResolvedAfter) {
            resolved.push_back(std::move(entry.need));
        } else {
            left.push_back(std::move(entry));
        }
    }
    m_entries = std::move(left);
    return resolved;
}

void OpenAlerts::owe(const Need& need)
{
    if (const auto found = std::ranges::find(m_entries, need, &Entry::need);
        found != m_entries.end()) {
        found->isOwed = true;
    }
}

std::vector<Need> OpenAlerts::takeOwed()
{
    std::vector<Need> owed;
    for (Entry& entry : m_entries) {
        // Its last attempt must not arrive after its resolution.
        if (!entry.overSince && std::exchange(entry.isOwed, false)) {
            owed.push_back(entry.need);
        }
    }
    return owed;
}

bool hasRecovered(const Need& need, const ClusterStatus& status)
{
    const quorum::Assessment& now = status.assessment;
    const quorum::ClusterState state = overallState(now);
    const bool serves =
        state == quorum::ClusterState::Quorate || state == quorum::ClusterState::AtRisk;
    switch (need.kind) {
    case Need::Kind::Quorum:
        if (need.id.endsWith(u"/silent")) {
            break;
        }
        return serves && !hasLostQuorum(now)
               && (need.severity == Severity::Error || now.service.headline.isEmpty());
    case Need::Kind::Node: {
        const quorum::VoterVerdict* node =
            now.verdictOf(NodeId{need.id.mid(need.cluster.value.size()).section(u'/', 2)});
        return serves && (node == nullptr || node->state == quorum::VoterState::Ready);
    }
    case Need::Kind::Access:
        return status.nodesReachable > 0
               && std::ranges::none_of(status.snapshot->nodes, &NodeRecord::cannotBeAsked);
    case Need::Kind::Run:
    case Need::Kind::Obligation:
    case Need::Kind::Certificate:
    case Need::Kind::Updates:
    case Need::Kind::Pool:
    case Need::Kind::Other:
    case Need::Kind::RunStarted:
    case Need::Kind::RunEnded: break;
    }
    return status.nodesReachable > 0;
}

} // namespace quorate::service
