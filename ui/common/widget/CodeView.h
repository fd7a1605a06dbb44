// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/Theme.h"

#include <QPlainTextEdit>

namespace quorate::ui {

/// Lines of plain text in the fixed font: commands, their output, lists of hosts or files. Tab
/// moves the focus.
class CodeView final : public QPlainTextEdit {
    Q_OBJECT

public:
    enum class Mode {
        Input, ///< editable, and as high as `lines`
        Text,  ///< read-only, and at least as high as `lines`
        Log    ///< like Text, and stays at the end unless the user has scrolled up
    };

    CodeView(const Theme& theme, Mode mode, int lines, QWidget* parent);
    /// Shows untrusted text, with its control characters escaped.
    void showText(QString text);
    /// The lines that are not blank, trimmed.
    [[nodiscard]] QStringList lines() const;
    [[nodiscard]] QSize sizeHint() const override { return minimumSizeHint(); }
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    const Theme& m_theme;
    Mode m_mode;
    int m_lines;
    QString m_shown;
};

} // namespace quorate::ui
