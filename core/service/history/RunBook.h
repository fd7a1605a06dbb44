// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Replay.h"
#include "core/service/Context.h"
#include "core/service/Pool.h"
#include "core/service/history/ReportMaker.h"
#include "core/service/run/RunService.h"

#include <QLockFile>

namespace quorate::service {

[[nodiscard]] RunId newRunId();
[[nodiscard]] Error unknownRun(const RunId& id);
/// The view with obligations that were restored by hand shown as closed. The journal does not
/// record those.
[[nodiscard]] RunViewPtr shownView(const store::RunRow& row, const RunViewPtr& view);

/// The stored runs as recorded in their journals, and which process drives each.
class RunBook {
public:
    struct Entry {
        store::RunRow row;
        RunViewPtr view;                ///< null while its journal is unread or unreadable
        std::optional<Error> problem{}; ///< why there is no view
        bool drivenElsewhere = false; ///< as last checked; a newer version may read what we cannot
        RunSummaryPtr stored{};       ///< of an ended run that has no view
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
    [[nodiscard]] std::vector<Entry>& entries() { return m_entries; } ///< newest first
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
    [[nodiscard]] Async<QStringList> exportReport(RunId id, QString folder, Pool& pool);
    [[nodiscard]] QString reportHtml(const RunId& id) const;
    /// The run's plan, with the sources of its texts.
    [[nodiscard]] Result<procedure::Plan> storedPlan(const store::RunRow& row) const;
    /// Gives the plan of an earlier release the work of its procedure.
    [[nodiscard]] procedure::Plan withWork(procedure::Plan plan) const;

private:
    void readJournal(Entry& entry) const;
    [[nodiscard]] bool isScheduled(const store::RunRow& row) const;
    void endIfAbandoned(Entry& entry);
    [[nodiscard]] Result<RunViewPtr> viewFromJournal(const store::RunRow& row,
                                                     bool drivenElsewhere) const;
    [[nodiscard]] Result<void> readRestored(Entry& entry);
    [[nodiscard]] Result<ReportInput> reportOfOne(const RunId& id) const;
    [[nodiscard]] Result<ReportInput> reportOf(const RunId& id) const;

    Context& m_context;
    run::Journal& m_journal;
    RunService& m_service;
    std::function<bool(const RunId&)> m_isOurs;
    mutable std::vector<Entry> m_entries;
    mutable run::ReplayCache m_replays;
    mutable std::map<ProcedureId, std::optional<procedure::Work>> m_workOfProcedures;
};

} // namespace quorate::service
