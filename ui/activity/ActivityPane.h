// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/activity/ActivitySearch.h"
#include "ui/cluster/Pane.h"
#include "ui/common/table/SnapshotTableModel.h"

#include <QTimer>

class QPushButton;

namespace quorate::ui {

class FilterBar;
class NoticeBar;
class TableView;
class TextLabel;

/// The activity of its cluster. If it has none, that of all clusters.
class ActivityPane final : public Pane {
    Q_OBJECT

public:
    ActivityPane(const UiContext& context, QWidget* parent);
    void focusFilter() override;

protected:
    void refresh() override;
    void onOtherCluster() override;
    void showEvent(QShowEvent* event) override;

private:
    QWidget* makeTable();
    void searchAgain();
    void showExtent();
    void showDamage();
    void showSelected();

    const UiContext& m_context;
    ActivitySearch m_search;
    QTimer m_nextStep;
    NoticeBar* m_notice = nullptr;
    FilterBar* m_filter = nullptr;
    TextLabel* m_extent = nullptr; ///< says so while the rows are not all
    QPushButton* m_older = nullptr;
    TableView* m_table = nullptr;
    TextLabel* m_selected = nullptr; ///< the full text of the selected entry
    SnapshotTableModel<ActivityRow>* m_model = nullptr;
};

} // namespace quorate::ui
