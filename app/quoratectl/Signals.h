// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

namespace quorate::ctl {

/// Turns Ctrl-C into a Qt signal. While an instance exists, SIGINT, SIGTERM and SIGHUP do not
/// terminate the process, and every instance is told of them.
class Signals final : public QObject {
    Q_OBJECT
public:
    explicit Signals(QObject* parent = nullptr);
    ~Signals() override;

    /// Whether the process would have been terminated without this instance.
    [[nodiscard]] bool isAlone() const;
    /// From the first signal on, nobody is expected to answer a prompt.
    [[nodiscard]] static bool hasCaught();
    /// Acts as a signal does. A prompt reads Ctrl-C as a key.
    static void interrupt();
    static void reportDroppedPrompt();

Q_SIGNALS:
    void interrupted();
    /// A prompt was not answered because of a signal, so the work that needs it cannot go on.
    void promptDropped();
};

} // namespace quorate::ctl
