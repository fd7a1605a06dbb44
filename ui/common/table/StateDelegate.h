// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/Theme.h"

#include <QStyledItemDelegate>

namespace quorate::ui {

/// Paints table cells: glyph and text in the state's colour, right-aligned numbers with fixed-width
/// digits, and a hairline below. Selected text keeps its colour.
class StateDelegate final : public QStyledItemDelegate {
    Q_OBJECT

public:
    explicit StateDelegate(const Theme& theme, QObject* parent = nullptr);
    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;
    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option,
                                 const QModelIndex& index) const override;

Q_SIGNALS:
    void tickClicked(const QModelIndex& index);

protected:
    bool editorEvent(QEvent* event, QAbstractItemModel* model, const QStyleOptionViewItem& option,
                     const QModelIndex& index) override;

private:
    [[nodiscard]] int tickRoom(const QModelIndex& index) const; ///< 0 if the cell has no check box
    void paintTick(QPainter& painter, const QStyleOptionViewItem& option,
                   const QModelIndex& index) const;

    const Theme& m_theme;
};

/// The width of `text` if every digit is as wide as the widest one.
[[nodiscard]] double tabularWidth(const QFontMetricsF& metrics, const QString& text);
/// Draws `text` with fixed-width digits. Qt 6.4 cannot request a font's tabular figures.
void paintTabular(QPainter& painter, const QRectF& rect, Qt::Alignment alignment,
                  const QString& text);

} // namespace quorate::ui
