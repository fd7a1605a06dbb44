// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/upgrade/PlanFacts.h"

#include "ui/context/UiContext.h"

#include <QWidget>

class QPushButton;
class QVBoxLayout;

namespace quorate::ui {

class AvailabilityStrip;
class Card;
class FlowLayout;
class GuidedStep;
class KeyValueList;
class NoticeBar;
class RunProgress;
class TextLabel;

/// Shows a run: its result or why it has stopped, the available actions, its progress, and what it
/// has left open.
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
    void rollbackRequested();

private:
    QWidget* makeHead();
    QWidget* makeSide();
    void refreshOffers(const run::RunView& view);
    void refreshAttention(const run::RunView& view);
    void refreshSide(const run::RunView& view);
    void refreshCleanup(const run::RunView& view);
    void refreshChecks(const run::RunView& view);
    [[nodiscard]] bool canRollBack(const run::RunView& view);
    void planAgain();
    void continueToPlan(const run::RunView& view);
    void offer(const run::CommandOffer& offer);
    void sendValue();
    void send(const RunId& id, run::RunCommand command, const QString& check = {});
    void confirmRestored();

    const UiContext& m_context;
    std::optional<RunId> m_run;
    TextLabel* m_title = nullptr;
    TextLabel* m_meta = nullptr;
    FlowLayout* m_offerRow = nullptr;
    std::vector<run::CommandOffer> m_offers;
    NoticeBar* m_attention = nullptr;
    GuidedStep* m_guided = nullptr;
    AvailabilityStrip* m_availability = nullptr;
    RunProgress* m_progress = nullptr;
    Card* m_nowCard = nullptr;
    TextLabel* m_now = nullptr;
    KeyValueList* m_obligations = nullptr;
    TextLabel* m_checksTitle = nullptr;
    KeyValueList* m_checks = nullptr;
    KeyValueList* m_values = nullptr;
    QPushButton* m_restored = nullptr;
    TextLabel* m_cleanupTitle = nullptr;
    TextLabel* m_choicesTitle = nullptr;
    TextLabel* m_undo = nullptr;
    QPushButton* m_report = nullptr;
    QPushButton* m_handOver = nullptr;
    QPushButton* m_rollBack = nullptr;
    TextLabel* m_noReturn = nullptr;
    QPushButton* m_planAgain = nullptr;
    std::tuple<RunId, run::RunPhase, int> m_rollbackJudgedAt;
    bool m_canRollBack = false;
    bool m_isReplanning = false; ///< a new plan opens once the run has ended
};

} // namespace quorate::ui
