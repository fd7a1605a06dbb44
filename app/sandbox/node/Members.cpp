// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/node/Members.h"

namespace quorate::sandbox {

namespace {

const QString kVoters = QStringLiteral("voters");
const QString kJoining = QStringLiteral("joining");

QString joiningNode(const QJsonObject& document)
{
    return document.value(kJoining).toObject().value(QStringLiteral("id")).toString();
}

} // namespace

bool Members::isMember(const QString& id) const
{
    return m_host.consensus.isVoter(id) || joiningNode(m_host.consensus.document()) == id;
}

bool Members::isLearner(const QString& id) const
{
    return joiningNode(m_host.consensus.document()) == id;
}

QString Members::stateOfMember(const QString& id) const
{
    return id == m_host.id ? m_host.state() : m_host.consensus.stateOf(id, m_host.clock.now());
}

std::vector<QJsonObject> Members::candidates() const
{
    const std::lock_guard lock(m_host.mutex);
    std::vector<QJsonObject> list;
    for (const NodeEntry& entry : m_host.settings.nodes) {
        const auto peer = m_host.consensus.peers().find(entry.id);
        if (isMember(entry.id) || peer == m_host.consensus.peers().end()) {
            continue;
        }
        list.push_back(
            {{QStringLiteral("id"), entry.id},
             {QStringLiteral("address"), entry.address()},
             {QStringLiteral("state"), stateOfMember(entry.id)},
             {QStringLiteral("version"), peer->second.version},
             {QStringLiteral("sameProducts"), peer->second.products == m_products.productsTag()}});
    }
    return list;
}

void Members::updateSpare()
{
    if (isMember(m_host.id) || !m_host.settings.find(m_host.id)->spare) {
        return;
    }
    QStringList versions;
    for (const auto& [id, peer] : m_host.consensus.peers()) {
        if (m_host.consensus.isVoter(id) && !peer.version.isEmpty()) {
            versions.append(peer.version);
        }
    }
    versions.removeDuplicates();
    if (versions.size() == 1 && versions.front() != m_host.record.version) {
        m_host.record.version = versions.front();
        m_host.save();
    }
}

Result<void> Members::admitJoin(const QString& id) const
{
    const std::lock_guard lock(m_host.mutex);
    if (m_host.settings.find(id) == nullptr) {
        return refuse(404, "node-unknown", QStringLiteral("There is no node %1").arg(id));
    }
    if (isMember(id)) {
        return m_host.consensus.isVoter(id)
                   ? refuse(409, "member-known", QStringLiteral("%1 is a member").arg(id))
                   : Result<void>(); // a repeated request
    }
    for (const QString& voter : m_host.consensus.voters()) {
        if (stateOfMember(voter) != QLatin1String("ready")) {
            return refuse(409, "members-not-ready",
                          QStringLiteral("%1 is not ready; all members must be").arg(voter));
        }
    }
    if (stateOfMember(id) != QLatin1String("ready")) {
        return refuse(409, "newcomer-not-ready", QStringLiteral("%1 does not respond").arg(id));
    }
    const auto peer = m_host.consensus.peers().find(id);
    if (peer != m_host.consensus.peers().end()
        && peer->second.products != m_products.productsTag()) {
        return refuse(409, "products-differ",
                      QStringLiteral("%1 does not have the same products and version").arg(id));
    }
    return {};
}

Result<void> Members::admitRemoval(const QString& id) const
{
    const std::lock_guard lock(m_host.mutex);
    if (!isMember(id)) {
        return refuse(404, "member-unknown", QStringLiteral("%1 is not a member").arg(id));
    }
    int left = 0;
    int ready = 0;
    for (const QString& voter : m_host.consensus.voters()) {
        if (voter != id) {
            left += 1;
            ready += stateOfMember(voter) == QLatin1String("ready") ? 1 : 0;
        }
    }
    if (left == 0 || ready < left / 2 + 1) {
        return refuse(409, "majority-lost",
                      QStringLiteral("Without %1 only %2 of %3 members would be ready")
                          .arg(id)
                          .arg(ready)
                          .arg(left));
    }
    return {};
}

Result<QJsonObject> Members::withMember(const QJsonObject& document, const QString& id,
                                        bool joins) const
{
    QJsonObject changed = document;
    const QString joining = joiningNode(document);
    if (joins && !joining.isEmpty()) {
        return joining == id ? Result<QJsonObject>(document)
                             : refuse(409, "member-joining",
                                      QStringLiteral("%1 is still joining").arg(joining));
    }
    if (joins) {
        changed.insert(kJoining, QJsonObject{{QStringLiteral("id"), id},
                                             {QStringLiteral("readyAt"),
                                              toIso(m_host.clock.now()
                                                    + m_host.settings.scaled(vendor::kJoin))}});
        return changed;
    }
    QStringList voters = m_host.consensus.voters();
    voters.removeAll(id);
    changed.insert(kVoters, QJsonArray::fromStringList(voters));
    if (joining == id) {
        changed.remove(kJoining);
    }
    return changed;
}

/// The leader promotes a joining node to voter once the join time has passed and it has caught up.
void Members::promoteNewcomer(TimePoint now)
{
    const QJsonObject document = m_host.consensus.document();
    const QString id = joiningNode(document);
    if (id.isEmpty() || !m_host.consensus.leads() || !m_host.consensus.committed()) {
        return;
    }
    const Result<TimePoint> readyAt =
        fromIso(document.value(kJoining).toObject().value(QStringLiteral("readyAt")).toString());
    if (!readyAt || now < *readyAt || stateOfMember(id) != QLatin1String("ready")) {
        return;
    }
    QJsonObject changed = document;
    changed.remove(kJoining);
    changed.insert(kVoters,
                   QJsonArray::fromStringList(m_host.consensus.voters() + QStringList(id)));
    m_host.consensus.propose(changed);
}

} // namespace quorate::sandbox
