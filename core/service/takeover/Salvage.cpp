// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/takeover/Salvage.h"

#include "core/platform/feature/KeptBackups.h"
#include "core/procedure/Parameters.h"
#include "core/procedure/StepEffects.h"
#include "core/product/BackupRecord.h"
#include "core/run/Queries.h"

#include <QPointer>

namespace quorate::service {
namespace {

/// With its secrets. `shown` gets it without them.
Async<QString> outputOfJob(ClusterService& cluster, const procedure::PlanStep& step,
                           const QString& key, const std::shared_ptr<QString>& shown)
{
    const ActTarget target{step.node};
    const auto status =
        andThen(cluster.platform().probe(target, *step.act, platform::IdempotencyKey{key}, {}, {}),
                [alive = QPointer(&cluster), target, key](ProbeOutcome outcome) {
                    return alive && outcome == ProbeOutcome::Done
                               ? alive->platform().follow(target, OperationId{key}, {})
                               : ready<OperationStatus>(fail(cancelledError()));
                });
    return andThen(status, [shown](const OperationStatus& job) -> Result<QString> {
        *shown = job.output;
        return job.unfiltered.isEmpty() ? job.output : job.unfiltered;
    });
}

Error backupNotOnHost()
{
    return makeError(ErrorKind::NotFound, QStringLiteral("backup-unknown"),
                     Text::tr("The host has no copy"));
}

/// Resolves to its path. The node may have been upgraded since, so the plan says what it holds.
Async<QString> backupOfJob(ClusterService& cluster, const procedure::Plan& plan, const NodeId& node,
                           QString key, TimePoint takenAt, const std::stop_token& stop)
{
    using platform::KeptBackups;
    const auto listed =
        platform::askOffered<KeptBackups>(cluster.platform(), [&](KeptBackups& kept) {
            return kept.backups(node, plan.backupFolder, stop);
        });
    const auto fetched = andThen(
        listed, [alive = QPointer(&cluster), node, stop, folder = plan.backupFolder,
                 part = key.replace(u'/', u'-')](const std::vector<product::Backup>& backups) {
            const auto own = std::ranges::find_if(
                backups, [&part](const product::Backup& each) { return each.id.contains(part); });
            return !alive || own == backups.end()
                       ? ready<QString>(fail(backupNotOnHost()))
                       : platform::askOffered<KeptBackups>(
                           alive->platform(), [&](KeptBackups& kept) {
                               return kept.fetchBackup(node, own->id, folder, stop);
                           });
        });
    return andThen(fetched, [plan, node, takenAt](const QString& path) {
        product::Backup backup = product::backupAt(path);
        backup.node = node;
        backup.createdAt = takenAt;
        backup.version = plan.sourceVersions.at(node);
        backup.origin.name = plan.cluster.name;
        backup.origin.system = plan.cluster.system.id;
        backup.origin.clusterKey = plan.reportedId;
        backup.origin.hosts.clear();
        for (const auto& [host, version] : plan.sourceVersions) {
            backup.origin.hosts.append(host.value);
        }
        return product::saveRecord(backup).map([&path] { return path; });
    });
}

Text backupWhereabouts(const Result<QString>& path, const NodeId& node)
{
    return path ? Text::tr("The backup was downloaded again from %1, to %2").arg(node.value, *path)
                : Text::tr("The backup cannot be downloaded from %1: %2. To restore it, you need "
                           "the copy on the computer that made it")
                      .arg(node.value, path.error().message);
}

bool isNeededFromAll(const procedure::Plan& plan, int current, const QString& value)
{
    return std::any_of(plan.steps.begin() + std::max(current, 0), plan.steps.end(),
                       [&value](const procedure::PlanStep& step) {
                           const act::Command* command = commandIn(step.act);
                           return command != nullptr
                                  && procedure::detail::usesValue(*command,
                                                                  QLatin1String("all-") + value);
                       });
}

} // namespace

Async<Salvage> salvage(ClusterService& cluster, const procedure::Plan& made,
                       const run::RunState& state, const Salvage& found,
                       const std::stop_token& stop)
{
    const auto plan = std::make_shared<const procedure::Plan>(run::planOf(made, state));
    const auto gathered = std::make_shared<Salvage>(found);
    Async<bool> done = ready<bool>(true);
    for (std::size_t at = 0; at < plan->steps.size(); ++at) {
        const procedure::PlanStep& step = plan->steps[at];
        const bool isBackup = effectsOf(step).backsUp;
        const bool hasKey = state.jobKeys.contains(step.id);
        if ((!hasKey && state.steps[at].state != run::StepState::Done)
            || (!isBackup && step.data.capture.isEmpty()) || found.values.contains(step.id)
            || found.downloaded.contains(step.id)) {
            continue;
        }
        const NodeId node = step.node.value_or(plan->order.front());
        const bool isJob = hasKey && commandIn(step.act) != nullptr && commandIn(step.act)->isJob;
        const auto shown = std::make_shared<QString>();
        const Resolver<bool> out;
        deliver(
            !isJob     ? ready<QString>(fail(backupNotOnHost()))
            : isBackup ? backupOfJob(cluster, *plan, node, state.jobKeys.at(step.id),
                                     state.steps[at].startedAt.value_or(plan->plannedAt), stop)
                       : outputOfJob(cluster, step, state.jobKeys.at(step.id), shown),
            &cluster, [=, current = state.current](const Result<QString>& answer) {
                if (isBackup) {
                    gathered->backups[step.id] = backupWhereabouts(answer, node);
                    if (answer) {
                        gathered->downloaded.insert(step.id);
                    }
                } else if (const auto value =
                               run::valueIn(*plan, step, answer.value_or(QString()))) {
                    gathered->values[step.id] = *value;
                    if (run::valueIn(*plan, step, *shown) != value) {
                        gathered->secrets.insert(step.id);
                    }
                } else if (isNeededFromAll(*plan, current, step.data.capture)) {
                    out.resolve(fail(
                        ErrorKind::Precondition, QStringLiteral("value-lost"),
                        Text::tr("The run needs the result of \"%1\", which cannot be read from %2")
                            .arg(step.title, node.value),
                        Text::tr("Restore the connection to that host, or discard the run and plan "
                                 "again")));
                }
                out.resolve(true);
            });
        done = andThen(done, [next = out.future()](bool) { return next; });
    }
    return andThen(done, [gathered](bool) { return Result<Salvage>(*gathered); });
}

} // namespace quorate::service
