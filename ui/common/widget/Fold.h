// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/ThemedWidget.h"

class QPushButton;
class QSettings;

namespace quorate::ui {

/// A section that is closed until the user opens it, and then remembers that.
class Fold final : public ThemedWidget {
    Q_OBJECT

public:
    /// `name` is that of its button, and its key in `settings`, which may be null.
    Fold(const Theme& theme, QSettings* settings, const char* name, const QString& title,
         QWidget* parent);
    void setTitle(const QString& title);
    void add(QWidget* widget);
    void open(); ///< without remembering it
    /// Shows the content without a heading, for as long as it is what matters.
    void setPinned(bool isPinned);

protected:
    void onThemeChanged() override;

private:
    void apply();

    QPushButton* m_button;
    QWidget* m_content;
    bool m_isPinned = false;
};

/// Appends a section with this content to `column`.
Fold* addFold(const Theme& theme, QLayout& column, QSettings* settings, const char* name,
              const QString& title, QWidget* content);

} // namespace quorate::ui
