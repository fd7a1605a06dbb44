// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/HostBackups.h"

#include "core/base/ShellQuote.h"
#include "core/platform/described/Jobs.h"
#include "core/ssh/Diagnosis.h"

#include <QDir>
#include <QRegularExpression>

namespace quorate::platform::described {
namespace {

constexpr const char* kListBackups = R"sh(cd "$QUORATE_DIR/backups" 2>/dev/null || exit 0
for q_file in ../jobs/*; do [ -e "$q_file/result.0" ] || echo "unfinished ${q_file##*/}"; done
for q_file in *; do [ ! -f "$q_file" ] || echo "file $(($(wc -c <"$q_file"))) $(date -r "./$q_file" +%s) $q_file"; done
)sh";

/// The id comes from the node and becomes part of a local path.
Result<QByteArray> backupPath(const QString& id)
{
    if (id.startsWith(u'.') || id.isEmpty() || id != plainName(id)) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-backup-id"),
                    QStringLiteral("\"%1\" is not the name of a backup").arg(id));
    }
    return shellQuote(QLatin1String("backups/") + id);
}

/// Leaves out the files of other systems, and those of jobs that have failed or are still running.
std::vector<product::Backup> backupsFrom(const QString& listing, const NodeId& node,
                                         const QStringList& names, const QDir& folder)
{
    static const QRegularExpression file(QStringLiteral(R"(^file (\d{1,18}) (\d{1,11}) (\S+)$)"),
                                         QRegularExpression::MultilineOption);
    const QStringList lines = listing.split(u'\n');
    const QString prefix = plainName(node.value + u'-');
    std::vector<product::Backup> backups;
    for (const QRegularExpressionMatch& match : file.globalMatch(listing)) {
        const QString id = match.captured(3);
        const auto isFinished = [&](const QString& name) {
            const QString suffix = plainName(u'-' + name);
            return id.endsWith(suffix)
                   && !lines.contains(QLatin1String("unfinished ")
                                      + id.chopped(suffix.size()).mid(prefix.size()));
        };
        if (!backupPath(id) || !id.startsWith(prefix) || std::ranges::none_of(names, isFinished)) {
            continue;
        }
        const qint64 size = match.captured(1).toLongLong();
        // A copy gets this name only after its SHA-256 has been verified.
        const QFileInfo copy(folder.filePath(id));
        backups.push_back({.node = node,
                           .nodeName = node.value,
                           .id = id,
                           .createdAt = TimePoint(Seconds(match.captured(2).toLongLong())),
                           .sizeBytes = size,
                           .path = copy.isFile() ? copy.filePath() : QString(),
                           .complete = copy.isFile() && copy.size() == size});
    }
    return backups;
}

} // namespace

QStringList HostBackups::namesIn(const systems::Definition& definition)
{
    QStringList names;
    for (const auto& [id, action] : definition.actions) {
        if (!action.backup.isEmpty()) {
            names.append(action.backup);
        }
    }
    return names;
}

Async<std::vector<product::Backup>> HostBackups::backups(NodeId node, QString folder,
                                                         std::stop_token stop)
{
    return andThen(m_hosts.run(node, kListBackups, kRequestTimeout, std::move(stop)),
                   [node, folder, names = namesIn(*m_hosts.definition())](
                       const ssh::Output& output) -> Result<std::vector<product::Backup>> {
                       return backupsFrom(QString::fromUtf8(output.text), node, names, folder);
                   });
}

Async<QString> HostBackups::fetchBackup(NodeId node, QString id, QString folder,
                                        std::stop_token stop)
{
    const auto source = backupPath(id);
    const auto route = m_hosts.transfer(node, std::move(stop));
    if (!source || !route) {
        return ready<QString>(fail(source ? route.error() : source.error()));
    }
    QDir().mkpath(folder); // if this fails, so does the download
    const QString path = QDir(folder).filePath(id);
    return andThen(ssh::download(*route, nodeScript() + "q_send " + *source, path),
                   [path](const QString&) -> Result<QString> { return path; });
}

Async<bool> HostBackups::removeBackup(NodeId node, QString id, IdempotencyKey, std::stop_token stop)
{
    const auto path = backupPath(id);
    if (!path) {
        return ready<bool>(fail(path.error()));
    }
    return andThen(m_hosts.run(node, "rm -f \"$QUORATE_DIR\"/" + *path, kRequestTimeout,
                               std::move(stop), {.readsOnly = false}),
                   [node, id](const ssh::Output& output) -> Result<bool> {
                       if (output.status != 0) {
                           return fail(ErrorKind::Server, QStringLiteral("backup-not-removed"),
                                       QStringLiteral("%1 cannot be removed from %2: %3")
                                           .arg(id, node.value,
                                                ssh::lastLines(QString::fromUtf8(output.text))));
                       }
                       return true;
                   });
}

} // namespace quorate::platform::described
