// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/Theme.h"

#include <QStyledItemDelegate>

namespace quorate::ui {

inline constexpr int kSideIdRole = Qt::UserRole + 1;
inline constexpr int kSideGlyphRole = Qt::UserRole + 2;
inline constexpr int kSideToneRole = Qt::UserRole + 3;
inline constexpr int kSideCaptionRole = Qt::UserRole + 4;
inline constexpr int kSideCaptionToneRole = Qt::UserRole + 5;

/// Paints a sidebar row: glyph, name, and a muted caption at the far end, or below the name if they
/// do not both fit. The selected row has a rounded background. A row without an id is a heading.
class SideDelegate final : public QStyledItemDelegate {
    Q_OBJECT

public:
    explicit SideDelegate(const Theme& theme, QObject* parent);
    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

private:
    [[nodiscard]] bool isStacked(int width, const QModelIndex& index) const;
    [[nodiscard]] int glyphSizeOf(const QModelIndex& index) const;
    void paintHeading(QPainter& painter, const QStyleOptionViewItem& option,
                      const QString& text) const;
    void paintGround(QPainter& painter, const QStyleOptionViewItem& option) const;

    const Theme& m_theme;
};

} // namespace quorate::ui
