// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Async.h"

#include <QThreadPool>

namespace quorate {

/// Runs `work`, which returns a T or a Result<T>, on the global thread pool. The result arrives on
/// the thread of `context`, or is Cancelled if `context` is destroyed. `work` must own everything
/// it uses.
template <typename T, typename Work>
[[nodiscard]] Async<T> inBackground(QObject* context, Work work)
{
    const Resolver<T> done;
    const Resolver<T> out;
    deliver(done.future(), context, [out](Result<T> result) { out.resolve(std::move(result)); });
    QThreadPool::globalInstance()->start(
        [done, work = std::move(work)]() mutable { done.resolve(work()); });
    return out.future();
}

} // namespace quorate
