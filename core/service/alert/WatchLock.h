// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QLockFile>
#include <QTimer>

#include <memory>

namespace quorate::service {

/// Chooses the one process of a home that sends alerts, records events and samples usage. The
/// others keep trying, and so take over when it ends.
class WatchLock final : public QObject {
    Q_OBJECT
public:
    explicit WatchLock(const QString& home);
    [[nodiscard]] bool isHeld() const { return m_isHeld; }

Q_SIGNALS:
    void takenOver();
    void tried(); ///< every few seconds, whoever holds the lock

private:
    [[nodiscard]] bool take();

    std::unique_ptr<QLockFile> m_lock;
    bool m_isHeld;
    QTimer m_timer;
};

} // namespace quorate::service
