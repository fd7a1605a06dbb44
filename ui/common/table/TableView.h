// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/table/TableProxy.h"

#include <QPointer>
#include <QTableView>
#include <QTimer>

#include <set>

class QAction;
class QMenu;
class QSettings;

namespace quorate::ui {

class EmptyState;
class StateDelegate;

/// The program's standard table: no grid, hairline rows, sorting by header, column chooser in the
/// header's context menu, copy as text (Ctrl+C) or CSV (Ctrl+Shift+C), saved layout, placeholder
/// text when empty, and row actions by mouse, Menu key or Shift+F10. Takes a TableModel and adds
/// the proxy itself.
class TableView final : public QTableView {
    Q_OBJECT

public:
    explicit TableView(const Theme& theme, QWidget* parent = nullptr);
    ~TableView() override;

    void setTable(TableModel* model);
    [[nodiscard]] TableProxy* proxy() const { return m_proxy; }
    /// Restores the layout stored under `key` and saves it when the view is destroyed. Nothing is
    /// stored if `settings` is null. Call after setTable.
    void rememberLayout(QSettings* settings, const QString& key);
    /// Sets the placeholder for an empty table. A non-empty `action` adds a button.
    void setEmptyText(const QString& why, const QString& whatToDo, const QString& action = {});
    /// Fills the context menu for the rows selected now.
    void setRowMenu(std::function<void(QMenu& menu, const QStringList& ids)> fill);

    [[nodiscard]] QStringList selectedIds() const; ///< in the order shown
    /// The selected row's id; empty unless exactly one is selected. Use this for row actions: the
    /// current row (`currentId`) can move without being selected.
    [[nodiscard]] QString chosenId() const;
    [[nodiscard]] QString currentId() const;
    void selectId(const QString& id);
    [[nodiscard]] QString selectionAsText() const; ///< all shown rows when none is selected
    [[nodiscard]] QString selectionAsCsv() const;
    [[nodiscard]] QAction* copyAction() const { return m_copy; }
    [[nodiscard]] QAction* copyCsvAction() const { return m_copyCsv; }
    /// Sizes columns to their content and distributes spare space. Runs automatically until the
    /// user resizes a column.
    void fitColumns();
    /// For a table sharing a scrolling page: reserves space for this many rows, if it has them.
    void setRowsLeast(int rows)
    {
        m_rowsLeast = rows;
        updateGeometry();
    }
    /// Fixes the height to the header plus this many rows.
    void fitHeight(int rows);
    void saveLayout();
    /// Fills `menu` with one checkable action per column (also for the View menu).
    void fillColumnMenu(QMenu& menu);
    [[nodiscard]] QSize minimumSizeHint() const override; ///< header plus rows, or placeholder

Q_SIGNALS:
    void selectedIdsChanged();
    void idActivated(const QString& id); ///< Enter or double click
    void emptyActionChosen();
    /// A click on a row's check box, or Space on the selected rows. The model is not changed.
    void ticksChosen(const QStringList& ids, bool isOn);

protected:
    void selectionChanged(const QItemSelection& selected,
                          const QItemSelection& deselected) override;
    void resizeEvent(QResizeEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void applyTheme();
    void setUpHeader();
    void makeActions();
    void updateEmptyState();
    void growColumns();
    [[nodiscard]] int titleWidth(int column) const;
    [[nodiscard]] int naturalWidth(int column, int firstRow, int lastRow) const;
    void hideEmptyColumns();
    void dropSpareColumns();
    void spreadColumns();
    void keepHeight();
    bool toggleTicks(const QModelIndexList& cells); ///< false if none of them can be ticked
    void openRowMenu(const QPoint& globalPosition);
    [[nodiscard]] QList<int> shownColumns() const; ///< logical indexes, in display order
    [[nodiscard]] QList<int> rowsToCopy() const;

    const Theme& m_theme;
    TableProxy* m_proxy = nullptr;
    QPointer<TableModel> m_model;
    StateDelegate* m_delegate = nullptr;
    EmptyState* m_empty = nullptr;
    QAction* m_copy = nullptr;
    QAction* m_copyCsv = nullptr;
    std::function<void(QMenu&, const QStringList&)> m_fillRowMenu;
    QPointer<QSettings> m_settings;
    QString m_layoutKey;
    int m_rowsLeast = 0;
    int m_rowsFitted = 0; ///< 0: use the available height
    bool m_fitted = false;
    bool m_isFitting = false;
    bool m_widthsAreChosen = false; ///< by the user, now or in the saved layout
    std::vector<int> m_natural;     ///< widths by content
    QTimer m_growSoon;              ///< batches changes into one width check
    std::set<int> m_growColumns;    ///< columns changed since the last check
    std::set<int> m_dropped;        ///< spare columns that are hidden for lack of space
    std::set<int> m_toggled;        ///< columns that the user showed or hid; never dropped
};

} // namespace quorate::ui
