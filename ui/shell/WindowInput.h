// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

namespace quorate::ui {

/// Makes Enter press the focused button in every window, reports F1 in dialogs, and accepts a file
/// dropped anywhere on `window`.
class WindowInput final : public QObject {
    Q_OBJECT

public:
    explicit WindowInput(QWidget* window);

Q_SIGNALS:
    void fileDropped(const QString& path); ///< the drag source blocks until this returns
    void helpRequested(QWidget* dialog);

private:
    bool eventFilter(QObject* watched, QEvent* event) override;
};

} // namespace quorate::ui
