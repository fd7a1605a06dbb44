// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/history/RunSearch.h"

#include "core/domain/KeptNode.h"
#include "core/run/Availability.h"

#include <algorithm>
#include <set>

namespace quorate::service {
namespace {

constexpr std::chrono::hours kHostClockError{1}; ///< the time of keeping a node is by its own clock

/// Empty if it needs nobody.
Text needOfUnfinished(const RunBook::Entry& entry)
{
    if (entry.isDamaged()) {
        return Text::tr("Damaged");
    }
    if (!entry.view || !entry.view->attention || entry.view->isHandedOver) {
        return {};
    }
    return entry.view->phase == run::RunPhase::Paused ? entry.view->result()
                                                      : Text::tr("Needs attention");
}

/// Colleagues and the activity log say "ann@desk", where the runs of "desk" itself say "ann".
run::RunQuery withoutOwnHost(run::RunQuery query, const Context& context)
{
    const QString host = u'@' + context.hostName;
    for (QString* name : {&query.person, &query.text}) {
        if (name->size() > host.size() && name->endsWith(host, Qt::CaseInsensitive)) {
            name->chop(host.size());
        }
    }
    return query;
}

} // namespace

std::vector<ClusterId> RunSearch::clustersCalled(const QString& part) const
{
    std::vector<ClusterId> found;
    for (const RunCluster& each : part.isEmpty() ? std::vector<RunCluster>() : clusters()) {
        if (each.name.contains(part, Qt::CaseInsensitive)) {
            found.push_back(each.id);
        }
    }
    return found;
}

RunCluster RunSearch::clusterOf(const store::IndexedRun& stored) const
{
    const ClusterId& id = stored.row.cluster;
    if (const store::ClusterProfile* profile = m_registry.profile(id)) {
        return {.id = id, .name = profile->file.name, .environment = profile->file.environment};
    }
    const auto& entries = m_book.entries(); // they include each cluster's newest run
    const auto named = std::ranges::find_if(entries, [&id](const RunBook::Entry& entry) {
        return entry.row.cluster == id && !entry.clusterName.isEmpty();
    });
    const store::IndexedRun& last = named != entries.end() ? *named : stored;
    return {.id = id,
            .name = last.clusterName.isEmpty() ? id.value : last.clusterName,
            .environment = last.environment,
            .isRemoved = true};
}

std::vector<RunCluster> RunSearch::clusters() const
{
    std::vector<RunCluster> list;
    for (const RunBook::Entry& entry : m_book.entries()) {
        if (!std::ranges::contains(list, entry.row.cluster, &RunCluster::id)) {
            list.push_back(clusterOf(entry));
        }
    }
    return list;
}

/// The upgrade for whose rollback the cluster keeps a node, if it was run from here.
std::optional<RunId> RunSearch::keepingRun(const ClusterId& cluster) const
{
    const StatusPtr status =
        m_registry.isPolled(cluster) ? m_registry.service(cluster)->status() : nullptr;
    const auto kept = status && status->snapshot ? keptNodeIn(*status->snapshot) : std::nullopt;
    if (!kept) {
        return std::nullopt;
    }
    const auto ids = idsOf({.clusters = std::vector{cluster}});
    for (const RunId& id : ids.value_or(std::vector<RunId>())) {
        const RunViewPtr view = m_book.view(id);
        if (!view || !view->endedAt) {
            continue;
        }
        if (*view->endedAt + kHostClockError < kept->since) {
            break;
        }
        if (view->work.isMajor && view->work.kind == procedure::WorkKind::Upgrade) {
            return view->isRolledBack ? std::nullopt : std::optional(id);
        }
    }
    return std::nullopt;
}

/// Nothing can be done about a removed cluster.
std::map<RunId, Text> RunSearch::whatWaits() const
{
    std::map<RunId, Text> waits;
    const std::vector<RunSummaryPtr> runs = m_book.runs();
    for (const RunSummaryPtr& each : runs) {
        const TextList own = run::isEnded(each->phase) ? openTitles(*each) : TextList();
        if (own.isEmpty() || m_registry.profile(each->cluster.id) == nullptr) {
            continue;
        }
        const TextList open = openObligations(runs, each->cluster.id);
        if (std::ranges::any_of(own, [&open](const Text& task) { return open.contains(task); })) {
            waits[each->id] = Text::tr("Pending cleanup");
        }
    }
    std::set<ClusterId> clusters;
    for (const RunBook::Entry& entry : m_book.entries()) {
        clusters.insert(entry.row.cluster);
        if (const Text need = entry.row.ended ? Text() : needOfUnfinished(entry); !need.isEmpty()) {
            waits[entry.id()] = need;
        }
    }
    for (const ClusterId& cluster : clusters) {
        if (const auto id = keepingRun(cluster)) {
            waits.try_emplace(*id, Text::tr("Finish or roll back"));
        }
    }
    return waits;
}

ListedRun RunSearch::listed(const RunBook::Entry& entry, const Text& waitsFor) const
{
    return {.run = m_book.listedSummary(entry),
            .cluster = clusterOf(entry),
            .ticket = entry.ticket,
            .users = entry.view ? run::briefAvailability(*entry.view, m_context.clock->now())
                                : entry.users,
            .waitsFor = waitsFor};
}

Result<RunList> RunSearch::find(const run::RunQuery& query) const
{
    store::RunIndex index = m_context.store.journal().index();
    const std::vector<ClusterId> called = clustersCalled(query.text);
    const run::RunQuery own = withoutOwnHost(query, m_context);
    const auto rows = index.find(own, called);
    const auto total = index.count(own, called);
    if (!rows || !total) {
        return fail(rows ? total.error() : rows.error());
    }
    const std::map<RunId, Text> waits = whatWaits();
    RunList list{.total = *total};
    for (const store::IndexedRun& stored : *rows) {
        const auto need = waits.find(stored.row.id);
        list.runs.push_back(
            listed(m_book.listedEntry(stored), need != waits.end() ? need->second : Text()));
    }
    return list;
}

Result<std::vector<RunId>> RunSearch::idsOf(const run::RunQuery& query) const
{
    return m_context.store.journal().index().ids(withoutOwnHost(query, m_context),
                                                 clustersCalled(query.text));
}

std::vector<ListedRun> RunSearch::waiting() const
{
    std::vector<ListedRun> list;
    for (const auto& [id, need] : whatWaits()) {
        if (const RunBook::Entry* entry = m_book.knownEntry(id)) {
            list.push_back(listed(*entry, need));
        }
    }
    std::ranges::stable_sort(list, std::greater(),
                             [](const ListedRun& each) { return each.run->startedAt; });
    return list;
}

} // namespace quorate::service
