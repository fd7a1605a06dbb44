// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Replay.h"
#include "core/service/Context.h"
#include "core/service/Pool.h"
#include "core/service/history/ReportMaker.h"
#include "core/service/run/RunService.h"
#include "core/store/RunIndex.h"

#include <QLockFile>

namespace quorate::service {

[[nodiscard]] RunId newRunId();
[[nodiscard]] Error unknownRun(const RunId& id);
/// The view with obligations that were restored by hand shown as closed. The journal does not
/// record those.
[[nodiscard]] RunViewPtr shownView(const store::RunRow& row, const RunViewPtr& view);

/// The stored runs as recorded in their journals, and which process drives each. It holds the
/// current runs (CurrentRuns.h), and any other once it is asked for.
class RunBook {
public:
    struct Replayed {
        procedure::Plan plan;
        run::RunState state;
        qint64 length = 0; ///< of the journal
    };
    struct Entry : store::IndexedRun {
        RunViewPtr view{};              ///< null while its journal is unread or unreadable
        std::optional<Error> problem{}; ///< why there is no view
        bool drivenElsewhere = false; ///< as last checked; a newer version may read what we cannot
        RunSummaryPtr stored{};       ///< of an ended run that has no view
        bool isRead = false;          ///< its journal was read after it had ended
        std::shared_ptr<const Replayed> replayed{}; ///< of an unfinished run, as last read
        [[nodiscard]] RunSummaryPtr summary() const { return view ? view : stored; }
        [[nodiscard]] const RunId& id() const { return row.id; }
        [[nodiscard]] bool isDamaged() const
        {
            return !row.ended && !view && problem && !drivenElsewhere;
        }
    };

    /// Reports changes through the signals of `service`. `isOurs`: this process drives the run.
    RunBook(Context& context, run::Journal& journal, RunService& service,
            std::function<bool(const RunId&)> isOurs)
        : m_context(context)
        , m_journal(journal)
        , m_service(service)
        , m_isOurs(std::move(isOurs))
    {}

    void reload();
    void lookElsewhere(); ///< reloads, and signals changes made by other processes
    [[nodiscard]] std::vector<Entry>& entries() { return m_entries; } ///< current, newest first
    [[nodiscard]] const std::vector<Entry>& entries() const { return m_entries; }
    /// Reads nothing. Null unless the run is current or has been opened.
    [[nodiscard]] Entry* knownEntry(const RunId& id) const;
    /// Reads its journal only if nothing else says how the run stands.
    [[nodiscard]] Entry listedEntry(const store::IndexedRun& stored) const;
    /// Never null, and with what its rollbacks mean for it.
    [[nodiscard]] RunSummaryPtr listedSummary(const Entry& entry) const;
    /// Reads its journal if that was put off. Null: unknown. Valid until the next reload.
    [[nodiscard]] Entry* entryOf(const RunId& id) const;
    /// Reads the store, not the cache: another process may have just started a run.
    [[nodiscard]] std::optional<RunId> activeInStore(const ClusterId& cluster) const;
    [[nodiscard]] run::ReplayCache& replays() { return m_replays; }
    [[nodiscard]] RunService& service() const { return m_service; }
    [[nodiscard]] bool isOurs(const RunId& id) const { return m_isOurs(id); }
    [[nodiscard]] bool isDrivenElsewhere(const RunId& id) const;
    [[nodiscard]] std::unique_ptr<QLockFile> lockOf(const RunId& id) const; ///< not locked yet
    [[nodiscard]] QString lockPath(const RunId& id) const;
    [[nodiscard]] Result<void> commandUnreadable(Entry& entry, run::RunCommand command);

    // As in RunService.
    [[nodiscard]] std::vector<RunSummaryPtr> runs() const;
    [[nodiscard]] RunViewPtr view(const RunId& id) const;
    [[nodiscard]] std::optional<procedure::Plan> planOf(const RunId& id) const;
    [[nodiscard]] std::optional<RunId> activeRun(const ClusterId& cluster) const;
    [[nodiscard]] std::optional<Error> problemOf(const RunId& id) const;
    [[nodiscard]] std::vector<RunId> damagedRuns(const ClusterId& cluster) const;
    [[nodiscard]] bool wasGivenUp(const ClusterId& cluster) const;
    [[nodiscard]] Result<void> confirmRestored(const RunId& id);
    /// With its rollbacks, or the run that it rolls back. Lacks the activity and the signer.
    [[nodiscard]] Result<ReportInput> reportOf(const RunId& id) const;
    /// The run's plan, with the sources of its texts.
    [[nodiscard]] Result<procedure::Plan> storedPlan(const store::RunRow& row) const;
    /// Gives the plan of an earlier release the work of its procedure.
    [[nodiscard]] procedure::Plan withWork(procedure::Plan plan) const;

private:
    [[nodiscard]] bool takeChanges();
    void update(Entry& entry);
    void retireSettled();
    void readJournal(Entry& entry) const;
    [[nodiscard]] bool isScheduled(const store::IndexedRun& stored) const;
    void endIfAbandoned(Entry& entry);
    [[nodiscard]] Result<void> replay(Entry& entry) const;
    [[nodiscard]] Result<RunViewPtr> viewFromJournal(Entry& entry) const;
    [[nodiscard]] std::vector<RunSummaryPtr> rollbacksOf(const Entry& entry) const;
    [[nodiscard]] Result<void> readRestored(Entry& entry);
    [[nodiscard]] Result<ReportInput> reportOfOne(const RunId& id) const;

    Context& m_context;
    run::Journal& m_journal;
    RunService& m_service;
    std::function<bool(const RunId&)> m_isOurs;
    mutable std::vector<Entry> m_entries;
    mutable std::map<RunId, Entry> m_opened; ///< ended runs that are not current
    /// Oldest first. Read when a run that is not current needs them.
    mutable std::optional<std::vector<Entry>> m_rollbacks;
    std::optional<qint64> m_revision; ///< of the store's index, as last read
    mutable run::ReplayCache m_replays;
    mutable std::map<ProcedureId, std::optional<procedure::Work>> m_workOfProcedures;
};

} // namespace quorate::service
