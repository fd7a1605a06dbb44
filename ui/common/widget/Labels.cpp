// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widget/Labels.h"

#include "ui/common/Format.h"

#include <QEvent>
#include <QPainter>
#include <QPainterPath>

#include <cmath>

namespace quorate::ui {

// --- TextLabel

TextLabel::TextLabel(const Theme& theme, TextStyle style, const QString& text, QWidget* parent,
                     Tone tone)
    : PlainLabel(text, parent)
    , m_theme(theme)
    , m_style(style)
    , m_tone(tone)
{
    connect(&theme, &Theme::changed, this, &TextLabel::apply);
    setForegroundRole(QPalette::WindowText); // even on panels, where Qt would use Text
    apply();
}

void TextLabel::changeEvent(QEvent* event)
{
    PlainLabel::changeEvent(event);
    if (event->type() == QEvent::LayoutDirectionChange) {
        followDirection();
    }
}

/// Aligns by the layout direction, regardless of the text's language.
void TextLabel::followDirection()
{
    if (!(alignment() & Qt::AlignHCenter)) {
        const Qt::Alignment side = layoutDirection() == Qt::RightToLeft
                                       ? Qt::AlignRight | Qt::AlignAbsolute
                                       : Qt::Alignment(Qt::AlignLeft);
        setAlignment((alignment() & Qt::AlignVertical_Mask) | side);
    }
}

void TextLabel::setTone(Tone tone)
{
    m_tone = tone;
    apply();
}

void TextLabel::apply()
{
    setFont(m_theme.font(m_style));
    QPalette colors = palette();
    colors.setColor(QPalette::WindowText, m_theme.color(m_tone));
    setPalette(colors);
}

// --- ElidedLabel

ElidedLabel::ElidedLabel(const Theme& theme, const QString& text, QWidget* parent)
    : ThemedWidget(theme, parent)
{
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    setText(text);
}

void ElidedLabel::setText(const QString& given)
{
    const QString text = visibleText(given);
    if (text == m_text) { // called every second; avoid laying out the whole window again
        return;
    }
    m_text = text;
    setAccessibleName(text);
    updateGeometry();
    update();
}

void ElidedLabel::setTextStyle(TextStyle style)
{
    m_style = style;
    onThemeChanged();
}

void ElidedLabel::setTone(Tone tone)
{
    m_tone = tone;
    update();
}

QSize ElidedLabel::sizeHint() const
{
    const QFontMetrics metrics(theme().font(m_style));
    return {metrics.horizontalAdvance(m_text) + 2, metrics.height() + 2};
}

QSize ElidedLabel::minimumSizeHint() const
{
    const QFontMetrics metrics(theme().font(m_style));
    return {metrics.horizontalAdvance(m_text.left(3)) + metrics.horizontalAdvance(QChar(0x2026)),
            metrics.height() + 2};
}

void ElidedLabel::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setFont(theme().font(m_style));
    painter.setPen(theme().color(m_tone));
    const QString shown = painter.fontMetrics().elidedText(m_text, Qt::ElideRight, width());
    setToolTip(shown == m_text ? QString() : m_text);
    painter.drawText(
        rect(), int(Qt::AlignVCenter | (isMirrored() ? Qt::AlignRight : Qt::AlignLeft)), shown);
}

// --- StatusPill

StatusPill::StatusPill(const Theme& theme, QWidget* parent)
    : ThemedWidget(theme, parent)
{
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
}

void StatusPill::setStatus(Glyph glyph, const QString& given, Tone tone)
{
    const QString word = visibleText(given);
    const bool same = glyph == m_glyph && word == m_word && tone == m_tone;
    if (same) {
        return;
    }
    m_glyph = glyph;
    m_word = word;
    m_tone = tone;
    setSpokenText(this, word, false);
    onThemeChanged();
}

QSize StatusPill::sizeHint() const
{
    const QFontMetrics metrics(theme().font(TextStyle::Body));
    const int glyph = m_glyph == Glyph::None ? 0 : theme().glyphSize() + theme().px(6);
    return {metrics.horizontalAdvance(m_word) + glyph + 2, metrics.height() + 2};
}

void StatusPill::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    double left = 0;
    if (m_glyph != Glyph::None) {
        const QRectF box(left, 0, theme().glyphSize(), height());
        paintGlyph(painter, visual(box, rect()), m_glyph, theme().color(m_tone));
        left += theme().glyphSize() + theme().px(6);
    }
    painter.setFont(theme().font(TextStyle::Body));
    painter.setPen(theme().color(m_tone));
    painter.drawText(visual(QRectF(left, 0, width() - left, height()), rect()),
                     int(Qt::AlignVCenter | (isMirrored() ? Qt::AlignRight : Qt::AlignLeft)),
                     m_word);
}

// --- TagLabel

TagLabel::TagLabel(const Theme& theme, const QString& text, Tone tone, QWidget* parent)
    : ThemedWidget(theme, parent)
    , m_tone(tone)
{
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    setTag(text, tone);
}

void TagLabel::setTag(const QString& given, Tone tone)
{
    const QString text = visibleText(given);
    if (text == m_text && tone == m_tone && isHidden() == text.isEmpty()) { // see ElidedLabel
        return;
    }
    m_text = text;
    m_tone = tone;
    setSpokenText(this, text, false);
    setVisible(!text.isEmpty());
    onThemeChanged();
}

QSize TagLabel::sizeHint() const
{
    const QFontMetrics metrics(theme().font(TextStyle::CaptionStrong));
    return {metrics.horizontalAdvance(m_text.toUpper()) + theme().px(18),
            metrics.height() + theme().px(6)};
}

void TagLabel::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(theme().color(m_tone), 1));
    const QRectF box = QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5);
    painter.drawRoundedRect(box, box.height() / 2, box.height() / 2);
    painter.setFont(theme().font(TextStyle::CaptionStrong));
    painter.drawText(rect(), Qt::AlignCenter, m_text.toUpper());
}

} // namespace quorate::ui
