// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/upgrade/PlanFacts.h"
#include "ui/upgrade/UpgradeController.h"

#include <QWidget>

class QCheckBox;
class QAbstractButton;
class QButtonGroup;
class QLineEdit;
class QProgressBar;
class QPushButton;
class QVBoxLayout;

namespace quorate::ui {

class Card;
class CodeView;
class EmptyState;
class KeyValueList;
class ProgressRow;
class TableView;
class TextLabel;
class UpdatesCard;
struct FileQuestion;

[[nodiscard]] QString rangeText(const VersionRange& range);

/// One page of the wizard. Shows the controller's state and has none of its own.
class WizardPage : public QWidget {
    Q_OBJECT

public:
    WizardPage(const UiContext& context, UpgradeController& controller, QWidget* parent);
    virtual void refresh() = 0;
    [[nodiscard]] virtual QWidget* toDo() = 0; ///< the widget to focus next; never null

protected:
    [[nodiscard]] const Theme& theme() const { return m_context.theme; }
    /// Returns the field for the time.
    QWidget* addWindowEnd(Card& card, const QString& title, const QString& name,
                          std::optional<TimePoint> procedure::Window::*end);
    const UiContext& m_context;
    UpgradeController& m_controller;
    QVBoxLayout* m_column = nullptr;
};

class PackagePage final : public WizardPage {
    Q_OBJECT

public:
    PackagePage(const UiContext& context, UpgradeController& controller, QWidget* parent);
    void refresh() override;
    [[nodiscard]] QWidget* toDo() override;

protected:
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;

private:
    QWidget* makePracticeButton();
    void refreshProgress();
    QLineEdit* m_path = nullptr;
    QProgressBar* m_bar = nullptr;
    Card* m_card = nullptr;
    KeyValueList* m_facts = nullptr;
};

class MethodPage final : public WizardPage {
    Q_OBJECT

public:
    MethodPage(const UiContext& context, UpgradeController& controller, QWidget* parent);
    void refresh() override;
    [[nodiscard]] QWidget* toDo() override;

private:
    struct Row {
        QAbstractButton* button = nullptr;
        TextLabel* traits = nullptr;
    };
    void showNodes();
    void showParameters(const procedure::Procedure* method);

    std::map<ProcedureId, Row> m_rows;
    QButtonGroup* m_group = nullptr;
    KeyValueList* m_facts = nullptr;
    Card* m_nodesCard = nullptr;
    QLayout* m_nodesRow = nullptr;
    std::map<NodeId, QCheckBox*> m_nodeChecks;
    Card* m_parametersCard = nullptr;
    QWidget* m_parameters = nullptr;
    ProcedureId m_shownMethod{};
};

class ChecksPage final : public WizardPage {
    Q_OBJECT

public:
    ChecksPage(const UiContext& context, UpgradeController& controller, QWidget* parent);
    void refresh() override;
    [[nodiscard]] QWidget* toDo() override;

private:
    void showFirst(bool isFocused);
    void showChosen();
    TextLabel* m_summary = nullptr;
    QPushButton* m_first = nullptr; ///< jumps to the first check that needs attention
    QPushButton* m_again = nullptr;
    TextLabel* m_chosen = nullptr; ///< full text of the selected check
    QCheckBox* m_override = nullptr;
    TableView* m_table = nullptr;
    SnapshotTableModel<CheckRow>* m_model = nullptr;
};

class PlanPage final : public WizardPage {
    Q_OBJECT

public:
    PlanPage(const UiContext& context, UpgradeController& controller, QWidget* parent);
    void refresh() override;
    [[nodiscard]] QWidget* toDo() override;

private:
    QWidget* makeDecisions();
    QWidget* makeFacts();
    void refreshWarnings();
    void forgetAnswers();
    void forgetWarnings();
    void refreshConsent();
    QLayout* makePapers(QWidget* parent);
    using Save = std::function<Result<void>(const QString&, const procedure::Plan&)>;
    void exportPlan(const FileQuestion& question, const Save& save);
    void refreshCommands();
    TextLabel* m_summary = nullptr;
    LaneChart* m_lanes = nullptr;
    TableView* m_table = nullptr;
    SnapshotTableModel<StepRow>* m_model = nullptr;
    KeyValueList* m_facts = nullptr;
    TextLabel* m_simulation = nullptr;
    QVBoxLayout* m_warnings = nullptr;
    std::vector<service::Consent> m_shownWarnings;
    TextLabel* m_consentLabel = nullptr;
    QWidget* m_start = nullptr; ///< only for a saved plan
    QCheckBox* m_pause = nullptr;
    QLineEdit* m_consent = nullptr;
    Card* m_decisions = nullptr;
    UpdatesCard* m_updates = nullptr;
    Card* m_commandsCard = nullptr;
    CodeView* m_commands = nullptr;
};

class StagingPage final : public WizardPage {
    Q_OBJECT

public:
    StagingPage(const UiContext& context, UpgradeController& controller, QWidget* parent);
    void refresh() override;
    [[nodiscard]] QWidget* toDo() override;

private:
    void refreshRows();
    TextLabel* m_summary = nullptr;
    QPushButton* m_button = nullptr;
    QVBoxLayout* m_rowLayout = nullptr;
    std::map<NodeId, ProgressRow*> m_rows;
};

} // namespace quorate::ui
