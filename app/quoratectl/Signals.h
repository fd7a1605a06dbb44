// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

#include <memory>

namespace quorate::ctl {

/// Turns Ctrl-C into a Qt signal. Only one instance may exist at a time. While it does, SIGINT and
/// SIGTERM do not terminate the process.
class Signals final : public QObject {
    Q_OBJECT
public:
    explicit Signals(QObject* parent = nullptr);

Q_SIGNALS:
    void interrupted();

private:
    std::unique_ptr<QObject> m_catcher;
};

} // namespace quorate::ctl
