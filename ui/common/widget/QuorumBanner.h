// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/ThemedWidget.h"

namespace quorate::ui {

/// The quorum sentence as it is shown: "<head><rest>", head in bold.
struct QuorumBannerText {
    Tone tone = Tone::Unknown;
    Glyph glyph = Glyph::Ring;
    QString head{}; ///< "3 of 3 voters ready"
    QString rest{}; ///< ", 2 needed. One node may fail without stopping the cluster."
    QString age{};  ///< "live · 1 s"; empty: not shown
    bool stale = false;
    bool operator==(const QuorumBannerText&) const = default;
};

/// The window's headline: glyph, wrapping sentence, and age at the far end. The sentence is the
/// accessible name. Changes to the sentence, but not the age, are announced.
class QuorumBanner final : public ThemedWidget {
    Q_OBJECT

public:
    explicit QuorumBanner(const Theme& theme, QWidget* parent = nullptr);
    void setText(const QuorumBannerText& text);
    [[nodiscard]] const QuorumBannerText& text() const { return m_text; }
    [[nodiscard]] QString sentence() const { return m_text.head + m_text.rest; }
    /// Keeps room for a second line, so that nothing moves when the sentence wraps.
    void reserveSecondLine(bool reserves);

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;
    [[nodiscard]] bool hasHeightForWidth() const override { return true; }
    [[nodiscard]] int heightForWidth(int width) const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void onThemeChanged() override;

private:
    [[nodiscard]] int textLeft() const;
    [[nodiscard]] int ageWidthNow() const;
    void updateAge(int widthBefore);
    void paintSentence(QPainter& painter, const QRectF& glyphBox);

    QuorumBannerText m_text;
    int m_ageWidth = 0;    ///< with the gap before it
    int m_sentenceEnd = 0; ///< right edge of the painted sentence; 0: never painted
    bool m_reservesLine = false;
};

} // namespace quorate::ui
