// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Resolver.h"

#include <QObject>

#include <atomic>
#include <memory>
#include <optional>
#include <type_traits>
#include <utility>
#include <vector>

namespace quorate {

namespace detail {
/// Returns the value of a finished future. QFuture::takeResult would reset the shared state, so a
/// QPromise destroyed later would see it as unfinished and run the continuation again (Qt 6.4).
template <typename T>
[[nodiscard]] T takeValue(const QFuture<T>& future)
{
    if constexpr (std::is_copy_constructible_v<T>) {
        return future.result();
    } else {
        return std::move(const_cast<T&>(*future.constBegin()));
    }
}

template <typename T>
[[nodiscard]] Result<T> takeResult(const QFuture<Result<T>>& future)
{
    if (future.isCanceled() || future.resultCount() == 0) {
        return fail(cancelledError());
    }
    return takeValue(future);
}

/// What follows a future. It hides the types of the result and of the caller's function, so that
/// Qt's continuations and watchers are compiled only once.
class Continuation {
public:
    virtual ~Continuation() = default;
    virtual void run() = 0;
};

/// Runs `next` once, even if the promise was dropped, which a plain `then` ignores.
void whenDone(QFuture<void> future, std::unique_ptr<Continuation> next);
/// The same from the event loop of `context`, unless that object is destroyed first.
void whenDone(const QFuture<void>& future, QObject* context, std::unique_ptr<Continuation> next);

template <typename T, typename Use>
[[nodiscard]] std::unique_ptr<Continuation> passingResult(Async<T> future, Use use)
{
    struct Passing final : Continuation {
        Passing(Async<T>&& from, Use&& to)
            : source(std::move(from))
            , receiver(std::move(to))
        {}
        void run() override { receiver(takeResult<T>(source)); }

        Async<T> source;
        Use receiver;
    };
    // make_unique would compile another unique_ptr for each caller.
    return std::unique_ptr<Continuation>(new Passing(std::move(future), std::move(use)));
}

/// Calls `use(Result<T>)` once, on the thread that finishes `future` or drops its promise.
template <typename T, typename Use>
void onAnswer(QFuture<tl::expected<T, Error>> future, Use use)
{
    whenDone(QFuture<void>(future), passingResult<T>(future, std::move(use)));
}

template <typename T>
void resolveWith(Async<T> from, Resolver<T> to)
{
    onAnswer<T>(std::move(from), [to](Result<T> answer) { to.resolve(std::move(answer)); });
}

template <typename T, typename Next>
auto callWith(Next& next, Result<T> result)
{
    if constexpr (std::is_void_v<T>) {
        return next();
    } else {
        return next(*std::move(result));
    }
}

/// The value type that a continuation returns: the T of Async<T> or Result<T>.
template <typename Returned>
struct HandedOn {
    static constexpr bool isAsync = false;
    using type = typename Returned::value_type;
};
template <typename T>
struct HandedOn<QFuture<tl::expected<T, Error>>> {
    static constexpr bool isAsync = true;
    using type = T;
};
} // namespace detail

/// Calls `next(T)` if `first` succeeds; `next` returns Async<U> or Result<U>. An error
/// short-circuits. Runs on the thread that finishes `first`, or immediately if it already has.
template <typename T, typename Next>
[[nodiscard]] auto andThen(QFuture<tl::expected<T, Error>> first, Next next)
{
    using Handed = detail::HandedOn<decltype(detail::callWith<T>(next, Result<T>(fail(Error{}))))>;
    using U = typename Handed::type;
    Resolver<U> out;
    detail::onAnswer<T>(std::move(first), [out, next = std::move(next)](Result<T> result) mutable {
        if (!result) {
            out.resolve(fail(std::move(result).error()));
            return;
        }
        auto returned = detail::callWith<T>(next, std::move(result));
        if constexpr (Handed::isAsync) {
            detail::resolveWith<U>(std::move(returned), out);
        } else {
            out.resolve(std::move(returned));
        }
    });
    return out.future();
}

/// Calls `handle(Result<T>)` on the thread of `context` when the result arrives, unless `context`
/// is destroyed first. Must be called on that thread.
template <typename T, typename Handle>
void deliver(QFuture<tl::expected<T, Error>> future, QObject* context, Handle handle)
{
    detail::whenDone(QFuture<void>(future), context,
                     detail::passingResult<T>(future, std::move(handle)));
}

/// Collects all results, including errors, in input order. An empty list is ready immediately.
template <typename T>
[[nodiscard]] QFuture<std::vector<Result<T>>>
all(std::vector<QFuture<tl::expected<T, Error>>> futures)
{
    struct State {
        QPromise<std::vector<Result<T>>> promise;
        std::vector<std::optional<Result<T>>> results;
        std::atomic_size_t left = 0;
    };
    auto state = std::make_shared<State>();
    state->promise.start();
    state->results.resize(futures.size());
    state->left = futures.size();
    auto finish = [state] {
        std::vector<Result<T>> results;
        for (auto& result : state->results) {
            results.push_back(*std::move(result));
        }
        state->promise.addResult(std::move(results));
        state->promise.finish();
    };
    if (futures.empty()) {
        finish();
    }
    for (std::size_t index = 0; index < futures.size(); ++index) {
        detail::onAnswer<T>(std::move(futures[index]), [state, index, finish](Result<T> result) {
            state->results[index] = std::move(result);
            if (state->left.fetch_sub(1) == 1) {
                finish();
            }
        });
    }
    return state->promise.future();
}

} // namespace quorate
