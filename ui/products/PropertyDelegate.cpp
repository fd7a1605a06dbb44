// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/PropertyDelegate.h"

#include <QLineEdit>
#include <QPainter>

namespace quorate::ui {

PropertyDelegate::PropertyDelegate(const Theme& theme, OnTyped onTyped, QObject* parent)
    : QStyledItemDelegate(parent)
    , m_theme(theme)
    , m_onTyped(std::move(onTyped))
{}

void PropertyDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                             const QModelIndex& index) const
{
    QStyledItemDelegate::paint(painter, option, index);
    const QRect& cell = option.rect;
    painter->fillRect(cell.left(), cell.bottom(), cell.width(), 1, m_theme.tokens().line);
    if (index.flags().testFlag(Qt::ItemIsEditable)) {
        const int inset = m_theme.px(3);
        painter->save();
        painter->setPen(m_theme.tokens().border);
        painter->drawRect(cell.adjusted(0, inset, -inset, -inset - 1));
        painter->restore();
    }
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

} // namespace quorate::ui
