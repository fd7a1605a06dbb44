// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"

#include <QFuture>
#include <QPromise>

#include <atomic>
#include <memory>
#include <utility>

namespace quorate {

/// An asynchronous result: exactly one Result, or a Cancelled error if its producer was destroyed.
/// Finishes on the thread that created it and is consumed once (by andThen, deliver or all).
/// Cancellation propagates by std::stop_token, never through the future. See docs/adr/0002-async.md
/// for why we avoid coroutines and `.then(context, …)`.
template <typename T>
using Async = QFuture<Result<T>>;

template <typename T>
struct AsyncValue;
template <typename T>
struct AsyncValue<QFuture<tl::expected<T, Error>>> {
    using type = T;
};

inline Error cancelledError()
{
    return makeError(ErrorKind::Cancelled, QStringLiteral("cancelled"),
                     Text::tr("The request was cancelled"));
}

/// Returns a future that is already finished.
template <typename T>
[[nodiscard]] Async<T> ready(Result<T> result)
{
    QPromise<Result<T>> promise;
    promise.start();
    promise.addResult(std::move(result));
    promise.finish();
    return promise.future();
}

namespace detail {
/// What the copies of a Resolver share. Only this type is held by a shared_ptr, which would
/// otherwise be compiled for each type of result.
struct ResolverState {
    virtual ~ResolverState() = default;
    std::atomic_bool done = false;
};
} // namespace detail

/// The producer side of an Async. Copyable so that several handlers can race: the first `resolve`
/// wins and later ones are ignored.
template <typename T>
class Resolver {
public:
    Resolver()
        : m_state(std::unique_ptr<detail::ResolverState>(new State))
    {
        promise().start();
    }
    [[nodiscard]] Async<T> future() const { return promise().future(); }
    [[nodiscard]] bool isResolved() const { return m_state->done.load(); }
    bool resolve(Result<T> result) const
    {
        if (m_state->done.exchange(true)) {
            return false;
        }
        promise().addResult(std::move(result));
        promise().finish();
        return true;
    }

private:
    struct State final : detail::ResolverState {
        QPromise<Result<T>> promise;
    };
    [[nodiscard]] QPromise<Result<T>>& promise() const
    {
        return static_cast<State&>(*m_state).promise;
    }

    std::shared_ptr<detail::ResolverState> m_state;
};

} // namespace quorate
