// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/change/BackupChanges.h"

#include "core/domain/PlatformFacts.h"
#include "core/platform/feature/KeptBackups.h"
#include "core/service/cluster/StatusWords.h"

#include <QRegularExpression>

#include <algorithm>

namespace quorate::service {

using Backups = std::vector<product::Backup>;

QString backupFolder(const QString& home, const ClusterIdentity& cluster)
{
    static const QRegularExpression others(QStringLiteral("[^A-Za-z0-9._-]+"));
    QString name = cluster.name;
    name.replace(others, QStringLiteral("-"));
    while (name.startsWith(QLatin1Char('.'))) {
        name.remove(0, 1);
    }
    return home + QStringLiteral("/backups/") + (name.isEmpty() ? cluster.id.value : name.left(80));
}

Async<Backups> lookAtBackups(ClusterService& cluster, const QString& folder)
{
    const auto offered = cluster.platform().offered<platform::KeptBackups>();
    if (!offered) {
        return ready<Backups>(fail(offered.error()));
    }
    std::vector<Async<Backups>> asked;
    for (const NodeRecord& node : cluster.status()->snapshot->nodes) {
        if (!node.address.isEmpty()) {
            asked.push_back((*offered)->backups(node.id, folder, {}));
        }
    }
    Resolver<Backups> out;
    all<Backups>(std::move(asked)).then([out, folder](const std::vector<Result<Backups>>& answers) {
        Backups together;
        std::optional<Error> error;
        for (const Result<Backups>& answer : answers) {
            if (answer) {
                together.insert(together.end(), answer->begin(), answer->end());
            } else {
                error = answer.error();
                error->cure = Text::tr("Downloaded backups are stored in %1").arg(folder);
            }
        }
        std::ranges::stable_sort(together, std::greater<>{}, &product::Backup::createdAt);
        const bool nobody = std::ranges::none_of(
            answers, [](const Result<Backups>& answer) { return answer.has_value(); });
        out.resolve(nobody && error ? Result<Backups>(fail(*error)) : std::move(together));
    });
    return out.future();
}

product::BackupState backupState(const Backups& backups, const ClusterStatus& status,
                                 const QString& folder, TimePoint now)
{
    product::BackupState state = product::judgeBackups(backups, now);
    if (const Text silence = silenceText(status); !silence.isEmpty()) {
        state.severity = std::max(state.severity, Severity::Warning);
        state.text = Text::sentences(
            {state.text, silence, Text::tr("Downloaded backups are stored in %1").arg(folder)});
    }
    return state;
}

bool holdsAllData(const ClusterStatus& status, const NodeId& node)
{
    const NodeKind& kind = kindOf(status.assessment.kinds, node);
    return kind.isVoter && kind.isUpgraded;
}

Change takeBackups(const ClusterStatus& status, const std::vector<NodeId>& nodes,
                   const QString& folder)
{
    Change change;
    change.title = nodes.size() == 1 ? Text::tr("Create a backup")
                                     : Text::tr("Back up %1 nodes").arg(nodes.size());
    const bool usesSsh = factsOf(status.identity.platform).usesSsh;
    change.consequence =
        (usesSsh ? Text::tr("The service is not interrupted. The backup will be downloaded to %1. "
                            "Quorate does not encrypt it.")
                 : Text::tr("No users are disconnected. The backup and its key will be downloaded "
                            "to %1. Anyone with both files can read the backup."))
            .arg(folder);
    for (const NodeId& id : nodes) {
        const NodeRecord* node = status.snapshot->node(id);
        const QString name = node == nullptr || node->name.isEmpty() ? id.value : node->name;
        ChangeStep step;
        step.title = Text::tr("Back up %1").arg(name);
        step.request = usesSsh ? Text::tr("Run the take-backup action on %1").arg(name)
                               : QStringLiteral("POST /backups → %1").arg(name);
        step.target.node = id;
        step.act = act::TakeBackup{folder};
        step.whom = name;
        change.steps.push_back(std::move(step));
    }
    return change;
}

Change removeBackups(const Backups& backups)
{
    Change change;
    change.title = Text::tr("Remove %n backups from the nodes", "Remove %n backup from its node",
                            backups.size());
    change.consequence = Text::tr("Removed backups can no longer be restored from the nodes. "
                                  "Copies on this computer are not deleted.");
    change.destructive = std::ranges::any_of(
        backups, [](const product::Backup& backup) { return !backup.complete; });
    if (change.destructive) {
        change.risks.append(
            Text::tr("Backups without a complete copy on this computer will be lost."));
    }
    for (const product::Backup& backup : backups) {
        ChangeStep step;
        step.title = Text::tr("Remove %1 from %2").arg(backup.id, backup.nodeName);
        // A backup on an SSH host is just a file, and has no version.
        step.request =
            backup.version.isNull()
                ? step.title
                : QStringLiteral("DELETE /backups/%1 → %2").arg(backup.id, backup.nodeName);
        step.target.node = backup.node;
        step.send = [backup](platform::Platform& platform, const platform::IdempotencyKey& key,
                             const std::stop_token& stop) {
            auto removed = platform::askOffered<platform::KeptBackups>(
                platform, [&](platform::KeptBackups& of) {
                    return of.removeBackup(backup.node, backup.id, key, stop);
                });
            return andThen(std::move(removed), [](bool) -> Result<OperationStatus> {
                OperationStatus status;
                status.state = OperationStatus::State::Succeeded;
                return status;
            });
        };
        change.steps.push_back(std::move(step));
    }
    return change;
}

} // namespace quorate::service
