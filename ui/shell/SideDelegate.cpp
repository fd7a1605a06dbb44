// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/SideDelegate.h"

#include <QAbstractItemView>
#include <QPainter>

namespace quorate::ui {
namespace {

Tone sideToneOf(const QModelIndex& index, int role)
{
    return static_cast<Tone>(index.data(role).toInt());
}

} // namespace

SideDelegate::SideDelegate(const Theme& theme, QObject* parent)
    : QStyledItemDelegate(parent)
    , m_theme(theme)
{}

int SideDelegate::glyphSizeOf(const QModelIndex& index) const
{
    return sideToneOf(index, kSideToneRole) == Tone::Plain ? m_theme.px(16) : m_theme.glyphSize();
}

/// Whether name and caption are too wide for one line.
bool SideDelegate::isStacked(int width, const QModelIndex& index) const
{
    const QString caption = index.data(kSideCaptionRole).toString();
    const int wide = QFontMetrics(m_theme.font(TextStyle::Strong))
                         .horizontalAdvance(index.data(Qt::DisplayRole).toString())
                     + QFontMetrics(m_theme.font(TextStyle::Caption)).horizontalAdvance(caption);
    const int gaps = 4 * m_theme.px(8) + 2; // both widths are rounded
    return !caption.isEmpty() && wide + glyphSizeOf(index) + gaps > width;
}

QSize SideDelegate::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const
{
    const auto* view = qobject_cast<const QAbstractItemView*>(option.widget);
    const int width = view != nullptr ? view->viewport()->width() : m_theme.px(200);
    const int second = QFontMetrics(m_theme.font(TextStyle::Caption)).height();
    return {m_theme.px(80), m_theme.rowHeight() + (isStacked(width, index) ? second : 0)};
}

void SideDelegate::paintHeading(QPainter& painter, const QStyleOptionViewItem& option,
                                const QString& text) const
{
    const QRect room = option.rect.adjusted(m_theme.px(8), 0, -m_theme.px(8), -m_theme.px(4));
    painter.setFont(m_theme.font(TextStyle::CaptionStrong));
    painter.setPen(m_theme.color(Tone::Muted));
    painter.drawText(room,
                     static_cast<int>(QStyle::visualAlignment(option.direction,
                                                              Qt::AlignLeft | Qt::AlignBottom)),
                     painter.fontMetrics().elidedText(text, Qt::ElideMiddle, room.width()));
}

void SideDelegate::paintGround(QPainter& painter, const QStyleOptionViewItem& option) const
{
    const bool chosen = option.state.testFlag(QStyle::State_Selected);
    const QRectF box = QRectF(option.rect).adjusted(0, 1, 0, -1);
    if (chosen || option.state.testFlag(QStyle::State_MouseOver)) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(chosen ? m_theme.tokens().selection : m_theme.tokens().hover);
        painter.drawRoundedRect(box, m_theme.px(6), m_theme.px(6));
    }
    if (option.state.testFlag(QStyle::State_HasFocus)) {
        painter.setPen(m_theme.tokens().accent);
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(box.adjusted(0.5, 0.5, -0.5, -0.5), m_theme.px(6), m_theme.px(6));
    }
}

void SideDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                         const QModelIndex& index) const
{
    painter->save();
    if (index.data(kSideIdRole).toString().isEmpty()) {
        paintHeading(*painter, option, index.data().toString());
        painter->restore();
        return;
    }
    painter->setRenderHint(QPainter::Antialiasing);
    paintGround(*painter, option);
    const bool chosen = option.state.testFlag(QStyle::State_Selected);
    const QColor ink = chosen ? m_theme.tokens().accent : m_theme.tokens().text;
    const Tone tone = sideToneOf(index, kSideToneRole);
    const QRectF box = QRectF(option.rect).adjusted(0, 1, 0, -1);
    const bool mirrored = option.direction == Qt::RightToLeft;
    const auto place = [&](const QRectF& rect) {
        return mirrored ? QRectF(box.left() + box.right() - rect.right(), rect.top(), rect.width(),
                                 rect.height())
                        : rect;
    };
    const int pad = m_theme.px(8);
    const int glyphSize = glyphSizeOf(index);
    const QRectF glyphRect(box.left() + pad, box.center().y() - glyphSize / 2.0, glyphSize,
                           glyphSize);
    paintGlyph(*painter, place(glyphRect), static_cast<Glyph>(index.data(kSideGlyphRole).toInt()),
               tone == Tone::Plain ? ink : m_theme.color(tone), mirrored);

    const bool stacked = isStacked(option.rect.width(), index);
    const QString caption = index.data(kSideCaptionRole).toString();
    painter->setFont(m_theme.font(TextStyle::Caption));
    const double captionWidth = painter->fontMetrics().horizontalAdvance(caption) + 1;
    const Qt::Alignment far = QStyle::visualAlignment(option.direction, Qt::AlignRight);
    const Qt::Alignment near = QStyle::visualAlignment(option.direction, Qt::AlignLeft);
    const double left = glyphRect.right() + pad;
    const double below = stacked ? painter->fontMetrics().height() + m_theme.px(3) : 0;
    painter->setPen(m_theme.color(sideToneOf(index, kSideCaptionToneRole)));
    painter->drawText(place(stacked ? QRectF(left, box.bottom() - below - m_theme.px(2),
                                             box.right() - left, below)
                                    : QRectF(box.right() - pad - captionWidth, box.top(),
                                             captionWidth, box.height())),
                      static_cast<int>((stacked ? near : far) | Qt::AlignVCenter), caption);
    painter->setFont(m_theme.font(chosen ? TextStyle::Strong : TextStyle::Body));
    painter->setPen(ink);
    const double taken = stacked || caption.isEmpty() ? 0 : captionWidth + pad;
    const QRectF nameRect(left, box.top(), box.right() - pad - taken - left, box.height() - below);
    const QString name =
        painter->fontMetrics().elidedText(index.data(Qt::DisplayRole).toString(), Qt::ElideMiddle,
                                          static_cast<int>(nameRect.width()));
    painter->drawText(place(nameRect), static_cast<int>(near | Qt::AlignVCenter), name);
    painter->restore();
}

} // namespace quorate::ui
