// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/Profiles.h"

#include "core/domain/ClusterJson.h"
#include "core/store/Sql.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace quorate::store {
namespace {

/// A stored cluster passes the same checks as a file.
QByteArray toText(const ClusterFile& file)
{
    return QJsonDocument(clusterJson(file)).toJson(QJsonDocument::Compact);
}

const QString& profileSource()
{
    static const QString source =
        QStringLiteral("id, file, user, read_only, lease_namespace, keeps_etcd, server, own_id, "
                       "environment FROM profiles LEFT JOIN identities ON cluster = id");
    return source;
}

Result<ClusterProfile> profileOf(const QSqlQuery& row)
{
    const QString id = row.value(0).toString();
    auto file = ClusterFile::parse(row.value(1).toByteArray(), QStringLiteral("/"));
    if (!file) {
        return fail(makeError(
            ErrorKind::Storage, QStringLiteral("store-damaged"),
            Text::tr("The saved cluster %1 cannot be read: %2").arg(id, file.error().message),
            Text::tr("Restore the database from a backup, or use another data folder")));
    }
    // Schema 4 stored the environment only in the cluster file.
    file->environment = environmentFrom(row.value(8).toString()).value_or(file->environment);
    return ClusterProfile{.id = ClusterId{id},
                          .file = *std::move(file),
                          .user = row.value(2).toString(),
                          .readOnly = row.value(3).toBool(),
                          .leaseNamespace = row.value(4).toString(),
                          .keepsEtcd = row.value(5).toBool(),
                          .server = row.value(6).toString(),
                          .ownId = row.value(7).toString()};
}

} // namespace

Result<std::vector<ClusterProfile>> Profiles::profiles()
{
    QSqlDatabase connection = m_file.database();
    auto query = detail::execute(
        connection, QStringLiteral("SELECT %1 ORDER BY position").arg(profileSource()));
    if (!query) {
        return fail(std::move(query).error());
    }
    std::vector<ClusterProfile> list;
    while (query->next()) {
        auto profile = profileOf(*query);
        if (!profile) {
            return fail(std::move(profile).error());
        }
        list.push_back(*std::move(profile));
    }
    return list;
}

Result<ClusterProfile> Profiles::profile(const ClusterId& id)
{
    QSqlDatabase connection = m_file.database();
    auto query = detail::execute(
        connection, QStringLiteral("SELECT %1 WHERE id = ?").arg(profileSource()), {id.value});
    if (!query) {
        return fail(std::move(query).error());
    }
    if (!query->next()) {
        return fail(ErrorKind::NotFound, QStringLiteral("cluster-removed"),
                    Text::tr("The cluster %1 was removed by another process").arg(id.value),
                    Text::tr("Connect to it again"));
    }
    return profileOf(*query);
}

Result<void> Profiles::saveProfile(const ClusterProfile& profile)
{
    QSqlDatabase connection = m_file.database();
    return detail::inTransaction(connection, [&]() -> Result<void> {
        auto saved = writeProfile(profile);
        return saved ? m_file.write(
                   QStringLiteral("INSERT INTO identities (cluster, server, own_id, environment) "
                                  "VALUES (?, ?, ?, ?) ON CONFLICT (cluster) DO UPDATE SET "
                                  "server = ifnull(nullif(excluded.server, ''), server), "
                                  "own_id = ifnull(nullif(excluded.own_id, ''), own_id)"),
                   {profile.id.value, profile.server, profile.ownId,
                    toString(profile.file.environment)})
                     : saved;
    });
}

/// The column `reserve` is unused, but earlier releases read it.
Result<void> Profiles::writeProfile(const ClusterProfile& profile)
{
    return m_file.write(
        QStringLiteral(
            "INSERT INTO profiles (id, position, file, user, read_only, reserve, "
            "lease_namespace, keeps_etcd) "
            "VALUES (?, (SELECT ifnull(max(position), 0) + 1 FROM profiles), ?, ?, ?, 0, ?, "
            "?) "
            "ON CONFLICT (id) DO UPDATE SET file = excluded.file, user = excluded.user, "
            "read_only = excluded.read_only"),
        {profile.id.value, QString::fromUtf8(toText(profile.file)), profile.user, profile.readOnly,
         profile.leaseNamespace, profile.keepsEtcd});
}

Result<void> Profiles::setLeaseNamespace(const ClusterId& id, const QString& nameSpace)
{
    return m_file.write(QStringLiteral("UPDATE profiles SET lease_namespace = ? WHERE id = ?"),
                        {nameSpace, id.value});
}

Result<QString> Profiles::leaseNamespace(const ClusterId& id)
{
    QSqlDatabase connection = m_file.database();
    return detail::firstValue<QString>(detail::execute(
        connection, QStringLiteral("SELECT lease_namespace FROM profiles WHERE id = ?"),
        {id.value}));
}

Result<void> Profiles::setEnvironment(const ClusterId& id, Environment environment)
{
    return m_file.write(
        QStringLiteral("INSERT INTO identities (cluster, server, own_id, environment) "
                       "VALUES (?, '', '', ?) ON CONFLICT (cluster) DO UPDATE SET "
                       "environment = excluded.environment"),
        {id.value, toString(environment)});
}

Result<void> Profiles::setKeepsEtcd(const ClusterId& id, bool keeps)
{
    return m_file.write(QStringLiteral("UPDATE profiles SET keeps_etcd = ? WHERE id = ?"),
                        {keeps, id.value});
}

Result<void> Profiles::removeProfile(const ClusterId& id)
{
    QSqlDatabase connection = m_file.database();
    return detail::inTransaction(connection, [&]() -> Result<void> {
        for (const QString& statement :
             {QStringLiteral("DELETE FROM identities WHERE cluster = ?"),
              QStringLiteral("DELETE FROM last_known WHERE cluster = ?"),
              QStringLiteral("DELETE FROM incidents WHERE cluster = ?"),
              QStringLiteral("DELETE FROM open_acts WHERE cluster = ?")}) {
            if (auto removed = m_file.write(statement, {id.value}); !removed) {
                return removed;
            }
        }
        return m_file.write(QStringLiteral("DELETE FROM profiles WHERE id = ?"), {id.value});
    });
}

Result<std::vector<PinnedCertificate>> Profiles::pins()
{
    QSqlDatabase connection = m_file.database();
    auto query = detail::execute(
        connection,
        QStringLiteral(
            "SELECT host_port, sha256, accepted_at, accepted_by FROM pins ORDER BY host_port"));
    if (!query) {
        return fail(std::move(query).error());
    }
    std::vector<PinnedCertificate> list;
    while (query->next()) {
        list.push_back({.hostPort = query->value(0).toString(),
                        .sha256 = query->value(1).toByteArray(),
                        .acceptedAt = detail::toTime(query->value(2)),
                        .acceptedBy = query->value(3).toString()});
    }
    return list;
}

Result<void> Profiles::savePin(const PinnedCertificate& pin)
{
    return m_file.write(
        QStringLiteral("INSERT OR REPLACE INTO pins (host_port, sha256, accepted_at, accepted_by) "
                       "VALUES (?, ?, ?, ?)"),
        {pin.hostPort, pin.sha256, detail::toNumber(pin.acceptedAt), pin.acceptedBy});
}

Result<void> Profiles::removePin(const QString& hostPort)
{
    return m_file.write(QStringLiteral("DELETE FROM pins WHERE host_port = ?"), {hostPort});
}

} // namespace quorate::store
