// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/cluster/Pane.h"
#include "ui/cluster/Reading.h"
#include "ui/context/UiContext.h"
#include "ui/metering/MeteringController.h"
#include "ui/metering/UsageTables.h"

#include <QWidget>

#include <map>

class QCheckBox;
class QPushButton;

namespace quorate::ui {

class PageStack;
class SessionTable;
class TableView;
class TextLabel;

/// The selected pool's sessions, one by one or grouped. Computed only while it is visible.
class UsageDetails final : public QWidget {
    Q_OBJECT
public:
    /// `context` and `controller` must outlive this widget.
    UsageDetails(const UiContext& context, MeteringController& controller, QWidget* parent);

    void focusFilter();
    void pollLive(); ///< asks the pool's cluster for its sessions, if that is wanted and due

protected:
    void showEvent(QShowEvent* event) override;

private:
    struct SheetPage {
        TableView* view = nullptr;
        SheetTableModel* model = nullptr;
    };
    void makeTables();
    void refresh();
    void showSheet(report::UsageTable table);
    void showNote(const QString& text);
    void fillGroupMenu();
    void showSessionsOf(int field, const QString& name);

    const UiContext& m_context;
    MeteringController& m_controller;
    report::UsageTable m_table = report::UsageTable::Sessions;
    metering::PoolKey m_pool;
    Reading<std::vector<platform::LiveSession>> m_live; ///< more accurate than what is stored
    QPushButton* m_group;
    QCheckBox* m_openOnly;
    TextLabel* m_note; ///< says that rows are omitted, or why there are none
    PageStack* m_pages;
    SessionTable* m_sessions = nullptr;
    TableView* m_liveTable = nullptr;
    LiveTableModel* m_liveModel = nullptr;
    std::map<report::UsageTable, SheetPage> m_sheets;
};

/// A table of the metering page that remembers its layout.
[[nodiscard]] TableView* makeUsageView(const UiContext& context, const char* name,
                                       const QString& title, TableModel* model, QWidget* parent);

} // namespace quorate::ui
