// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/Async.h"

#include <QFutureWatcher>

namespace quorate::detail {

void whenDone(QFuture<void> future, std::unique_ptr<Continuation> next)
{
    const std::shared_ptr<Continuation> shared = std::move(next);
    future.then([shared] { shared->run(); }).onCanceled([shared] { shared->run(); });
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
