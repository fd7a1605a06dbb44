// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"

#include <QObject>
#include <QProcess>

namespace quorate::ui {

/// Starts and stops three-node practice clusters using the sandbox program next to this executable.
/// The nodes keep running after the window closes.
class PracticeStart final : public QObject {
    Q_OBJECT

public:
    explicit PracticeStart(QObject* parent);
    [[nodiscard]] static bool isThere(const QString& home); ///< needs the program and a home folder
    /// Starts the cluster in this folder, creating it if needed. One command at a time.
    void start(const QString& folder);
    void stop(const QString& folder); ///< the nodes keep their state

Q_SIGNALS:
    void ended(const quorate::Result<QString>& clusterFile);

private:
    void run(const QString& folder, const QStringList& order);
    void onFinished(int code, QProcess::ExitStatus how);

    QProcess m_process;
    QString m_folder;
    bool m_stops = false;
};

} // namespace quorate::ui
