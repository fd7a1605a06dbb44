// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/change/Renaming.h"

#include "core/product/BackupRecord.h"
#include "core/service/change/BackupChanges.h"
#include "core/service/cluster/Instances.h"

#include <QDir>

#include <algorithm>

namespace quorate::service {
namespace {

/// Two clusters may have one folder: up to release 0.6 they could have one name.
bool isDownloadOf(const ClusterFile& cluster, const product::Backup& backup)
{
    const product::BackupOrigin& origin = backup.origin;
    const auto isItsNode = [&](const ClusterFileNode& node) {
        return origin.name.isEmpty() ? backup.id.startsWith(node.id.value + u'-')
                                     : origin.hosts.contains(node.id.value);
    };
    return std::ranges::any_of(cluster.nodes, isItsNode)
           && (origin.name.isEmpty()
               || (origin.name == cluster.name && origin.system == cluster.system.id));
}

Result<void> moveDownload(product::Backup backup, const QDir& to, const QString& name)
{
    const QString former = std::exchange(backup.path, to.filePath(backup.id));
    const bool hasRecord = !std::exchange(backup.origin.name, name).isEmpty();
    const bool stays = QFileInfo(former) == QFileInfo(backup.path);
    const Error unmoved = makeError(ErrorKind::Storage, QStringLiteral("backup-not-moved"),
                                    Text::tr("Cannot move %1 to %2").arg(former, to.path()));
    if (!stays && QFile::exists(backup.path)) { // its record must not be replaced
        return fail(unmoved);
    }
    auto recorded = makePrivateFolder(to.path()).and_then(
        [&] { return hasRecord ? product::saveRecord(backup) : Result<void>(); });
    if (!recorded || stays) {
        return recorded;
    }
    if (!QFile::rename(former, backup.path)) {
        return fail(unmoved);
    }
    if (hasRecord) {
        QFile::remove(former + QLatin1String(".json"));
    }
    return {};
}

} // namespace

Result<void> prepareRename(const Context& context, const store::ClusterProfile& cluster,
                           const QString& name)
{
    if (context.hasActiveRun(cluster.id)) { // its plan names the folder
        return fail(ErrorKind::Precondition, QStringLiteral("run-active"),
                    Text::tr("This cluster has an unfinished run"),
                    Text::tr("Wait for the run to finish, or cancel it"));
    }
    const auto known = context.store.clusters().profiles();
    auto done =
        known.and_then([&](const auto& all) { return checkNameFree(all, name, cluster.id); });
    if (!done) {
        return done;
    }
    const auto folderOf = [&context](const store::ClusterProfile& of) {
        return backupFolder(context.home, {.id = of.id, .name = of.file.name});
    };
    const bool isShared = std::ranges::count(*known, folderOf(cluster), folderOf) > 1;
    const QDir from(folderOf(cluster));
    const QDir to(backupFolder(context.home, {.id = cluster.id, .name = name}));
    QFileInfoList files = from.entryInfoList(QDir::Files);
    files.removeIf([&from](const QFileInfo& file) { // a record goes with its backup
        return file.suffix() == u"json" && from.exists(file.completeBaseName());
    });
    for (const QFileInfo& file : std::as_const(files)) {
        const product::Backup backup = product::backupAt(file.filePath());
        const bool isOfOther =
            !backup.origin.name.isEmpty() && backup.origin.name != cluster.file.name;
        if (done && (isShared ? isDownloadOf(cluster.file, backup) : !isOfOther)) {
            done = moveDownload(backup, to, name);
        }
    }
    QDir().rmdir(from.path()); // only if it is empty
    return done;
}

} // namespace quorate::service
