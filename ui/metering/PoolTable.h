// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Ids.h"
#include "ui/context/UiContext.h"
#include "ui/metering/MeteringController.h"
#include "ui/metering/UsageTables.h"

#include <QWidget>

namespace quorate::ui {

class TableView;

/// The pools with their status. Selecting one tells the controller to show it.
class PoolTable final : public QWidget {
    Q_OBJECT
public:
    /// `context` and `controller` must outlive this widget. Its actions are for the selected pool.
    PoolTable(const UiContext& context, MeteringController& controller, QWidget* parent);

    /// Selects the cluster's first pool, now or once the pools are loaded.
    void selectPoolOf(const ClusterId& cluster);

private:
    [[nodiscard]] const PoolRow* chosen() const;
    void refresh();
    void onSelected();
    void editPool();
    void askDeleteUsage();

    const UiContext& m_context;
    MeteringController& m_controller;
    TableView* m_view;
    PoolTableModel* m_model;
    QAction* m_edit;
    QAction* m_delete;
    ClusterId m_wanted;
};

} // namespace quorate::ui
