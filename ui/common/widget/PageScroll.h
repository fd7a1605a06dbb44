// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/ThemedWidget.h"

#include <QScrollArea>

class QBoxLayout;
class QStackedLayout;

namespace quorate::ui {

/// Gives a page all available space and scrolls if it needs more, so nothing is squeezed or
/// unreachable with large text or a small window. Scrolls the focused widget into view.
class PageScroll final : public QScrollArea {
    Q_OBJECT

public:
    explicit PageScroll(QWidget* page, QWidget* parent = nullptr);
    [[nodiscard]] QSize sizeHint() const override;        ///< the whole page
    [[nodiscard]] QSize minimumSizeHint() const override; ///< a few lines
    /// Invalidates the size hints of `part` and its ancestors, so the dialog can grow to fit.
    static void letGrow(QWidget* part);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void fit();
};

/// Shows one page at a time. Sized for the current page, not the largest as in QStackedWidget.
class PageStack final : public QWidget {
    Q_OBJECT

public:
    explicit PageStack(QWidget* parent = nullptr);
    void addWidget(QWidget* page);
    void setCurrentWidget(QWidget* page); ///< must have been added
    void setCurrentIndex(int index);
    [[nodiscard]] QWidget* currentWidget() const; ///< null while there is none
    [[nodiscard]] int currentIndex() const;       ///< -1 while there is none

private:
    QStackedLayout* m_layout = nullptr;
};

/// Places widgets side by side, or stacks them if any would be too narrow.
class AdaptiveRow final : public ThemedWidget {
    Q_OBJECT

public:
    /// `narrowBelow` is a width at 100 % text size; it scales with the text.
    AdaptiveRow(const Theme& theme, int narrowBelow, QWidget* parent);
    void add(QWidget* widget, int stretch);
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    bool event(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void onThemeChanged() override;

private:
    void turn();

    int m_narrowBelow;
    QBoxLayout* m_row = nullptr;
};

} // namespace quorate::ui
