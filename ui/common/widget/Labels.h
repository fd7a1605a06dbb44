// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Time.h"
#include "ui/common/theme/ThemedWidget.h"
#include "ui/common/widget/PlainLabel.h"

namespace quorate::ui {

/// A PlainLabel in one of our styles and tones that follows the theme.
class TextLabel : public PlainLabel {
    Q_OBJECT

public:
    TextLabel(const Theme& theme, TextStyle style, const QString& text = {},
              QWidget* parent = nullptr, Tone tone = Tone::Plain);
    void setTone(Tone tone);

protected:
    void changeEvent(QEvent* event) override;

private:
    void apply();
    void followDirection();

    const Theme& m_theme;
    TextStyle m_style;
    Tone m_tone;
};

/// One line of text, elided with "…" if it does not fit. The tool tip and accessible name have the
/// full text.
class ElidedLabel final : public ThemedWidget {
    Q_OBJECT

public:
    explicit ElidedLabel(const Theme& theme, const QString& text = {}, QWidget* parent = nullptr);
    void setText(const QString& text);
    [[nodiscard]] QString text() const { return m_text; }
    void setTextStyle(TextStyle style);
    void setTone(Tone tone);
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QString m_text;
    TextStyle m_style = TextStyle::Body;
    Tone m_tone = Tone::Plain;
};

/// Glyph and word in the colour of a state: "✓ Ready".
class StatusPill final : public ThemedWidget {
    Q_OBJECT

public:
    explicit StatusPill(const Theme& theme, QWidget* parent = nullptr);
    void setStatus(Glyph glyph, const QString& word, Tone tone);
    [[nodiscard]] QString word() const { return m_word; }
    [[nodiscard]] Tone tone() const { return m_tone; }
    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QString m_word;
    Glyph m_glyph = Glyph::None;
    Tone m_tone = Tone::Plain;
};

/// An outlined tag in small capitals: PRODUCTION in red, TEST in muted, PRACTICE in accent.
class TagLabel final : public ThemedWidget {
    Q_OBJECT

public:
    explicit TagLabel(const Theme& theme, const QString& text = {}, Tone tone = Tone::Muted,
                      QWidget* parent = nullptr);
    void setTag(const QString& text, Tone tone);
    [[nodiscard]] QString text() const { return m_text; }
    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QString m_text;
    Tone m_tone;
};

} // namespace quorate::ui
