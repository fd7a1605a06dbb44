// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/run/RunService.h"
#include "ui/context/UiContext.h"
#include "ui/upgrade/PhaseBoard.h"

#include <QWidget>

class QBoxLayout;
class QCheckBox;
class QTabBar;

namespace quorate::ui {

class AdaptiveRow;
class StepOutput;
class TableView;
class TextLabel;

/// How far a run has come: its phases or its timeline, the steps of one phase, and their output.
/// It follows the current step until the user selects another, and returns when the run stops.
class RunProgress final : public QWidget {
    Q_OBJECT

public:
    /// `side` is placed beside the phases.
    RunProgress(const UiContext& context, QWidget* side, QWidget* parent);
    void showRun(service::RunViewPtr view);
    void focusSteps();

private:
    QWidget* makeOverview();
    QWidget* makeSteps();
    void choose(const QString& step);
    void refresh();
    void placeOutput();
    void revealChosen();

    const UiContext& m_context;
    service::RunViewPtr m_view;
    std::vector<PhaseGroup> m_groups;
    QString m_chosen; ///< the ID of the selected step
    bool m_isRefreshing = false;
    QTabBar* m_tabs = nullptr;
    PhaseBoard* m_board = nullptr;
    LaneChart* m_lanes = nullptr;
    QCheckBox* m_allSteps = nullptr;
    TableView* m_table = nullptr;
    SnapshotTableModel<StepRow>* m_model = nullptr;
    QBoxLayout* m_column = nullptr;
    AdaptiveRow* m_stepsRow = nullptr;
    StepOutput* m_output = nullptr;
    TextLabel* m_detail = nullptr; ///< in full what the table may cut off
};

} // namespace quorate::ui
