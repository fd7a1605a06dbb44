// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/Backups.h"
#include "ui/cluster/Pane.h"
#include "ui/cluster/Reading.h"
#include "ui/common/table/SnapshotTableModel.h"

class QPushButton;

namespace quorate::ui {

class NoticeBar;
class TableView;
class TextLabel;

/// Backups: on which node, how old, and whether the cluster could be restored from this computer.
class BackupsPage final : public Pane {
    Q_OBJECT

public:
    BackupsPage(const UiContext& context, QWidget* parent);

protected:
    void refresh() override;

private:
    using Backups = std::vector<product::Backup>;
    void showBackups();
    void carryOut(const service::Change& change, const QString& action);
    void take();
    void prune();
    void test();
    void restore();
    /// The selected backup, or else the latest on this computer.
    [[nodiscard]] Result<product::Backup> chosen() const;

    const UiContext& m_context;
    TextLabel* m_state = nullptr;
    QPushButton* m_take = nullptr;
    QPushButton* m_prune = nullptr;
    QPushButton* m_test = nullptr;
    QPushButton* m_restore = nullptr;
    NoticeBar* m_notice = nullptr;
    TableView* m_table = nullptr;
    SnapshotTableModel<product::Backup>* m_model = nullptr;
    Reading<Backups> m_backups;
    bool m_hadError = false;
};

} // namespace quorate::ui
