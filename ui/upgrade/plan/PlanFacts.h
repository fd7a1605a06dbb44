// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/check/Checks.h"
#include "core/run/RunView.h"
#include "ui/cluster/StateWords.h"
#include "ui/common/chart/LaneChart.h"
#include "ui/common/table/SnapshotTableModel.h"
#include "ui/common/widget/Lists.h"

namespace quorate::ui {

struct PhaseGroup;

inline constexpr int kHashDigitsShown = 16;

/// Display data for plans, checks and runs, computed without widgets.
struct StepRow {
    QString id;
    int number = 0;
    QString title;
    QString node;
    StateMark state;
    QString waitingFor; ///< or the result, when it is done
    std::optional<TimePoint> since;
    std::optional<TimePoint> limitAt;
    Millis expected{0};
    bool operator==(const StepRow&) const = default;
};
[[nodiscard]] std::vector<StepRow> stepRows(const procedure::Plan& plan);
[[nodiscard]] std::vector<StepRow> stepRows(const run::RunView& view, TimePoint now);
/// What a step waits for or how it ended, with its start time and timeout.
[[nodiscard]] QString detailOf(const run::RunView& view, const run::StepView& step, TimePoint now);
[[nodiscard]] SnapshotTableModel<StepRow>* makePlanTableModel(QObject* parent);
[[nodiscard]] SnapshotTableModel<StepRow>* makeRunTableModel(QObject* parent);

/// The variables, command and check of the action of `step`. If that step has none, the same for
/// every action of the plan.
[[nodiscard]] QString commandsOf(const procedure::Plan& plan, const StepId& step);

struct CheckRow {
    QString id;
    QString title;
    QString node;
    StateMark state;
    QString found;
    QString cure;
    QString overridable; ///< the ID of the check, if it blocks and may be overridden
    bool operator==(const CheckRow&) const = default;
};
[[nodiscard]] std::vector<CheckRow> checkRows(const std::vector<procedure::CheckResult>& results,
                                              const QStringList& overrides = {});
[[nodiscard]] SnapshotTableModel<CheckRow>* makeCheckTableModel(QObject* parent);

/// Whether the step needs the user: the run is paused there, or it is a manual step. Any other
/// waiting step is waiting for the cluster.
[[nodiscard]] bool waitsForPerson(const run::RunView& view, const run::StepView& step);
[[nodiscard]] StateMark markOf(run::StepState state);
[[nodiscard]] StateMark markOf(run::RunPhase phase);
/// The lanes of a run: solid for the past, dashed for the forecast.
[[nodiscard]] LaneChartData lanesOf(const run::RunView& view, const std::vector<PhaseGroup>& groups,
                                    const std::optional<NodeId>& leader, TimePoint now);
/// The lanes of a plan as if it were started at `start`.
[[nodiscard]] LaneChartData lanesOf(const procedure::Plan& plan,
                                    const std::optional<NodeId>& leader, TimePoint start);

} // namespace quorate::ui
