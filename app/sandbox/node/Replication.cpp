// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/node/Replication.h"

#include "app/sandbox/Files.h"
#include "core/base/Json.h"

namespace quorate::sandbox {

namespace {

const QString kReplication = QStringLiteral("replication");
const QString kFormer = QStringLiteral("former"); ///< role and peers from before a split
constexpr int kLockSeconds = 180;                 ///< docs/limits.md
constexpr int kPassphraseMin = 8;

QString roleIn(const QJsonObject& own)
{
    return own.value(QStringLiteral("role")).toString(QStringLiteral("standalone"));
}

QJsonArray peerList(const QJsonObject& own)
{
    QJsonArray list;
    for (const QJsonValue& peer : own.value(QStringLiteral("peers")).toObject()) {
        list.append(peer);
    }
    return list;
}

} // namespace

bool Replication::replicates() const
{
    const std::lock_guard lock(m_host.mutex);
    return m_host.isAlone();
}

QJsonObject Replication::describe(bool withPassphrase) const
{
    const std::lock_guard lock(m_host.mutex);
    const QJsonObject own = m_host.record.extra.value(kReplication).toObject();
    // The first server has newer package data than the others, so that there is something to copy.
    const QString data =
        own.value(QStringLiteral("packageData"))
            .toString(sha256Hex(m_host.id == m_host.settings.nodes.front().id ? "2" : "1"));
    QJsonObject view{
        {QStringLiteral("role"), roleIn(own)},
        {QStringLiteral("transport"),
         own.value(QStringLiteral("transport")).toString(QStringLiteral("https"))},
        {QStringLiteral("lockSeconds"),
         own.value(QStringLiteral("lockSeconds")).toInt(kLockSeconds)},
        {QStringLiteral("peers"), peerList(own)},
        {QStringLiteral("packageData"),
         QJsonArray{QJsonObject{{QStringLiteral("name"), QStringLiteral("windows-sessions.zip")},
                                {QStringLiteral("sha256"), data}}}}};
    if (withPassphrase) { // between the servers only
        view.insert(QStringLiteral("passphraseHash"), own.value(QStringLiteral("passphraseHash")));
    }
    return view;
}

Result<void> Replication::setReplication(const QJsonObject& body)
{
    JsonReader in(body);
    const QString role = in.string("role");
    const QString transport = in.string("transport");
    const qint64 lock = in.optionalInteger("lockSeconds").value_or(kLockSeconds);
    const QString passphrase = in.stringOr("passphrase", {});
    if (in.error()) {
        return refuse(400, "body-invalid", in.error()->message.english());
    }
    if (transport != QLatin1String("https")) {
        return refuse(409, "https-forced",
                      QStringLiteral("This server is set to HTTPS, and so is its replication"));
    }
    const bool alone = role == QLatin1String("standalone");
    if (!alone && passphrase.size() < kPassphraseMin) {
        return refuse(422, "passphrase-short", QStringLiteral("At least 8 characters are needed"));
    }
    const std::lock_guard guard(m_host.mutex);
    QJsonObject own = m_host.record.extra.value(kReplication).toObject();
    if (roleIn(own) != role) {
        own.remove(QStringLiteral("peers")); // the peers belong to the old role
    }
    own.remove(kFormer); // a role set explicitly must not be undone by a restore
    own.insert(QStringLiteral("role"), role);
    own.insert(QStringLiteral("transport"), transport);
    own.insert(QStringLiteral("lockSeconds"), lock);
    own.insert(QStringLiteral("passphraseHash"),
               alone ? QString() : sha256Hex(passphrase.toUtf8()));
    m_host.record.extra.insert(kReplication, own);
    m_host.save();
    return {};
}

void Replication::leaveReplication(const QString& role)
{
    const std::lock_guard lock(m_host.mutex);
    QJsonObject own = m_host.record.extra.value(kReplication).toObject();
    if (roleIn(own) != role) {
        return;
    }
    own.insert(kFormer, QJsonObject{{QStringLiteral("role"), role},
                                    {QStringLiteral("peers"), own.take(QStringLiteral("peers"))}});
    own.insert(QStringLiteral("role"), QStringLiteral("standalone"));
    m_host.record.extra.insert(kReplication, own);
    m_host.save();
}

void Replication::rejoinReplication(const QString& role)
{
    const std::lock_guard lock(m_host.mutex);
    QJsonObject own = m_host.record.extra.value(kReplication).toObject();
    const QJsonObject former = own.take(kFormer).toObject();
    if (former.value(QStringLiteral("role")).toString() != role) {
        return;
    }
    own.insert(QStringLiteral("role"), role);
    own.insert(QStringLiteral("peers"), former.value(QStringLiteral("peers")));
    m_host.record.extra.insert(kReplication, own);
    m_host.save();
}

Result<void> Replication::addReplicationPeer(const QString& id)
{
    const std::lock_guard lock(m_host.mutex);
    QJsonObject own = m_host.record.extra.value(kReplication).toObject();
    if (roleIn(own) == QLatin1String("standalone")) {
        return refuse(409, "role-needed", QStringLiteral("A stand-alone server has no peers"));
    }
    if (m_host.settings.find(id) == nullptr || id == m_host.id) {
        return refuse(404, "node-unknown", QStringLiteral("There is no other server %1").arg(id));
    }
    QJsonObject peers = own.value(QStringLiteral("peers")).toObject();
    if (roleIn(own) == QLatin1String("replica") && !peers.isEmpty() && !peers.contains(id)) {
        return refuse(409, "primary-known", QStringLiteral("A slave has one master"));
    }
    if (!peers.contains(id)) {
        peers.insert(id, QJsonObject{{QStringLiteral("id"), id},
                                     {QStringLiteral("testedAt"), QJsonValue::Null},
                                     {QStringLiteral("outcome"), QString()},
                                     {QStringLiteral("text"), QString()}});
    }
    own.insert(QStringLiteral("peers"), peers);
    m_host.record.extra.insert(kReplication, own);
    m_host.save();
    return {};
}

QJsonObject Replication::noteReplicationTest(const QString& id, const QString& outcome,
                                             const QString& text)
{
    const std::lock_guard lock(m_host.mutex);
    QJsonObject own = m_host.record.extra.value(kReplication).toObject();
    QJsonObject peers = own.value(QStringLiteral("peers")).toObject();
    const QJsonObject peer{{QStringLiteral("id"), id},
                           {QStringLiteral("testedAt"), toIso(m_host.clock.now())},
                           {QStringLiteral("outcome"), outcome},
                           {QStringLiteral("text"), text}};
    peers.insert(id, peer);
    own.insert(QStringLiteral("peers"), peers);
    m_host.record.extra.insert(kReplication, own);
    m_host.save();
    return peer;
}

void Replication::takePackageData(const QString& sha256)
{
    const std::lock_guard lock(m_host.mutex);
    QJsonObject own = m_host.record.extra.value(kReplication).toObject();
    own.insert(QStringLiteral("packageData"), sha256);
    m_host.record.extra.insert(kReplication, own);
    m_host.save();
}

} // namespace quorate::sandbox
