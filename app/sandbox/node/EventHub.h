// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QJsonObject>
#include <QString>

#include <condition_variable>
#include <deque>
#include <mutex>

namespace quorate::sandbox {

/// The node's recent events, for any number of streams. Ids increase across restarts, so a client
/// that resumes with an id from an earlier boot is asked to reload everything.
class EventHub {
public:
    explicit EventHub(qint64 boot)
        : m_last(boot << 32)
    {}

    void publish(const char* type, const QJsonObject& data);
    [[nodiscard]] qint64 newest() const;
    /// Returns the events after `id` in event-stream format and advances `id`. Waits up to
    /// `patienceMs` for an event; returns nothing on timeout.
    QByteArray after(qint64& id, int patienceMs);

private:
    struct Event {
        qint64 id;
        QByteArray text;
    };
    mutable std::mutex m_mutex;
    std::condition_variable m_arrived;
    std::deque<Event> m_events;
    qint64 m_last;
};

} // namespace quorate::sandbox
