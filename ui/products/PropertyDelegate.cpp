// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/PropertyDelegate.h"

#include <QLineEdit>
#include <QPainter>

#include <algorithm>

namespace quorate::ui {
namespace {

constexpr int kCellPadding = 7; ///< aligns the text with the header

} // namespace

PropertyDelegate::PropertyDelegate(const Theme& theme, OnTyped onTyped, QObject* parent)
    : QStyledItemDelegate(parent)
    , m_theme(theme)
    , m_onTyped(std::move(onTyped))
{}

void PropertyDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                             const QModelIndex& index) const
{
    const QRect& cell = option.rect;
    painter->fillRect(cell.left(), cell.bottom(), cell.width(), 1, m_theme.tokens().line);
    if (index.flags().testFlag(Qt::ItemIsEditable)) {
        const int inset = m_theme.px(3);
        painter->save();
        painter->setPen(m_theme.tokens().border);
        painter->setBrush(m_theme.tokens().panel);
        painter->drawRect(cell.adjusted(0, inset, -inset, -inset - 1));
        painter->restore();
    }
    QStyleOptionViewItem padded = option;
    padded.rect.adjust(m_theme.px(kCellPadding), m_theme.px(4), -m_theme.px(kCellPadding),
                       -m_theme.px(4));
    QStyledItemDelegate::paint(painter, padded, index);
}

QSize PropertyDelegate::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const
{
    const int padding = m_theme.px(kCellPadding);
    QStyleOptionViewItem padded = option;
    padded.rect.adjust(padding, 0, -padding, 0);
    const QSize size =
        QStyledItemDelegate::sizeHint(padded, index) + QSize(3 * padding, 2 * padding);
    const bool isValue = index.flags().testFlag(Qt::ItemIsEditable); // edited in a single line
    return {size.width(), std::max(isValue ? 0 : size.height(), m_theme.rowHeight())};
}

QWidget* PropertyDelegate::createEditor(QWidget* parent, const QStyleOptionViewItem& option,
                                        const QModelIndex& index) const
{
    QWidget* editor = QStyledItemDelegate::createEditor(parent, option, index);
    if (auto* field = qobject_cast<QLineEdit*>(editor)) {
        connect(field, &QLineEdit::textEdited, this,
                [this, row = index.row()](const QString& text) { m_onTyped(row, text); });
    }
    return editor;
}

/// A check box is clicked where `paint` has drawn it.
bool PropertyDelegate::editorEvent(QEvent* event, QAbstractItemModel* model,
                                   const QStyleOptionViewItem& option, const QModelIndex& index)
{
    QStyleOptionViewItem padded = option;
    padded.rect.adjust(m_theme.px(kCellPadding), 0, -m_theme.px(kCellPadding), 0);
    return QStyledItemDelegate::editorEvent(event, model, padded, index);
}

} // namespace quorate::ui
