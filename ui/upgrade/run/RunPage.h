// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/progress/StopAdvice.h"
#include "ui/common/widget/ProblemCard.h"
#include "ui/upgrade/plan/PlanFacts.h"

#include "ui/context/UiContext.h"

#include <QWidget>

class QPushButton;
class QVBoxLayout;

namespace quorate::ui {

class GuidedStep;
class KeyValueList;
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
    QWidget* makeCleanup();
    [[nodiscard]] BarActions offeredActions(const run::RunView& view,
                                            const service::StopAdvice& advice);
    [[nodiscard]] BarActions actionsOf(const run::RunView& view, const service::StopAdvice& advice);
    void refreshAttention(const run::RunView& view);
    void refreshCleanup(const run::RunView& view);
    [[nodiscard]] bool canRollBack(const run::RunView& view);
    void planAgain();
    void continueToPlan(const run::RunView& view);
    void offer(const run::CommandOffer& chosen);
    void sendValue();
    void send(const RunId& id, run::RunCommand command, const QString& check = {});
    void confirmRestored();

    const UiContext& m_context;
    std::optional<RunId> m_run;
    TextLabel* m_title = nullptr;
    TextLabel* m_meta = nullptr;
    ActionBar* m_actions = nullptr; ///< while there is no card
    ProblemCard* m_attention = nullptr;
    GuidedStep* m_guided = nullptr;
    RunProgress* m_progress = nullptr;
    KeyValueList* m_obligations = nullptr;
    QPushButton* m_restored = nullptr;
    KeyValueList* m_details = nullptr;
    std::tuple<RunId, run::RunPhase, int> m_rollbackJudgedAt;
    bool m_canRollBack = false;
    bool m_isReplanning = false; ///< a new plan opens once the run has ended
};

} // namespace quorate::ui
