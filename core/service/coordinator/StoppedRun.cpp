// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/coordinator/StoppedRun.h"

#include <QTimer>

namespace quorate::service {

std::optional<RunId> runReplacedBy(const RunBook& book, const procedure::Plan& plan)
{
    const auto active = book.activeInStore(plan.cluster.id);
    const RunViewPtr view = active ? book.view(*active) : nullptr;
    return isRepair(plan.purpose) && view && view->attention ? active : std::nullopt;
}

Async<bool> whenReleased(const RunBook& book, const RunId& id)
{
    static constexpr Millis kReleasePoll{100}; // another process sends no signal
    const Resolver<bool> out;
    auto* timer = new QTimer(&book.service());
    auto look = [&book, timer, out, id, waited = Millis(0)]() mutable {
        const bool isOver = !book.isOurs(id) && !book.isDrivenElsewhere(id);
        waited += kReleasePoll;
        if (!isOver && waited < kTakenUpLimit) {
            return;
        }
        timer->stop();
        timer->deleteLater();
        out.resolve(
            isOver ? Result<bool>(true)
                   : fail(ErrorKind::Timeout, QStringLiteral("run-active"),
                          Text::tr("Run %1 is controlled by another Quorate process").arg(id.value),
                          Text::tr("Use that process, or close it first")));
    };
    QObject::connect(timer, &QTimer::timeout, timer, std::move(look));
    timer->start(kReleasePoll);
    return out.future();
}

Async<bool> endRunReplacedBy(const RunBook& book, const procedure::Plan& plan, const EndRun& end)
{
    const auto stopped = runReplacedBy(book, plan);
    if (!stopped) {
        return ready<bool>(false);
    }
    if (auto asked = end(*stopped); !asked) {
        return ready<bool>(fail(std::move(asked).error()));
    }
    return andThen(whenReleased(book, *stopped), [&book, cluster = plan.cluster.id](bool) {
        const Resolver<bool> out;
        deliver(book.service().releaseLeftLeases({cluster}), &book.service(),
                [out](const Result<int>&) { out.resolve(true); });
        return out.future();
    });
}

} // namespace quorate::service
