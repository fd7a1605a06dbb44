// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/Async.h"

#include <QFutureWatcher>

namespace quorate::detail {

void whenDone(QFuture<void> future, std::unique_ptr<Continuation> next)
{
    // Qt may keep its copies for as long as the promise exists, but what `next` has captured must
    // end with its call.
    const auto runOnce = [owner =
                              std::make_shared<std::unique_ptr<Continuation>>(std::move(next))] {
        if (const std::unique_ptr<Continuation> taken = std::move(*owner)) {
            taken->run();
        }
    };
    future.then([runOnce] { runOnce(); }).onCanceled([runOnce] { runOnce(); });
}

void whenDone(const QFuture<void>& future, QObject* context, std::unique_ptr<Continuation> next)
{
    auto* watcher = new QFutureWatcher<void>(context);
    QObject::connect(watcher, &QFutureWatcherBase::finished, context,
                     [watcher, next = std::move(next)] {
                         watcher->deleteLater();
                         next->run();
                     });
    watcher->setFuture(future);
}

} // namespace quorate::detail
