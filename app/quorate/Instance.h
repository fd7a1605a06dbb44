// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QLocalServer>
#include <QObject>

#include <memory>

namespace quorate::app {

/// Allows one instance per home folder. A second instance forwards its request to the first and
/// exits, so a run always appears in the window that drives it. Only the same user can connect.
class Instance final : public QObject {
    Q_OBJECT

public:
    explicit Instance(const QString& home, QObject* parent = nullptr);
    /// Returns true if another instance accepted the request, so this one can exit.
    [[nodiscard]] bool handOver(const QString& clusterFile);
    /// Starts accepting requests from later instances.
    void listen();

Q_SIGNALS:
    void requested(const QString& clusterFile); ///< empty: just show the window

private:
    QString m_name;
    QLocalServer m_server;
};

} // namespace quorate::app
