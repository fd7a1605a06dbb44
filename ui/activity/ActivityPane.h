// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/cluster/Pane.h"
#include "ui/common/table/SnapshotTableModel.h"

class QCheckBox;

namespace quorate::ui {

class FilterBar;
class NoticeBar;
class ScopeLabel;
class TableView;
class TextLabel;

struct ActivityRow {
    QString id;
    TimePoint at;
    QString actor;
    QString cluster; ///< the cluster's name
    QString kind;
    QString text;
    bool operator==(const ActivityRow&) const = default;
};

/// The activity of all clusters, or of the chosen one only.
class ActivityPane final : public Pane {
    Q_OBJECT

public:
    ActivityPane(const UiContext& context, QWidget* parent);
    void focusFilter() override;

protected:
    void refresh() override;
    void onOtherCluster() override;

private:
    void showEvent(QShowEvent* event) override;
    void fill();
    void showSelected();

    const UiContext& m_context;
    ScopeLabel* m_scope = nullptr;
    NoticeBar* m_notice = nullptr;
    FilterBar* m_filter = nullptr;
    QCheckBox* m_onlyThis = nullptr;
    TableView* m_table = nullptr;
    TextLabel* m_selected = nullptr; ///< the full text of the selected entry
    SnapshotTableModel<ActivityRow>* m_model = nullptr;
    bool m_filled = false; ///< the rows match the current log
};

} // namespace quorate::ui
