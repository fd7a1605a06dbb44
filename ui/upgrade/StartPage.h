// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"
#include "ui/common/table/SnapshotTableModel.h"
#include "ui/context/UiContext.h"

#include <QWidget>

class QPushButton;
class QVBoxLayout;

namespace quorate::ui {

class Card;
class KeyValueList;
class NoticeBar;
class TableView;
struct RunRowView;

/// Shows what is on the nodes and past runs, and opens the wizard. An unreadable run that holds the
/// cluster blocks the wizard; it can be abandoned here.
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
    void runChosen(const quorate::RunId& id);

private:
    [[nodiscard]] bool hasPackages() const;
    [[nodiscard]] std::vector<RunId> damagedRuns() const;
    [[nodiscard]] bool isDamaged(const RunId& id) const;
    void refreshDamaged();
    void runPreflight(QPushButton& button);
    void giveUp(const RunId& id);

    const UiContext& m_context;
    service::ClusterService* m_cluster = nullptr;
    std::vector<std::pair<RunId, NoticeBar*>> m_damaged;
    QVBoxLayout* m_damagedColumn = nullptr;
    Card* m_card = nullptr;
    QPushButton* m_upgrade = nullptr;
    KeyValueList* m_packages = nullptr;
    Card* m_runsCard = nullptr;
    TableView* m_table = nullptr;
    SnapshotTableModel<RunRowView>* m_model = nullptr;
};

} // namespace quorate::ui
