// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Async.h"
#include "core/base/Clock.h"

#include <QTimer>

#include <deque>
#include <map>

namespace quorate::ssh {

/// Limits how much work the whole program starts on hosts at once. Work that takes long is waiting
/// for its host, so it leaves its place to others, unless this computer is overloaded.
class Places final : public QObject {
public:
    static constexpr Millis kKeptMax = Seconds(1);

    Places(std::size_t count, std::shared_ptr<const Clock> clock);

    /// Calls `enter` when a place is free, perhaps at once. Destroying `ticket` gives up the place,
    /// or the wait for it.
    void take(QObject* ticket, const QString& cluster, std::function<void()> enter);
    /// For the next few minutes, the cluster goes first, and can use as many places again.
    void prefer(const QString& cluster);
    [[nodiscard]] bool isPreferred(const QString& cluster) const;

    /// Runs `start` in a place. Cancelled once `owner` is destroyed.
    template <typename T>
    [[nodiscard]] Async<T> run(QObject* owner, const QString& cluster,
                               std::function<Async<T>()> start)
    {
        const Resolver<T> out;
        auto* ticket = new QObject(owner);
        take(ticket, cluster, [ticket, out, start = std::move(start)] {
            deliver(start(), ticket, [ticket, out](Result<T> result) {
                ticket->deleteLater();
                out.resolve(std::move(result));
            });
        });
        return out.future();
    }

private:
    struct Waiting {
        const QObject* ticket = nullptr;
        QString cluster{};
        std::function<void()> enter{};
    };

    void admit();
    void leave(const QObject* ticket);

    std::size_t m_count;
    std::shared_ptr<const Clock> m_clock;
    std::deque<Waiting> m_waiting;
    std::map<const QObject*, TimePoint> m_takenAt;
    std::map<QString, TimePoint> m_preferredUntil;
    QTimer m_next; ///< runs while somebody waits
};

} // namespace quorate::ssh
