// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/Theme.h"

#include <QStyledItemDelegate>

#include <functional>

namespace quorate::ui {

/// Draws the rows of the property table like those of TableView, and editable cells as fields.
class PropertyDelegate final : public QStyledItemDelegate {
public:
    /// Called on every keystroke in a cell.
    using OnTyped = std::function<void(int row, const QString& text)>;
    PropertyDelegate(const Theme& theme, OnTyped onTyped, QObject* parent);

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;
    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option,
                                 const QModelIndex& index) const override;
    QWidget* createEditor(QWidget* parent, const QStyleOptionViewItem& option,
                          const QModelIndex& index) const override;

protected:
    bool editorEvent(QEvent* event, QAbstractItemModel* model, const QStyleOptionViewItem& option,
                     const QModelIndex& index) override;

private:
    const Theme& m_theme;
    OnTyped m_onTyped;
};

} // namespace quorate::ui
