// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/Theme.h"

#include "core/base/Result.h"

#include <QImage>
#include <QWidget>

namespace quorate::ui {

/// Settings for a screenshot.
struct SceneOptions {
    QSize size{1280, 800}; ///< logical pixels
    double pixelRatio = 1.0;
    double textScale = 1.0;
    ThemeMode mode = ThemeMode::Light;
    Qt::LayoutDirection direction = Qt::LeftToRight;
};

/// Renders a widget as it would appear on screen, for the screenshot catalogue and tests. Changes
/// the theme and does not restore it.
class SceneRenderer final {
public:
    explicit SceneRenderer(Theme& theme)
        : m_theme(theme)
    {}
    [[nodiscard]] QImage render(QWidget& widget, const SceneOptions& options) const;
    /// Storage error when the file cannot be written.
    [[nodiscard]] Result<QString> renderToFile(QWidget& widget, const SceneOptions& options,
                                               const QString& path) const;

private:
    Theme& m_theme;
};

} // namespace quorate::ui
