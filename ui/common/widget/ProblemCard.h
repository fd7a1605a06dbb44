// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/ThemedWidget.h"
#include "ui/common/widget/ActionBar.h"

class QLabel;

namespace quorate::ui {

class TextLabel;

/// One problem or result, and what to do about it. Hidden without a title; announced when it
/// changes.
class ProblemCard final : public ThemedWidget {
    Q_OBJECT

public:
    struct Content {
        Glyph glyph = Glyph::Cross;
        Tone tone = Tone::Bad;
        QString title{};
        QString quote{};  ///< a program's own words
        QString advice{}; ///< what to do, in bold
        QString text{};
        bool operator==(const Content&) const = default;
    };

    ProblemCard(const Theme& theme, const char* name, QWidget* parent);
    void setContent(const Content& content, BarActions actions = {});
    [[nodiscard]] const Content& content() const { return m_content; }
    [[nodiscard]] QString text() const; ///< all parts, as a screen reader gets them

protected:
    void paintEvent(QPaintEvent* event) override;
    void onThemeChanged() override;

private:
    Content m_content;
    QLabel* m_glyph;
    TextLabel* m_title;
    TextLabel* m_quote;
    TextLabel* m_advice;
    TextLabel* m_text;
    ActionBar* m_actions;
};

} // namespace quorate::ui
