// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/nodeadmin/BackupDownload.h"

#include "core/base/NewFile.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

namespace quorate::platform::nodeadmin {
namespace {

constexpr qint64 kKeyBytesMax = 1024 * 1024; // a key file is a few kilobytes
constexpr Millis kIdle{30'000};              // a list call's budget (docs/limits.md)
constexpr int kPagesMax = 100;               // when listing backups

Error storageError(const QString& path, const Text& reason)
{
    return makeError(ErrorKind::Storage, QStringLiteral("backup-not-written"),
                     Text::tr("Cannot write %1: %2").arg(path, reason),
                     Text::tr("Choose a writable folder with enough free space"));
}

QString fileNamePart(const QString& text)
{
    QString safe = text.left(100);
    for (QChar& c : safe) {
        const bool plain = c.unicode() < 0x80 && (c.isLetterOrNumber() || c == QLatin1Char('-'));
        if (!plain) {
            c = QLatin1Char('_');
        }
    }
    return safe;
}

QString backupPath(const QString& id, const char* what)
{
    return QStringLiteral("/backups/%1/%2")
        .arg(QString::fromLatin1(QUrl::toPercentEncoding(id)), QString::fromLatin1(what));
}

/// An empty `sha256` skips the checksum test.
Async<bool> downloadFile(const std::shared_ptr<NodeClient>& node, net::HttpRequest request,
                         const QString& path, const QByteArray& sha256, std::stop_token stop)
{
    auto file = std::make_shared<DownloadedFile>(path, Readers::Owner, "backup-not-written");
    if (auto opened = file->open(); !opened) {
        return ready<bool>(fail(opened.error()));
    }
    request.limits.total = Millis(0);
    request.limits.idle = kIdle;
    request.sink = [file](const QByteArray& part) { return file->append(part); };
    return andThen(
        node->send(std::move(request), std::move(stop)),
        [file, sha256](const net::HttpResponse&) -> Result<bool> {
            if (!sha256.isEmpty() && file->sha256() != sha256) {
                return fail(
                    ErrorKind::Protocol, QStringLiteral("backup-corrupt"),
                    Text::tr(
                        "The downloaded backup does not match the checksum that the node reported"),
                    Text::tr("Create the backup again"));
            }
            return file->commit().map([] { return true; });
        });
}

Async<BackupAnswer> findBackup(std::shared_ptr<NodeClient> node, QString id, QString cursor,
                               int pagesLeft, std::stop_token stop)
{
    const QString path = cursor.isEmpty()
                             ? QStringLiteral("/backups")
                             : QStringLiteral("/backups?cursor=")
                                   + QString::fromLatin1(QUrl::toPercentEncoding(cursor));
    return andThen(node->getJson(path, stop),
                   [node, id, pagesLeft, stop](const QJsonObject& object) -> Async<BackupAnswer> {
                       auto page = decodeBackups(object);
                       if (!page) {
                           return ready<BackupAnswer>(fail(page.error()));
                       }
                       for (const BackupAnswer& backup : page->items) {
                           if (backup.id == id) {
                               return ready<BackupAnswer>(backup);
                           }
                       }
                       if (page->nextCursor.isEmpty() || pagesLeft <= 1) {
                           return ready<BackupAnswer>(
                               fail(ErrorKind::NotFound, QStringLiteral("backup-unknown"),
                                    Text::tr("The node does not list backup %1").arg(id)));
                       }
                       return findBackup(node, id, page->nextCursor, pagesLeft - 1, stop);
                   });
}

} // namespace

bool BackupFiles::exist() const { return QFile::exists(content) && QFile::exists(key); }

BackupFiles backupFiles(const QString& folder, const QString& node, const QString& backupId)
{
    const QString base = QStringLiteral("%1-%2").arg(fileNamePart(node), fileNamePart(backupId));
    const QDir dir(folder);
    return {dir.filePath(base + QStringLiteral(".backup")),
            dir.filePath(base + QStringLiteral(".key"))};
}

Async<BackupFiles> downloadBackup(std::shared_ptr<NodeClient> node, QString backupId,
                                  QString folder, std::stop_token stop)
{
    const BackupFiles files = backupFiles(folder, node->id().value, backupId);
    if (!QDir().mkpath(folder)) {
        return ready<BackupFiles>(
            fail(storageError(folder, Text::tr("the folder cannot be created"))));
    }
    auto content = andThen(
        findBackup(node, backupId, {}, kPagesMax, stop),
        [node, files, stop](const BackupAnswer& listed) {
            auto request = node->request("GET", backupPath(listed.id, "content"));
            request.limits.bodyBytesMax = listed.sizeBytes;
            return downloadFile(node, std::move(request), files.content, listed.sha256, stop);
        });
    auto key = andThen(std::move(content), [node, files, backupId, stop](bool) {
        auto request = node->request("GET", backupPath(backupId, "key"));
        request.limits.bodyBytesMax = kKeyBytesMax;
        return downloadFile(node, std::move(request), files.key, {}, stop);
    });
    return andThen(std::move(key), [files](bool) -> Result<BackupFiles> { return files; });
}

} // namespace quorate::platform::nodeadmin
