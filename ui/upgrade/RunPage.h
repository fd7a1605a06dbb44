// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/upgrade/PlanFacts.h"

#include "ui/context/UiContext.h"

#include <QWidget>

class QPushButton;
class QVBoxLayout;

namespace quorate::ui {

class Card;
class FlowLayout;
class GuidedStep;
class KeyValueList;
class NoticeBar;
class StepOutput;
class TableView;
class TextLabel;

/// Shows a run: lanes, ready voters, steps and what each waits for, open obligations, available
/// actions, and finally the report.
class RunPage final : public QWidget {
    Q_OBJECT

public:
    RunPage(const UiContext& context, QWidget* parent);
    void showRun(const std::optional<RunId>& id);
    void showObligations(); ///< scrolls the obligations into view
    [[nodiscard]] const std::optional<RunId>& run() const { return m_run; }
    void refresh();
    void takeFocus();

Q_SIGNALS:
    void closed();
    void planRequested();

private:
    QWidget* makeHead();
    QWidget* makeSide();
    void refreshOffers(const run::RunView& view);
    void refreshAttention(const run::RunView& view);
    void refreshSide(const run::RunView& view);
    void refreshSteps(const run::RunView& view);
    void refreshOutput();
    void offer(const run::CommandOffer& offer);
    void askValue(const run::CommandOffer& offer);
    void send(const RunId& id, run::RunCommand command);
    void confirmRestored();
    void exportReport();
    void onReportSaved(const QStringList& files);

    const UiContext& m_context;
    std::optional<RunId> m_run;
    TextLabel* m_title = nullptr;
    TextLabel* m_meta = nullptr;
    FlowLayout* m_offerRow = nullptr;
    std::vector<run::CommandOffer> m_offers;
    NoticeBar* m_attention = nullptr;
    GuidedStep* m_guided = nullptr;
    LaneChart* m_lanes = nullptr;
    TableView* m_table = nullptr;
    SnapshotTableModel<StepRow>* m_model = nullptr;
    StepOutput* m_output = nullptr;
    Card* m_nowCard = nullptr;
    TextLabel* m_now = nullptr;
    KeyValueList* m_obligations = nullptr;
    KeyValueList* m_values = nullptr;
    QPushButton* m_restored = nullptr;
    TextLabel* m_undo = nullptr;
    QPushButton* m_report = nullptr;
    QPushButton* m_planAgain = nullptr;
    QString m_followed; ///< the step that the table was scrolled to
    bool m_neededAttention = false;
};

} // namespace quorate::ui
