// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/context/UiContext.h"
#include "ui/metering/MeteringController.h"
#include "ui/metering/UsageTables.h"

#include <QWidget>

class QMenu;
class QPushButton;
class QTabBar;

namespace quorate::ui {

class PageStack;
class SessionTable;
class TableView;
class TextLabel;

/// The metering pane's tables, as tabs. Only the visible one is computed.
class UsageTabs final : public QWidget {
    Q_OBJECT

public:
    /// `context` and `controller` must outlive this widget.
    UsageTabs(const UiContext& context, MeteringController& controller, QWidget* parent);
    /// Sets the selected cluster's live sessions; nullopt if it does not list them.
    void setLive(std::optional<std::vector<platform::LiveSession>> sessions);
    [[nodiscard]] bool showsLive() const;
    void focusFilter();

Q_SIGNALS:
    void tabChanged();

private:
    enum Tab { Refused, InUse, AllSessions, Use, Hosts, Pools, Peaks };
    struct SheetPage {
        report::UsageTable table{};
        TableView* view = nullptr;
        SheetTableModel* model = nullptr;
    };
    void makeTables();
    void refresh();
    void showLive();
    void showSheet(Tab tab);
    void showNote(const QString& text);
    void fillGroupMenu(QMenu* menu);
    void showSessionsOf(int field, const QString& name);
    void editPool();
    void showPoolActions();
    void askDeleteUsage();

    const UiContext& m_context;
    MeteringController& m_controller;
    std::optional<std::vector<platform::LiveSession>> m_live;
    QTabBar* m_tabs = nullptr;
    QPushButton* m_group = nullptr;
    QPushButton* m_edit = nullptr;
    QPushButton* m_delete = nullptr;
    TextLabel* m_note = nullptr; ///< says that rows are omitted, or why there are none
    PageStack* m_pages = nullptr;
    SessionTable* m_sessions = nullptr;
    TableView* m_refusals = nullptr;
    RefusalTableModel* m_refusalModel = nullptr;
    TableView* m_liveTable = nullptr;
    LiveTableModel* m_liveModel = nullptr;
    TableView* m_pools = nullptr;
    PoolTableModel* m_poolModel = nullptr;
    std::map<Tab, SheetPage> m_sheets;
};

} // namespace quorate::ui
