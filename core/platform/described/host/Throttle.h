// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Async.h"

#include <deque>
#include <functional>

namespace quorate::platform::described {

/// Limits how much work is under way at once. The rest starts in the order of the requests, so its
/// timeouts do not run while it waits. Results are Cancelled once this object is destroyed.
class Throttle final : public QObject {
public:
    explicit Throttle(std::size_t atOnceMax)
        : m_free(atOnceMax)
    {}

    [[nodiscard]] bool isFull() const { return m_free == 0; }

    template <typename T>
    [[nodiscard]] Async<T> run(std::function<Async<T>()> start)
    {
        const Resolver<T> out;
        m_waiting.emplace_back([this, out, start = std::move(start)] {
            deliver(start(), this, [this, out](Result<T> result) {
                ++m_free;
                startNext();
                out.resolve(std::move(result));
            });
        });
        startNext();
        return out.future();
    }

private:
    void startNext()
    {
        if (isFull() || m_waiting.empty()) {
            return;
        }
        --m_free;
        const std::function<void()> start = std::move(m_waiting.front());
        m_waiting.pop_front();
        start();
    }

    std::size_t m_free;
    std::deque<std::function<void()>> m_waiting;
};

} // namespace quorate::platform::described
