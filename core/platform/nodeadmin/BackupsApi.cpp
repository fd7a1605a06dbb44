// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/nodeadmin/BackupsApi.h"

#include "core/base/Background.h"
#include "core/base/PlainFile.h"
#include "core/platform/nodeadmin/BackupDownload.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QFileInfo>
#include <QPointer>

#include <mutex>

namespace quorate::platform::nodeadmin {
namespace {

constexpr int kBackupsListed = 500; ///< one page of the API; nodes keep a handful

product::Backup readBackup(JsonReader& in, const NodeClientPtr& node, const QString& folder)
{
    product::Backup backup;
    backup.node = node->id();
    backup.nodeName = node->label();
    backup.id = in.string("id");
    backup.createdAt = in.time("createdAt");
    backup.version = Version::parse(in.string("version")).value_or(Version());
    backup.sizeBytes = in.integer("sizeBytes");
    backup.sha256 = QByteArray::fromHex(in.string("sha256").toLatin1());
    const BackupFiles files = backupFiles(folder, node->id().value, backup.id);
    if (QFileInfo::exists(files.content)) {
        backup.path = files.content;
        backup.complete =
            QFileInfo(files.key).size() > 0 && QFileInfo(files.content).size() == backup.sizeBytes;
    }
    return backup;
}

} // namespace

/// Caches the SHA-256 of local copies. A file is reread only if it has changed. Thread-safe.
class BackupsApi::Sums {
public:
    QByteArray of(const QString& path)
    {
        const std::lock_guard lock(m_mutex);
        auto& [changedAt, sum] = m_known[path];
        if (const QDateTime now = QFileInfo(path).metadataChangeTime();
            now != changedAt || sum.isEmpty()) {
            QFile file(path);
            QCryptographicHash hash(QCryptographicHash::Sha256);
            sum = openPlainFile(file, "unreadable-file") && hash.addData(&file) ? hash.result()
                                                                                : QByteArray();
            changedAt = now;
        }
        return sum;
    }

private:
    std::mutex m_mutex;
    std::map<QString, std::pair<QDateTime, QByteArray>> m_known;
};

BackupsApi::BackupsApi(std::shared_ptr<Nodes> nodes)
    : m_nodes(std::move(nodes))
    , m_sums(std::make_shared<Sums>())
{}

Async<std::vector<product::Backup>> BackupsApi::backups(NodeId node, QString folder,
                                                        std::stop_token stop)
{
    using List = std::vector<product::Backup>;
    const auto client = m_nodes->find(node);
    if (!client) {
        return ready<List>(fail(client.error()));
    }
    auto listed =
        andThen((*client)->getJson(QStringLiteral("/backups?limit=%1").arg(kBackupsListed),
                                   std::move(stop)),
                [client = *client, folder](const QJsonObject& object) -> Result<List> {
                    JsonReader in(object);
                    List list;
                    for (JsonReader& entry : in.objects("items")) {
                        list.push_back(readBackup(entry, client, folder));
                        in.absorb(entry);
                    }
                    return in.finish(std::move(list));
                });
    return andThen(std::move(listed), [sums = m_sums, life = QPointer(&m_life)](List list) {
        if (!life) {
            return ready<List>(fail(cancelledError()));
        }
        return inBackground<List>(life, [sums, list = std::move(list)]() mutable {
            for (product::Backup& backup : list) {
                backup.complete = backup.complete && sums->of(backup.path) == backup.sha256;
            }
            return std::move(list);
        });
    });
}

Async<QString> BackupsApi::fetchBackup(NodeId node, QString id, QString folder,
                                       std::stop_token stop)
{
    const auto client = m_nodes->find(node);
    if (!client) {
        return ready<QString>(fail(client.error()));
    }
    return andThen(downloadBackup(*client, std::move(id), std::move(folder), std::move(stop)),
                   [](const BackupFiles& files) -> Result<QString> { return files.content; });
}

Async<bool> BackupsApi::removeBackup(NodeId node, QString id, IdempotencyKey key,
                                     std::stop_token stop)
{
    const auto client = m_nodes->find(node);
    if (!client) {
        return ready<bool>(fail(client.error()));
    }
    auto request = (*client)->request(
        "DELETE", QStringLiteral("/backups/") + QString::fromLatin1(QUrl::toPercentEncoding(id)));
    request.idempotencyKey = key.value;
    return andThen((*client)->send(std::move(request), std::move(stop)),
                   [](const net::HttpResponse&) -> Result<bool> { return true; });
}

} // namespace quorate::platform::nodeadmin
