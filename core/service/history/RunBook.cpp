// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/history/RunBook.h"

#include "core/base/Json.h"
#include "core/base/Log.h"
#include "core/procedure/plan/Planner.h"
#include "core/run/Machine.h"
#include "core/run/Replay.h"
#include "core/run/RunSecrets.h"
#include "core/run/SnapshotJson.h"
#include "core/service/ProcessLock.h"
#include "core/service/history/CurrentRuns.h"
#include "core/service/plan/UpgradeServiceImpl.h"
#include "core/service/run/RunEffects.h"

#include <QFile>
#include <QJsonDocument>
#include <QUuid>

#include <algorithm>
#include <limits>
#include <ranges>

namespace quorate::service {

namespace {

template <typename View>
std::shared_ptr<const View> withRestored(const store::RunRow& row,
                                         const std::shared_ptr<const View>& view)
{
    if (!view || !row.restoredAt || openTitles(*view).isEmpty()) {
        return view;
    }
    auto shown = std::make_shared<View>(*view);
    run::closeObligations(*shown, *row.restoredAt);
    shown->sentence = Text::join(
        {shown->sentence,
         Text::tr("%1 confirmed that the cleanup was completed manually").arg(row.restoredBy)},
        ". ");
    return shown;
}

/// The rollbacks among the entries, the oldest first.
std::vector<RunSummaryPtr> rollbacksIn(const std::vector<RunBook::Entry>& entries)
{
    std::vector<RunSummaryPtr> found;
    for (const RunBook::Entry& entry : entries) {
        if (const RunSummaryPtr each = entry.summary(); each && !each->rollsBack.value.isEmpty()) {
            found.insert(found.begin(), each);
        }
    }
    return found;
}

template <typename View>
std::shared_ptr<const View> withRollbacks(const std::vector<RunSummaryPtr>& rollbacks,
                                          std::shared_ptr<const View> view)
{
    for (const RunSummaryPtr& rollback : rollbacks) {
        if (view && rollback->rollsBack == view->id) {
            auto shown = std::make_shared<View>(*view);
            applyRollback(*shown, *rollback);
            view = std::move(shown);
        }
    }
    return view;
}

/// Null if there is none, or if it does not fit its run.
RunSummaryPtr storedSummary(const store::RunRow& row)
{
    auto read = parseJsonObject(row.summary).and_then(run::summaryFromJson);
    const bool fits =
        read && row.ended && read->id == row.id && run::toString(read->phase) == row.outcome;
    return fits ? std::make_shared<const run::RunSummary>(*std::move(read)) : nullptr;
}

RunBook::Entry entryFrom(store::IndexedRun stored)
{
    RunBook::Entry entry{std::move(stored)};
    entry.stored = withRestored(entry.row, storedSummary(entry.row));
    return entry;
}

/// Keeps the run in the lists, so that an older one does not pass for the newest.
RunSummaryPtr damagedSummary(store::Store& store, const store::IndexedRun& stored,
                             const Error& problem)
{
    const store::RunRow& row = stored.row;
    auto summary = std::make_shared<run::RunSummary>();
    const auto profile = store.clusters().profile(row.cluster);
    const QString former = stored.clusterName.isEmpty() ? row.cluster.value : stored.clusterName;
    summary->id = row.id;
    summary->cluster = {.id = row.cluster, .name = profile ? profile->file.name : former};
    summary->title = row.title;
    summary->startedBy = row.startedBy;
    summary->startedAt = row.createdAt;
    summary->phase = run::RunPhase::Failed;
    summary->sentence = problem.message;
    summary->isDamaged = true;
    return summary;
}

/// A run that never wrote its first record counts as failed.
run::RunPhase outcomeOf(run::RunPhase last)
{
    return last == run::RunPhase::Ready ? run::RunPhase::Failed : last;
}

/// A scheduled run is newer than the runs that began while it waited.
std::vector<RunSummaryPtr> summariesInOrder(const std::vector<RunBook::Entry>& entries)
{
    std::vector<RunSummaryPtr> list;
    const std::vector<RunSummaryPtr> rollbacks = rollbacksIn(entries);
    for (const RunBook::Entry& entry : entries) {
        if (entry.summary()) {
            auto overtaken = list.end();
            while (overtaken != list.begin() && entry.row.createdAt < overtaken[-1]->startedAt
                   && overtaken[-1]->startedAt < entry.summary()->startedAt) {
                --overtaken;
            }
            list.insert(overtaken, withRollbacks(rollbacks, entry.summary()));
        }
    }
    return list;
}

} // namespace

RunId newRunId()
{
    constexpr int kDigits = 8; // enough to tell runs apart, short enough to type
    return RunId{QUuid::createUuid().toString(QUuid::Id128).left(kDigits)};
}

Error unknownRun(const RunId& id)
{
    return makeError(ErrorKind::NotFound, QStringLiteral("run-unknown"),
                     Text::tr("Run \"%1\" was not found").arg(id.value),
                     Text::tr("Check the run ID in the list of runs"));
}

Result<procedure::Plan> RunBook::storedPlan(const store::RunRow& row) const
{
    const auto whole = m_context.store.journal().run(row.id);
    if (!whole) {
        return fail(whole.error());
    }
    if (whole->planYaml.isEmpty()) {
        return fail(ErrorKind::Storage, QStringLiteral("journal-damaged"),
                    Text::tr("The stored plan of run %1 is damaged").arg(row.id.value),
                    Text::tr("Restore the store from a backup"));
    }
    return procedure::planFromYaml(whole->planYaml, row.id.value).map([&](procedure::Plan plan) {
        procedure::applyTextSources(plan, QJsonDocument::fromJson(whole->planSources).object());
        return withWork(std::move(plan));
    });
}

procedure::Plan RunBook::withWork(procedure::Plan plan) const
{
    if (plan.work) {
        return plan;
    }
    const auto [known, isNew] = m_workOfProcedures.try_emplace(plan.procedure);
    if (isNew) {
        for (const auto& each : readProcedures(m_context, plan.cluster.system.id).procedures) {
            m_workOfProcedures[each.id] = each.work;
        }
    }
    if (known->second) {
        plan.work = procedure::plannedWork(*known->second, plan);
        plan.work->nodes = plan.order; // which of them were asked for was not stored
    }
    return plan;
}

RunViewPtr shownView(const store::RunRow& row, const RunViewPtr& view)
{
    return withRestored(row, view);
}

void RunBook::reload()
{
    const bool hasChanged = takeChanges();
    std::ranges::for_each(m_entries, std::bind_front(&RunBook::update, this));
    if (!hasChanged) {
        return;
    }
    if (takeChanges()) { // what `update` has written
        std::ranges::for_each(m_entries, std::bind_front(&RunBook::update, this));
    }
    retireSettled();
}

/// Reads the rows if any has changed, and keeps what is known of their journals.
bool RunBook::takeChanges()
{
    store::RunIndex index = m_context.store.journal().index();
    const auto revision = index.revision();
    if (revision && *revision == m_revision) {
        return false;
    }
    auto rows = revision.and_then([&](qint64) {
        return index.current(m_revision.value_or(std::numeric_limits<qint64>::max()));
    });
    if (!rows) {
        log::warning(rows.error());
        return false;
    }
    m_revision = *revision;
    m_rollbacks.reset();
    for (Entry& entry : std::exchange(m_entries, {})) {
        m_opened.insert_or_assign(RunId(entry.id()), std::move(entry));
    }
    for (store::IndexedRun& stored : *rows) {
        const auto known = m_opened.extract(stored.row.id);
        // The view of a run that another process has ended is outdated.
        const bool isKept =
            known && (known.mapped().row.ended || !stored.row.ended || isOurs(stored.row.id));
        Entry entry = isKept ? std::move(known.mapped()) : entryFrom(stored);
        static_cast<store::IndexedRun&>(entry) = std::move(stored);
        entry.view = withRestored(entry.row, entry.view);
        entry.stored = withRestored(entry.row, entry.stored);
        if (entry.isCurrent) {
            m_entries.push_back(std::move(entry));
        } else if (isKept) {
            m_opened.emplace(RunId(entry.id()), std::move(entry));
        }
    }
    for (auto& [id, entry] : m_opened) {
        entry.isCurrent = false;
    }
    return true;
}

void RunBook::update(Entry& entry)
{
    if (entry.stored || entry.isRead || (entry.view && isOurs(entry.id()))) {
        return;
    }
    const std::optional<Error> before = entry.problem;
    // Check the lock first: a driver writes its last record before it unlocks.
    entry.drivenElsewhere = !entry.row.ended && isDrivenElsewhere(entry.id());
    readJournal(entry);
    if (entry.problem && !entry.row.ended && entry.problem != before) {
        log::warning(*entry.problem);
    }
    endIfAbandoned(entry);
}

/// Makes the next start, and each look at the current runs, independent of how many are stored.
void RunBook::retireSettled()
{
    std::map<ClusterId, std::vector<Entry>> ended;
    for (const Entry& entry : m_entries) {
        if (entry.row.ended && entry.summary() && !isOurs(entry.id())) {
            ended[entry.row.cluster].push_back(entry);
        }
    }
    store::RunIndex index = m_context.store.journal().index();
    std::set<RunId> retired;
    for (const auto& [cluster, entries] : ended) {
        const std::set<RunId> current = currentRuns(summariesInOrder(entries));
        std::vector<RunId> settled;
        for (const Entry& entry : entries | std::views::drop(1)) { // the first is for wasGivenUp
            if (!current.contains(entry.id())) {
                settled.push_back(entry.id());
            }
        }
        if (!settled.empty()
            && index.retire(cluster, settled, m_revision.value_or(0)).value_or(false)) {
            retired.insert(settled.begin(), settled.end());
        }
    }
    for (Entry& entry : m_entries) {
        entry.isCurrent = !retired.contains(entry.id());
        if (!entry.isCurrent && (entry.view || entry.problem)) {
            m_opened.insert_or_assign(entry.id(), entry);
        }
    }
    std::erase_if(m_entries, [](const Entry& entry) { return !entry.isCurrent; });
    m_entries.shrink_to_fit();
}

void RunBook::readJournal(Entry& entry) const
{
    const Result<RunViewPtr> read = viewFromJournal(entry);
    entry.view = withRestored(entry.row, read.value_or(nullptr));
    entry.problem = read ? std::nullopt : std::optional(read.error());
    entry.stored =
        !read && entry.row.ended ? damagedSummary(m_context.store, entry, read.error()) : nullptr;
    entry.isRead = entry.row.ended;
    if (entry.isRead) {
        entry.replayed.reset();
    }
    const QByteArray summary =
        read && run::isEnded((*read)->phase)
            ? QJsonDocument(run::summaryToJson(**read)).toJson(QJsonDocument::Compact)
            : QByteArray();
    if (summary != entry.row.summary) { // if this fails, the next start is only slower
        static_cast<void>(m_context.store.journal().setSummary(entry.id(), summary));
        entry.row.summary = summary;
    }
}

/// A process that exited before a run's first record, or right after its last, leaves nothing to
/// resume. The run would block its cluster forever.
void RunBook::endIfAbandoned(Entry& entry)
{
    if (!entry.view || entry.row.ended || entry.drivenElsewhere || isOurs(entry.id())) {
        return;
    }
    const run::RunPhase phase = outcomeOf(entry.view->phase);
    if (run::isEnded(phase)) {
        entry.row.outcome = run::toString(phase);
        entry.row.ended =
            m_context.store.journal().endRun(entry.id(), entry.row.outcome).has_value();
    }
}

/// A waiting run is looked at every few seconds, and its journal rarely grows.
Result<void> RunBook::replay(Entry& entry) const
{
    if (entry.replayed && !entry.row.ended
        && m_context.store.journal().journalLength(entry.id()).value_or(-1)
               == entry.replayed->length) {
        return {};
    }
    const auto known = std::exchange(entry.replayed, nullptr);
    auto plan = known ? Result<procedure::Plan>(known->plan) : storedPlan(entry.row);
    const auto records = m_journal.read(entry.id());
    if (!plan || !records) {
        return fail(plan ? records.error() : plan.error());
    }
    return m_replays.replay(*plan, entry.id(), *records).map([&](run::RunState state) {
        entry.replayed = std::make_shared<const Replayed>(
            Replayed{*std::move(plan), std::move(state), std::ssize(*records)});
    });
}

Result<RunViewPtr> RunBook::viewFromJournal(Entry& entry) const
{
    const store::RunRow& row = entry.row;
    if (auto read = replay(entry); !read) {
        return fail(std::move(read).error().withContext(Text::tr("run %1").arg(row.id.value)));
    }
    const procedure::Plan& plan = entry.replayed->plan;
    run::RunState state = entry.replayed->state;
    if (row.ended && run::toString(outcomeOf(state.phase)) != row.outcome) {
        return fail(
            ErrorKind::Storage, QStringLiteral("journal-broken"),
            Text::tr("The journal of run %1 does not record how the run ended").arg(row.id.value),
            Text::tr("Restore the store from a backup"));
    }
    const TimePoint now = m_context.clock->now();
    if (!run::isEnded(state.phase) && !entry.drivenElsewhere) {
        state = run::step(plan, std::move(state),
                          {.at = now, .body = run::event::Interrupted{}, .memory = {}})
                    .state;
    }
    auto view = std::make_shared<run::RunView>(run::viewOf(plan, state, now));
    view->planHash = row.planHash;
    run::RunSecrets secrets(m_journal, plan, state);
    return secrets.load().map([&] {
        secrets.revealIn(*view);
        return RunViewPtr(view);
    });
}

QString RunBook::lockPath(const RunId& id) const
{
    return m_context.home + QStringLiteral("/run-%1.lock").arg(id.value);
}

bool RunBook::isDrivenElsewhere(const RunId& id) const
{
    // Trying a vacant lock takes it for a moment, and other processes would take us for the driver.
    if (isOurs(id) || !QFile::exists(lockPath(id))) {
        return false;
    }
    const auto lock = lockOf(id);
    // Failing to write the lock file (a full disk, say) does not mean that it is held.
    return !lock->tryLock(0) && lock->error() == QLockFile::LockFailedError;
}

/// If another machine still drives the run, it holds the cluster's lease.
std::unique_ptr<QLockFile> RunBook::lockOf(const RunId& id) const
{
    return processLock(lockPath(id));
}

RunBook::Entry* RunBook::knownEntry(const RunId& id) const
{
    if (const auto found = std::ranges::find(m_entries, id, &Entry::id); found != m_entries.end()) {
        return &*found;
    }
    const auto opened = m_opened.find(id);
    return opened != m_opened.end() ? &opened->second : nullptr;
}

RunBook::Entry* RunBook::entryOf(const RunId& id) const
{
    Entry* entry = knownEntry(id);
    if (entry == nullptr) {
        auto stored = m_context.store.journal().index().run(id).value_or(std::nullopt);
        if (!stored || !stored->row.ended) { // the next reload finds a new run
            return nullptr;
        }
        entry = &m_opened.emplace(id, Entry{*std::move(stored)}).first->second;
    }
    if (entry->row.ended && !entry->view && !entry->problem) {
        readJournal(*entry);
    }
    return entry;
}

RunBook::Entry RunBook::listedEntry(const store::IndexedRun& stored) const
{
    const Entry* known = knownEntry(stored.row.id);
    Entry entry = known != nullptr ? *known : entryFrom(stored);
    entry.ticket = stored.ticket;
    entry.users = stored.users;
    if (entry.summary() || entry.problem) {
        return entry;
    }
    if (const Entry* opened = entry.row.ended ? entryOf(entry.id()) : nullptr) {
        return *opened;
    }
    entry.drivenElsewhere = isDrivenElsewhere(entry.id());
    readJournal(entry);
    return entry;
}

RunSummaryPtr RunBook::listedSummary(const Entry& entry) const
{
    return entry.summary() ? withRollbacks(rollbacksOf(entry), entry.summary())
                           : damagedSummary(m_context.store, entry,
                                            entry.problem.value_or(unknownRun(entry.id())));
}

/// Oldest first. Those of a current run are current too.
std::vector<RunSummaryPtr> RunBook::rollbacksOf(const Entry& entry) const
{
    if (!m_rollbacks && !entry.isCurrent) {
        const auto rows = m_context.store.journal().index().rollbacks();
        m_rollbacks.emplace();
        for (const store::IndexedRun& each : rows.value_or(std::vector<store::IndexedRun>())) {
            m_rollbacks->insert(m_rollbacks->begin(), entryFrom(each));
        }
    }
    std::vector<RunSummaryPtr> found;
    const auto add = [&](const RunSummaryPtr& each) {
        if (each && each->rollsBack == entry.id()
            && !std::ranges::contains(found, each->id, &run::RunSummary::id)) {
            found.push_back(each);
        }
    };
    if (!entry.isCurrent) {
        std::ranges::for_each(*m_rollbacks, add, &Entry::summary);
    }
    std::ranges::for_each(m_entries | std::views::reverse, add, &Entry::summary);
    return found;
}

std::vector<RunSummaryPtr> RunBook::runs() const { return summariesInOrder(m_entries); }

RunViewPtr RunBook::view(const RunId& id) const
{
    const Entry* found = entryOf(id);
    return found == nullptr ? RunViewPtr() : withRollbacks(rollbacksOf(*found), found->view);
}

std::optional<procedure::Plan> RunBook::planOf(const RunId& id) const
{
    const Entry* found = entryOf(id);
    auto plan = found != nullptr ? storedPlan(found->row) : fail(unknownRun(id));
    return plan ? std::optional(*std::move(plan)) : std::nullopt;
}

std::optional<RunId> RunBook::activeRun(const ClusterId& cluster) const
{
    const auto found = std::ranges::find_if(m_entries, [&cluster](const Entry& entry) {
        return entry.row.cluster == cluster && !entry.row.ended && entry.view
               && !entry.view->scheduledFor;
    });
    return found == m_entries.end() ? std::nullopt : std::optional(found->row.id);
}

/// Another process may have begun the run since it was last read.
bool RunBook::isScheduled(const store::IndexedRun& stored) const
{
    const Entry* known = knownEntry(stored.row.id);
    RunViewPtr seen = known != nullptr ? known->view : nullptr;
    if (known == nullptr || (seen && seen->scheduledFor && !isOurs(stored.row.id))) {
        Entry fresh = known != nullptr ? *known : Entry{stored};
        fresh.drivenElsewhere = true;
        seen = viewFromJournal(fresh).value_or(nullptr);
    }
    return seen && seen->scheduledFor;
}

std::optional<RunId> RunBook::activeInStore(const ClusterId& cluster) const
{
    const auto rows = m_context.store.journal().index().unfinished(cluster);
    for (const store::IndexedRun& each : rows.value_or(std::vector<store::IndexedRun>())) {
        if (!isScheduled(each)) {
            return each.row.id;
        }
    }
    return std::nullopt;
}

/// An unreadable run cannot be resumed, only abandoned. Otherwise it would block new runs forever.
Result<void> RunBook::commandUnreadable(Entry& entry, run::RunCommand command)
{
    if (command != run::RunCommand::Cancel) {
        return fail(*entry.problem);
    }
    const QString outcome = run::toString(run::RunPhase::Failed);
    Result<void> done = m_context.store.journal().endRun(entry.row.id, outcome);
    if (done) {
        entry.row.ended = true;
        entry.row.outcome = outcome;
        entry.stored = damagedSummary(m_context.store, entry, *entry.problem);
        done = m_context.store.log().addActivity(
            m_context.actor(), entry.row.cluster, QStringLiteral("run"),
            Text::tr("Run %1 was abandoned: %2").arg(entry.row.id.value, entry.problem->message));
        Q_EMIT m_service.runsChanged();
    }
    return done;
}

/// Updates only the "restored" fields of the row: `ended` must stay consistent with the view.
Result<void> RunBook::readRestored(Entry& entry)
{
    auto row = m_context.store.journal().run(entry.row.id);
    if (!row) {
        return fail(std::move(row).error());
    }
    entry.row.restoredAt = row->restoredAt;
    entry.row.restoredBy = row->restoredBy;
    const RunViewPtr before = entry.view;
    entry.view = shownView(entry.row, before);
    if (entry.view != before) {
        Q_EMIT m_service.runChanged(row->id);
    }
    return {};
}

Result<void> RunBook::confirmRestored(const RunId& id)
{
    Entry* entry = entryOf(id);
    if (!entry || !entry->view) {
        return fail(entry && entry->problem ? *entry->problem : unknownRun(id));
    }
    if (!entry->row.ended && !run::isEnded(entry->view->phase)) {
        return fail(ErrorKind::Precondition, QStringLiteral("not-ended"),
                    Text::tr("Run %1 is still active").arg(id.value),
                    Text::tr("Resume or cancel the run. It performs its own cleanup"));
    }
    const ClusterId cluster = entry->row.cluster;    // a copy: slots may trigger a reload
    if (auto known = readRestored(*entry); !known) { // another process may have confirmed it
        return known;
    }
    entry = entryOf(id);
    const TextList titles = entry && entry->view ? openTitles(*entry->view) : TextList();
    if (titles.isEmpty()) {
        return fail(ErrorKind::Precondition, QStringLiteral("nothing-open"),
                    Text::tr("Run %1 has no pending cleanup tasks").arg(id.value));
    }
    const QString actor = m_context.actor();
    if (auto kept = m_context.store.journal().setRestored(id, actor); !kept) {
        return kept;
    }
    const auto noted = m_context.store.log().addActivity(
        actor, cluster, QStringLiteral("run"),
        Text::tr("%1 confirmed that the cleanup of run %2 was completed manually: %3")
            .arg(actor, id.value, Text::join(titles, "; ")));
    const auto known = readRestored(*entry);
    return noted ? known : noted;
}

void RunBook::lookElsewhere()
{
    const std::vector<Entry> before = m_entries;
    const std::optional<qint64> revision = m_revision;
    reload();
    bool sameRuns = revision == m_revision;
    std::vector<RunId> changed; // slots may reload the entries
    for (const Entry& old : before) {
        const Entry* now = knownEntry(old.id());
        sameRuns = sameRuns && now != nullptr && now->isDamaged() == old.isDamaged();
        if (now == nullptr ? !old.row.ended
                           : old.summary() != now->summary()
                                 && !(old.view && now->view && *old.view == *now->view)) {
            changed.push_back(old.id());
        }
    }
    for (const RunId& id : changed) {
        Q_EMIT m_service.runChanged(id);
    }
    if (!sameRuns) {
        Q_EMIT m_service.runsChanged();
    }
}

std::optional<Error> RunBook::problemOf(const RunId& id) const
{
    const Entry* found = entryOf(id);
    return found == nullptr ? std::optional(unknownRun(id)) : found->problem;
}

std::vector<RunId> RunBook::damagedRuns(const ClusterId& cluster) const
{
    std::vector<RunId> list;
    for (const Entry& entry : m_entries) {
        if (entry.row.cluster == cluster && entry.isDamaged()) {
            list.push_back(entry.row.id);
        }
    }
    return list;
}

bool RunBook::wasGivenUp(const ClusterId& cluster) const
{
    const auto newest =
        std::ranges::find(m_entries, cluster, [](const Entry& entry) { return entry.row.cluster; });
    return newest != m_entries.end() && newest->row.ended && newest->problem;
}

/// Like the evidence, a report shows only what the journal proves.
Result<ReportInput> RunBook::reportOfOne(const RunId& id) const
{
    const Entry* entry = entryOf(id);
    if (!entry || !entry->view) {
        return fail(problemOf(id).value_or(unknownRun(id)));
    }
    auto plan = storedPlan(entry->row);
    auto records = m_journal.read(id);
    if (!plan || !records) {
        return fail(plan ? records.error() : plan.error());
    }
    Entry unconfirmed = *entry;
    const RunViewPtr proved =
        entry->row.restoredAt ? viewFromJournal(unconfirmed).value_or(entry->view) : entry->view;
    return ReportInput{.row = entry->row,
                       .plan = *std::move(plan),
                       .view = *withRollbacks(rollbacksOf(*entry), proved),
                       .journal = *std::move(records)};
}

Result<ReportInput> RunBook::reportOf(const RunId& id) const
{
    auto input = reportOfOne(id);
    if (!input) {
        return input;
    }
    std::vector<RunId> story{input->view.rollsBack.value.isEmpty() ? id : input->view.rollsBack};
    // The run that was rolled back may be a colleague's, of which nothing is stored here.
    const Entry first{{.row = {.id = story.front()}, .isCurrent = false}};
    for (const RunSummaryPtr& rollback : rollbacksOf(first)) {
        story.push_back(rollback->id);
    }
    std::erase(story, id);
    for (const RunId& other : story) {
        if (auto linked =
                reportOfOne(other)) { // a damaged run must not withhold the other's report
            input->linked.push_back(*std::move(linked));
        }
    }
    return input;
}

} // namespace quorate::service
