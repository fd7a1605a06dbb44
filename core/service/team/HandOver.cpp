// SPDX-License-Identifier: GPL-3.0-or-later
// The part of RunServiceImpl that gives a run to a colleague.
#include "core/platform/feature/RunRecords.h"
#include "core/service/run/RunServiceImpl.h"
#include "core/service/run/Runner.h"

#include <QPointer>

namespace quorate::service {
namespace {

/// Empty if the hosts know nothing of the run.
platform::StoredRun storedRunOf(ClusterService* cluster, const run::Lineage& lineage)
{
    const auto records = cluster != nullptr ? cluster->platform().offered<platform::RunRecords>()
                                            : fail(cancelledError());
    for (const platform::StoredRun& stored :
         records ? (*records)->known() : std::vector<platform::StoredRun>()) {
        if (stored.highest.origin == lineage.origin) {
            return stored;
        }
    }
    return {};
}

} // namespace

bool RunServiceImpl::canHandOver(const RunId& id) const
{
    const RunViewPtr shown = view(id);
    ClusterService* cluster = shown ? m_registry.service(shown->cluster.id) : nullptr;
    return cluster != nullptr && !run::isEnded(shown->phase) && !shown->scheduledFor
           && cluster->platform().offered<platform::RunRecords>().has_value();
}

Async<bool> RunServiceImpl::handOver(const RunId& id)
{
    const RunViewPtr shown = view(id);
    const QPointer<ClusterService> cluster =
        shown ? m_registry.service(shown->cluster.id) : nullptr;
    const auto refresh = [cluster, id](bool) {
        return cluster ? cluster->refresh() : ready<StatusPtr>(fail(unknownRun(id)));
    };
    const Resolver<bool> released;
    deliver(isDrivenHere(id) ? ready<StatusPtr>(StatusPtr()) : refresh(true), this,
            [this, id, released](const Result<StatusPtr>&) {
                const Result<void> given =
                    canHandOver(id) ? give(id, run::RunCommand::HandOver, {})
                                    : fail(ErrorKind::Precondition, QStringLiteral("not-offered"),
                                           Text::tr("Run %1 cannot be handed over").arg(id.value),
                                           Text::tr("This is possible only while a run is under "
                                                    "way, on hosts that have a shell"));
                deliver(given ? whenReleased(m_book, id) : ready<bool>(fail(given.error())), this,
                        [this, id, released](const Result<bool>& result) {
                            static_cast<void>(withdraw(id)); // it also expires by itself
                            released.resolve(result);
                        });
            });
    return andThen(
        andThen(released.future(), refresh), [cluster, shown](const StatusPtr&) -> Result<bool> {
            const platform::StoredRun stored = storedRunOf(cluster, shown->lineage);
            if (stored.record.isHandedOver || stored.highest.number > shown->lineage.epoch) {
                return true;
            }
            return fail(ErrorKind::Transport, QStringLiteral("hand-over-unconfirmed"),
                        Text::tr("Run %1 has stopped, but no host has confirmed the hand-over")
                            .arg(shown->id.value),
                        Text::tr("Check the connection and try again. A colleague can also take "
                                 "over once the lease has expired"));
        });
}

/// A run with a driver learns of its successor by itself.
void RunServiceImpl::endReplacedRuns(const ClusterId& cluster)
{
    std::vector<Entry> unfinished; // a copy, as ending a run reloads the entries
    std::ranges::copy_if(m_book.entries(), std::back_inserter(unfinished), [&](const Entry& entry) {
        return entry.row.cluster == cluster && entry.view && !entry.row.ended
               && !isDrivenHere(entry.id());
    });
    for (const Entry& entry : unfinished) {
        const Epoch highest = storedRunOf(m_registry.service(cluster), entry.view->lineage).highest;
        if (highest.number <= entry.view->lineage.epoch) {
            continue;
        }
        const auto driven = storedPlan(entry.row).and_then(
            [&](const procedure::Plan& plan) { return drive(entry.row, plan, std::nullopt); });
        if (driven
            && !((*driven)->runner->load(&m_book.replays())
                 && (*driven)->runner->giveWay(platform::takenOverError(highest)))) {
            forget(entry.id());
        }
    }
}

} // namespace quorate::service
