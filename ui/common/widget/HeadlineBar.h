// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/ThemedWidget.h"
#include "ui/common/widget/ActionBar.h"

class QLabel;

namespace quorate::ui {

class TextLabel;

/// The top of a page: its verdict in one sentence, and the page's actions at the far end.
class HeadlineBar final : public ThemedWidget {
    Q_OBJECT

public:
    struct Content {
        Glyph glyph = Glyph::None;
        Tone tone = Tone::Plain;
        QString verdict{};
        QString details{}; ///< below the verdict
        bool operator==(const Content&) const = default;
    };

    HeadlineBar(const Theme& theme, const char* name, QWidget* parent);
    void setContent(const Content& content);
    void setActions(BarActions actions);
    [[nodiscard]] const Content& content() const { return m_content; }
    [[nodiscard]] QString text() const; ///< both parts, as a screen reader gets them

protected:
    void onThemeChanged() override;

private:
    Content m_content;
    QLabel* m_glyph;
    TextLabel* m_verdict;
    TextLabel* m_details;
    ActionBar* m_actions;
};

} // namespace quorate::ui
