// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/SideList.h"

#include "ui/shell/SideDelegate.h"

#include <QKeyEvent>
#include <QScopedValueRollback>

#include <algorithm>

namespace quorate::ui {
namespace {

void fillSideItem(QListWidgetItem& item, const SideRow& row)
{
    item.setFlags(row.id.isEmpty() ? Qt::ItemFlags() : Qt::ItemIsEnabled | Qt::ItemIsSelectable);
    item.setText(row.text);
    item.setToolTip(row.toolTip);
    item.setData(kSideIdRole, row.id);
    item.setData(kSideGlyphRole, static_cast<int>(row.glyph));
    item.setData(kSideToneRole, static_cast<int>(row.tone));
    item.setData(kSideCaptionRole, row.caption);
    item.setData(kSideCaptionToneRole, static_cast<int>(row.captionTone));
    QStringList spoken{row.spoken.isEmpty() ? row.text : row.spoken, row.caption};
    spoken.removeAll(QString());
    item.setData(Qt::AccessibleTextRole, spoken.join(u", "));
}

} // namespace

SideList::SideList(const Theme& theme, const QString& name, const QString& spoken, QWidget* parent)
    : QListWidget(parent)
{
    setObjectName(name);
    setAccessibleName(spoken);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(ScrollPerPixel);
    setItemDelegate(new SideDelegate(theme, this));
    viewport()->setAutoFillBackground(false);
    setMouseTracking(true);
    setResizeMode(QListView::Adjust); // rows are taller when the list is narrow
    // Not the current row, which Qt sets as soon as the list gets the focus.
    connect(this, &QListWidget::itemSelectionChanged, this, [this] {
        if (!m_isFilling) {
            choose(selectedItems().value(0));
        }
    });
    for (const auto signal : {&QListWidget::itemClicked, &QListWidget::itemActivated}) {
        connect(this, signal, this, &SideList::choose);
    }
    connect(&theme, &Theme::changed, this, &SideList::scheduleDelayedItemsLayout);
}

void SideList::choose(const QListWidgetItem* item)
{
    const QString id = item != nullptr ? item->data(kSideIdRole).toString() : QString();
    if (!id.isEmpty()) {
        Q_EMIT chosen(id);
    }
}

void SideList::setRows(std::vector<SideRow> rows)
{
    if (rows == m_rows) {
        return;
    }
    const QScopedValueRollback filling(m_isFilling, true);
    const std::vector<SideRow> before = std::exchange(m_rows, std::move(rows));
    while (std::cmp_greater(count(), m_rows.size())) {
        delete takeItem(count() - 1);
    }
    for (std::size_t row = 0; row < m_rows.size(); ++row) {
        if (row >= before.size()) {
            addItem(QString());
        }
        if (row >= before.size() || before[row] != m_rows[row]) {
            fillSideItem(*item(static_cast<int>(row)), m_rows[row]);
        }
    }
    scheduleDelayedItemsLayout(); // a longer caption may need a second line
    if (!std::ranges::equal(before, m_rows, {}, &SideRow::id, &SideRow::id)) {
        selectMarked();
    }
}

void SideList::mark(const QString& id)
{
    m_marked = id;
    selectMarked();
}

void SideList::selectMarked()
{
    const QScopedValueRollback filling(m_isFilling, true);
    const auto row = std::ranges::find(m_rows, m_marked, &SideRow::id);
    if (m_marked.isEmpty() || row == m_rows.end()) {
        selectionModel()->clear();
    } else {
        setCurrentRow(static_cast<int>(row - m_rows.begin()), QItemSelectionModel::ClearAndSelect);
    }
}

QString SideList::firstId() const
{
    const auto row = std::ranges::find_if_not(m_rows, &QString::isEmpty, &SideRow::id);
    return row != m_rows.end() ? row->id : QString();
}

int SideList::heightOfRows() const
{
    int height = 0;
    for (int row = 0; row < count(); ++row) {
        height += sizeHintForRow(row);
    }
    return height;
}

/// Qt skips disabled rows for the arrow keys only.
QModelIndex SideList::moveCursor(CursorAction action, Qt::KeyboardModifiers modifiers)
{
    const QModelIndex next = QListWidget::moveCursor(action, modifiers);
    return next.isValid() && !next.flags().testFlag(Qt::ItemIsEnabled)
               ? next.siblingAtRow(next.row() + 1)
               : next;
}

void SideList::requestMenuOfCurrent()
{
    if (currentItem() != nullptr && !currentItem()->isSelected()) {
        choose(currentItem());
    }
    if (!selectedItems().isEmpty()) {
        Q_EMIT menuRequested(viewport()->mapToGlobal(visualRect(currentIndex()).bottomLeft()));
    }
}

void SideList::contextMenuEvent(QContextMenuEvent* event)
{
    if (event->reason() != QContextMenuEvent::Mouse) {
        requestMenuOfCurrent();
        return;
    }
    const QListWidgetItem* clicked = itemAt(event->pos());
    if (clicked != nullptr && clicked->isSelected()) {
        Q_EMIT menuRequested(event->globalPos());
    }
}

void SideList::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Menu
        || event->keyCombination() == QKeyCombination(Qt::ShiftModifier, Qt::Key_F10)) {
        requestMenuOfCurrent();
        return;
    }
    QListWidget::keyPressEvent(event);
}

} // namespace quorate::ui
