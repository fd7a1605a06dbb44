// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/change/ReplicationChanges.h"
#include "ui/cluster/Pane.h"
#include "ui/cluster/Reading.h"
#include "ui/common/table/SnapshotTableModel.h"

class QPushButton;

namespace quorate::ui {

class AttentionList;
class NoticeBar;
class TableView;

/// Shows replicating servers: roles in the vendor's terms, tests in both directions, and problems.
/// Sets up and tears down replication in the order the vendor requires.
class ReplicationPage final : public Pane {
    Q_OBJECT

public:
    ReplicationPage(const UiContext& context, QWidget* parent);

protected:
    void refresh() override;
    void onOtherCluster() override;

private:
    using States = std::vector<product::ReplicationState>;
    void showServers();
    void askPassphrase();
    void carryOut(const service::Change& change, const QString& action);

    const UiContext& m_context;
    QPushButton* m_setUp = nullptr;
    QPushButton* m_takeApart = nullptr;
    NoticeBar* m_notice = nullptr;
    AttentionList* m_findings = nullptr;
    TableView* m_table = nullptr;
    SnapshotTableModel<product::ReplicationState>* m_model = nullptr;
    Reading<States> m_states;
};

} // namespace quorate::ui
