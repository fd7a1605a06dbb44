// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Journal.h"
#include "core/store/Database.h"

namespace quorate::store {

struct RunRow {
    RunId id{};
    ClusterId cluster{};
    QString title{};
    QByteArray planYaml{};
    QString planHash{};
    QString startedBy{};
    TimePoint createdAt{};
    bool ended = false;
    QString outcome{}; ///< run::toString(RunPhase) at the end
    /// When an operator said that what it left open was restored by hand, and who.
    std::optional<TimePoint> restoredAt{};
    QString restoredBy{};
    bool operator==(const RunRow&) const = default;
};

struct RunCommandRow {
    qint64 number = 0; ///< rises, also over the runs; never used twice
    QString command{}; ///< run::toString(RunCommand)
    StepId step{};     ///< at which whoever asked saw the run; empty before its start
    QString actor{};
    /// By the machine's own clock, which all processes share: that of each keeps to the time at
    /// which it began. Negative when it was set back.
    Millis age{0};
    bool operator==(const RunCommandRow&) const = default;
};

/// Runs with their journals, and commands that wait for them. Part of a Store.
class Runs final : public run::Journal {
public:
    explicit Runs(Database& file)
        : m_file(file)
    {}

    /// Precondition "run-active" while another run of the cluster has not ended.
    [[nodiscard]] Result<void> createRun(const RunRow& row);
    [[nodiscard]] Result<void> endRun(const RunId& id, const QString& outcome);
    /// What the run left open was restored by hand. The first to say so stays.
    [[nodiscard]] Result<void> setRestored(const RunId& id, const QString& actor);
    [[nodiscard]] Result<std::vector<RunRow>> runs(); ///< newest first
    [[nodiscard]] Result<RunRow> run(const RunId& id);
    [[nodiscard]] Result<void> append(const RunId& run,
                                      const std::vector<run::JournalRecord>& records) override;
    [[nodiscard]] Result<std::vector<run::JournalRecord>> read(const RunId& run) override;

    /// Wishes for a run that another process drives ("pause", "cancel"); the driving one takes
    /// them, oldest first. `step`: at which whoever asks sees the run. Gives the number of the
    /// wish.
    [[nodiscard]] Result<qint64> addRunCommand(const RunId& run, const QString& command,
                                               const StepId& step, const QString& actor);
    [[nodiscard]] Result<std::vector<RunCommandRow>> takeRunCommands(const RunId& run);
    [[nodiscard]] Result<qint64> lastRunCommand(const RunId& run); ///< its number; 0: none waits
    /// Takes a wish back. False when it no longer waited.
    [[nodiscard]] Result<bool> removeRunCommand(qint64 number);

private:
    Database& m_file;
};

} // namespace quorate::store
