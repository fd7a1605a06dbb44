// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"

#include <QWidget>

#include <functional>

namespace quorate::ui {

/// How often a pane polls. Same as for nodes in the background (k9s, IBM COSS: 10 s).
inline constexpr Millis kReadEvery = Seconds(10);

/// Polls the cluster for a pane while the pane is visible, one request at a time. Keeps the last
/// response if a request fails. Lives on the pane's thread and must not outlive it.
template <typename T>
class Reading {
public:
    using Ask = std::function<Async<T>(service::ClusterService&)>;

    /// `onChange` is called after each request, even a failed one.
    Reading(QWidget& pane, const Clock& clock, Ask ask, std::function<void()> onChange,
            Millis every = kReadEvery)
        : m_pane(pane)
        , m_clock(clock)
        , m_ask(std::move(ask))
        , m_onChange(std::move(onChange))
        , m_every(every)
    {}

    [[nodiscard]] const std::optional<T>& value() const { return m_value; }
    [[nodiscard]] const std::optional<Error>& error() const { return m_error; } ///< of the last try
    [[nodiscard]] std::optional<TimePoint> readAt() const { return m_readAt; }

    /// Call from Pane::refresh. Sends a request when one is due.
    void keepUp(service::ClusterService* cluster)
    {
        const TimePoint now = m_clock.now();
        if (cluster == nullptr || !m_pane.isVisible() || m_isAsking
            || (m_askedAt && now - *m_askedAt < m_every)) {
            return;
        }
        m_isAsking = true;
        m_askedAt = now;
        deliver(m_ask(*cluster), &m_pane, [this, round = m_round](Result<T> answer) {
            if (round == m_round) { // otherwise it was forgotten
                take(std::move(answer));
            }
        });
    }
    /// Makes the next `keepUp` poll at once. Call after a change.
    void askSoon() { m_askedAt.reset(); }
    /// Drops the value, and the reply to a request that is under way.
    void forget()
    {
        ++m_round;
        m_isAsking = false;
        m_value.reset();
        m_error.reset();
        m_readAt.reset();
        m_askedAt.reset();
    }

private:
    void take(Result<T> answer)
    {
        m_isAsking = false;
        if (answer) {
            m_value = *std::move(answer);
            m_error.reset();
            m_readAt = m_clock.now();
        } else {
            m_error = std::move(answer).error();
        }
        m_onChange();
    }

    QWidget& m_pane;
    const Clock& m_clock;
    Ask m_ask;
    std::function<void()> m_onChange;
    Millis m_every;
    std::optional<T> m_value;
    std::optional<Error> m_error;
    std::optional<TimePoint> m_readAt;
    std::optional<TimePoint> m_askedAt;
    int m_round = 0; ///< counts the calls of `forget`
    bool m_isAsking = false;
};

} // namespace quorate::ui
