// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widget/FlowLayout.h"

#include <QStyle>
#include <QWidget>

#include <algorithm>

namespace quorate::ui {
namespace {

QSize sizeIn(const QLayoutItem& item, int width)
{
    return item.sizeHint().boundedTo({std::max(width, 1), QWIDGETSIZE_MAX});
}

} // namespace

FlowLayout::FlowLayout(int spacing, QWidget* parent)
    : QLayout(parent)
{
    setSpacing(spacing);
    setContentsMargins(0, 0, 0, 0);
}

FlowLayout::~FlowLayout() { qDeleteAll(m_items); }

void FlowLayout::addStretch() { addItem(new QSpacerItem(0, 0)); }

QLayoutItem* FlowLayout::takeAt(int index)
{
    return index >= 0 && index < m_items.size() ? m_items.takeAt(index) : nullptr;
}

int FlowLayout::heightForWidth(int width) const
{
    int height = 0;
    for (qsizetype first = 0; first < m_items.size();) {
        const Row row = rowFrom(first, width);
        height += row.size.height() + (height > 0 ? spacing() : 0);
        first = row.end;
    }
    return height;
}

QSize FlowLayout::sizeHint() const { return rowFrom(0, QWIDGETSIZE_MAX).size; }

QSize FlowLayout::minimumSize() const
{
    QSize least;
    for (const QLayoutItem* item : m_items) {
        least = item->isEmpty() ? least : least.expandedTo(item->minimumSize());
    }
    return least;
}

void FlowLayout::setGeometry(const QRect& rect)
{
    QLayout::setGeometry(rect);
    int top = rect.top();
    for (qsizetype first = 0; first < m_items.size();) {
        const Row row = rowFrom(first, rect.width());
        placeRow(first, row, {rect.left(), top, rect.width(), row.size.height()});
        top += row.size.height() + spacing();
        first = row.end;
    }
}

/// Takes as many items as fit, but at least one. Hidden items and stretches take no space.
FlowLayout::Row FlowLayout::rowFrom(qsizetype first, int width) const
{
    Row row{.end = first};
    for (; row.end < m_items.size(); ++row.end) {
        const QLayoutItem& item = *m_items[row.end];
        if (item.isEmpty()) {
            continue;
        }
        const QSize size = sizeIn(item, width);
        const int wide = row.size.width() + size.width() + (row.size.width() > 0 ? spacing() : 0);
        if (row.size.width() > 0 && wide > width) {
            break;
        }
        row.size = {wide, std::max(row.size.height(), size.height())};
    }
    return row;
}

void FlowLayout::placeRow(qsizetype first, const Row& row, const QRect& rect) const
{
    const auto direction =
        parentWidget() != nullptr ? parentWidget()->layoutDirection() : Qt::LeftToRight;
    int left = rect.left();
    int free = rect.width() - row.size.width();
    for (qsizetype index = first; index < row.end; ++index) {
        QLayoutItem& item = *m_items[index];
        if (item.spacerItem() != nullptr) {
            left += free;
            free = 0;
        } else if (!item.isEmpty()) {
            const QSize size = sizeIn(item, rect.width());
            const int top = rect.top() + (rect.height() - size.height()) / 2;
            item.setGeometry(QStyle::visualRect(direction, rect, QRect(QPoint(left, top), size)));
            left += size.width() + spacing();
        }
    }
}

void discardWidgets(QLayout& layout)
{
    while (QLayoutItem* item = layout.takeAt(0)) {
        if (QWidget* widget = item->widget()) {
            widget->hide();
            widget->setObjectName({}); // its successor has the same name
            for (QObject* part : widget->findChildren<QObject*>()) {
                part->setObjectName({});
            }
            widget->deleteLater();
        }
        delete item;
    }
}

} // namespace quorate::ui
