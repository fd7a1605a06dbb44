// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/Glyph.h"
#include "ui/common/theme/Tokens.h"

#include <QFont>
#include <QIcon>
#include <QObject>

#include <optional>

class QApplication;

namespace quorate::ui {

/// The sizes and weights of text; pixel sizes are those at 100 %.
enum class TextStyle {
    Body,          ///< 13
    Strong,        ///< 13, semi-bold
    Caption,       ///< 11
    CaptionStrong, ///< 11, semi-bold: table headers, tags
    CardTitle,     ///< 12, semi-bold
    Sentence,      ///< 15
    SentenceStrong,
    Title, ///< 20, semi-bold
    Fixed, ///< 12 in the fixed font: addresses, hashes, times in lists
};

/// Colours, fonts and distances. One is made in main(), installed into the application and handed
/// to widgets by reference; it must outlive them. Follows the desktop's font size and (in System
/// mode) its light or dark palette.
class Theme final : public QObject {
    Q_OBJECT

public:
    explicit Theme(QObject* parent = nullptr);
    ~Theme() override;

    /// Applies Fusion, the palette, style sheet and font to the application, now and on every
    /// change.
    void install(QApplication& application);

    void setMode(ThemeMode mode);
    [[nodiscard]] ThemeMode mode() const { return m_mode; }
    [[nodiscard]] bool isHighContrast() const { return m_mode == ThemeMode::HighContrast; }

    /// Overrides the desktop's text size (1.0 = 100 %); nullopt follows it again.
    void setTextScale(std::optional<double> scale);
    [[nodiscard]] double textScale() const;

    [[nodiscard]] const Tokens& tokens() const { return *m_tokens; }
    [[nodiscard]] QColor color(Tone tone) const { return m_tokens->color(tone); }
    [[nodiscard]] QColor back(Tone tone) const { return m_tokens->back(tone); }
    [[nodiscard]] QFont font(TextStyle style) const;
    /// Scales a distance with the text size. For spacings (4, 8, 12, 16, 20) and text-based
    /// heights.
    [[nodiscard]] int px(int atHundredPercent) const;
    [[nodiscard]] int rowHeight() const { return px(30); } ///< of tables and lists
    [[nodiscard]] int glyphSize() const { return px(12); }
    /// Returns an icon that follows theme changes and is dimmed when disabled.
    [[nodiscard]] QIcon icon(Glyph glyph, Tone tone = Tone::Plain) const;

    [[nodiscard]] QPalette palette() const;
    [[nodiscard]] QString styleSheet() const;

Q_SIGNALS:
    /// Colours or sizes changed. Custom-painted widgets must repaint and re-measure.
    void changed();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void refresh();
    void readSystem();

    ThemeMode m_mode = ThemeMode::System;
    const Tokens* m_tokens = nullptr;
    QApplication* m_application = nullptr;
    std::optional<double> m_textScale;
    double m_systemScale = 1.0;
    QString m_family;
    QString m_fixedFamily;
    bool m_systemIsDark = false;
};

} // namespace quorate::ui
