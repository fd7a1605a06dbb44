// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Journal.h"
#include "core/store/Database.h"

namespace quorate::store {

class RunArchive;
class RunIndex;

struct RunRow {
    RunId id{};
    ClusterId cluster{};
    QString title{};
    QByteArray planYaml{}; ///< empty if its compressed form is damaged
    QString planHash{};
    QString startedBy{};
    TimePoint createdAt{};
    bool ended = false;
    QString outcome{}; ///< run::toString(RunPhase) at the end
    /// When an operator confirmed that the run's open obligations were restored by hand, and who.
    std::optional<TimePoint> restoredAt{};
    QString restoredBy{};
    QByteArray summary{};     ///< as given to setSummary; empty: none
    QByteArray planSources{}; ///< procedure::textSources, as JSON; empty in older runs
    bool operator==(const RunRow&) const = default;
};

struct RunCommandRow {
    qint64 number = 0; ///< increases across all runs; never reused
    QString command{}; ///< run::toString(RunCommand)
    StepId step{};     ///< the step that the sender saw; empty before the run starts
    QString actor{};
    /// Measured by the wall clock, which all processes share; each one's Clock is anchored at its
    /// own start. Negative if the wall clock was set back.
    Millis age{0};
    bool operator==(const RunCommandRow&) const = default;
};

/// Runs, their journals and their pending commands. Part of a Store.
class Runs final : public run::Journal {
public:
    explicit Runs(Database& file)
        : m_file(file)
    {}

    /// Precondition "run-active" if the cluster has an unfinished run of the same kind. It may
    /// have one whose outcome is "scheduled", and one other.
    [[nodiscard]] Result<void> createRun(const RunRow& row);
    [[nodiscard]] Result<void> endRun(const RunId& id, const QString& outcome);
    /// Records that the run's open obligations were restored by hand. The first record wins.
    [[nodiscard]] Result<void> setRestored(const RunId& id, const QString& actor);
    [[nodiscard]] Result<void> setSummary(const RunId& id, const QByteArray& summary);
    [[nodiscard]] RunIndex index();     ///< for lists and searches
    [[nodiscard]] RunArchive archive(); ///< compresses ended runs
    [[nodiscard]] Result<RunRow> run(const RunId& id);
    [[nodiscard]] Result<void> append(const RunId& run,
                                      const std::vector<run::JournalRecord>& records) override;
    [[nodiscard]] Result<std::vector<run::JournalRecord>> read(const RunId& run) override;
    /// The number of records that an unfinished run has.
    [[nodiscard]] Result<qint64> journalLength(const RunId& run);
    [[nodiscard]] Result<void> keepSecrets(const RunId& run, const QStringList& all) override;
    [[nodiscard]] Result<QStringList> secrets(const RunId& run) override;

    /// Queues a command ("pause", "cancel") for a run driven by another process, which takes them
    /// oldest first. `step` is the step that the sender sees. Returns the command's number.
    [[nodiscard]] Result<qint64> addRunCommand(const RunId& run, const QString& command,
                                               const StepId& step, const QString& actor);
    [[nodiscard]] Result<std::vector<RunCommandRow>> takeRunCommands(const RunId& run);
    [[nodiscard]] Result<qint64> lastRunCommand(const RunId& run); ///< its number; 0: none pending
    /// Withdraws a command. Returns false if it was no longer pending.
    [[nodiscard]] Result<bool> removeRunCommand(qint64 number);

private:
    Database& m_file;
};

} // namespace quorate::store
