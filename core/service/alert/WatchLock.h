// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QLockFile>
#include <QTimer>

#include <memory>

namespace quorate::service {

/// Chooses the one process of a home that records events and samples usage. The others keep trying,
/// and take over when it ends or its heartbeat stops.
class WatchLock final : public QObject {
    Q_OBJECT
public:
    explicit WatchLock(const QString& home);
    ~WatchLock() override;
    [[nodiscard]] bool isHeld() const { return m_isHeld; }
    /// What its timer does every 5 seconds.
    void tick();

Q_SIGNALS:
    void changed(); ///< this process has taken over, or has been replaced
    void tried();   ///< every few seconds, whoever holds the lock

private:
    [[nodiscard]] bool take();
    [[nodiscard]] QByteArray readBeat() const;

    /// It shows at once that a holder has ended. A replaced holder cannot be made to give it up, so
    /// the holder is the process that the heartbeat names.
    std::unique_ptr<QLockFile> m_lock;
    QString m_beatPath;
    QByteArray m_name;
    QByteArray m_lastBeat;
    int m_ticks = 0;
    int m_missedBeats = 0;
    bool m_isHeld = false;
    QTimer m_timer;
};

} // namespace quorate::service
