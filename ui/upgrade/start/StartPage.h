// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"
#include "core/service/task/ClusterTasks.h"
#include "ui/context/UiContext.h"
#include "ui/upgrade/start/OffersCard.h"

#include <QWidget>

class QVBoxLayout;

namespace quorate::ui {

class ActionBar;
class Card;
class Fold;
class KeyValueList;
class NoticeBar;
class RunTable;

/// Shows what can be installed and past runs, and opens the wizard. An unreadable run that holds
/// the cluster blocks the wizard; it can be abandoned here.
class StartPage final : public QWidget {
    Q_OBJECT

public:
    StartPage(const UiContext& context, QWidget* parent);
    ~StartPage() override;
    void setCluster(service::ClusterService* cluster);
    void refresh();
    void takeFocus(); ///< call after leaving the wizard

Q_SIGNALS:
    void wizardRequested();
    void fileRequested();
    void offerChosen(const quorate::service::WorkOffer& offer);
    void linkChosen(const QString& target); ///< as in Pane
    void runChosen(const quorate::RunId& id);

private:
    [[nodiscard]] bool hasPackages() const;
    [[nodiscard]] std::vector<RunId> damagedRuns() const;
    [[nodiscard]] bool isDamaged(const RunId& id) const;
    void refreshDamaged();
    void runPreflight();
    void refreshActions();
    void giveUp(const RunId& id);

    const UiContext& m_context;
    service::ClusterService* m_cluster = nullptr;
    std::vector<std::pair<RunId, NoticeBar*>> m_damaged;
    QVBoxLayout* m_damagedColumn = nullptr;
    OffersCard* m_offers = nullptr;
    ActionBar* m_actions = nullptr;
    bool m_isChecking = false;
    systems::DefinitionPtr m_definition; ///< that `m_tasks` come from
    std::vector<systems::Task> m_tasks;
    Fold* m_versions = nullptr;
    KeyValueList* m_packages = nullptr;
    Card* m_runsCard = nullptr;
    RunTable* m_runs = nullptr;
};

} // namespace quorate::ui
