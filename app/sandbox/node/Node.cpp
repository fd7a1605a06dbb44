// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/node/Node.h"

#include "app/sandbox/Files.h"

#include <QFile>

#include <thread>

namespace quorate::sandbox {

namespace {

constexpr Millis kDocumentPatience =
    Millis(1500); ///< for a majority to store a change; three heartbeats
constexpr Millis kDocumentPoll = Millis(10);

} // namespace

Result<void> Node::start(bool fast)
{
    const std::lock_guard lock(m_host.mutex);
    const Result<QByteArray> pem = readFile(m_host.settings.path(QStringLiteral("publisher.pem")));
    if (!pem) {
        return fail(pem.error());
    }
    Result<CertificatePtr> publisher = certificateFromPem(*pem);
    if (!publisher) {
        return fail(publisher.error());
    }
    m_host.publisher = *std::move(publisher);
    const QString path = m_host.folder() + QStringLiteral("/state.json");
    if (QFile::exists(path)) {
        const Result<QJsonObject> object = readObject(path);
        Result<NodeRecord> record =
            object ? NodeRecord::fromJson(*object) : Result<NodeRecord>(fail(object.error()));
        if (!record) {
            return fail(record.error());
        }
        m_host.record = *std::move(record);
    } else {
        m_host.record.version = m_host.settings.version;
    }
    if (const Result<void> loaded = m_host.consensus.load(); !loaded) {
        return loaded;
    }
    m_host.record.boots += 1;
    m_settledAt = m_host.startedAt + (fast ? Millis(0) : m_host.settings.scaled(vendor::kStarting));
    m_operations.comeBack(m_host.startedAt);
    m_host.save();
    return {};
}

void Node::tick()
{
    const std::lock_guard lock(m_host.mutex);
    const TimePoint now = m_host.clock.now();
    const QString current = m_host.state();
    const bool leaving =
        current == QLatin1String("restarting") || current == QLatin1String("stopped");
    const bool mayLead =
        !leaving && current != QLatin1String("draining") && !m_host.faults.has(fault::kHang);
    // A node that has settled only lacks a leader, so it stands for election without holding back.
    const bool eager = current == QLatin1String("ready") || (m_host.starting && now >= m_settledAt);
    m_host.consensus.tick(now, mayLead, eager);
    if (m_host.starting && now >= m_settledAt && m_host.consensus.caughtUp()) {
        m_host.starting = false;
        m_services.rememberStartTags();
    }
    const bool isVoter = m_host.consensus.isVoter(m_host.id);
    if (!std::exchange(m_wasVoter, isVoter) && isVoter && !m_host.starting) {
        m_services
            .rememberStartTags(); // a new member starts its services with the cluster's properties
    }
    m_members.promoteNewcomer(now);
    m_members.updateSpare();
    m_operations.progress(now);
    if (m_host.leaveAt && now >= *m_host.leaveAt) {
        m_exitCode = m_host.record.lastEnd == QLatin1String("reboot") ? kExitReboot : kExitStopped;
    }
}

Consensus::Self Node::greeting() const
{
    return {m_host.state(), m_host.record.version, m_host.bootId, m_products.productsTag()};
}

PeerMessage Node::nextMessage(const QString& peer)
{
    const std::lock_guard lock(m_host.mutex);
    return m_host.consensus.next(peer, greeting());
}

bool Node::urgent(const QString& peer) const
{
    const std::lock_guard lock(m_host.mutex);
    return m_host.consensus.urgent(peer, m_host.clock.now());
}

void Node::answered(const QString& peer, const PeerMessage& sent, const QJsonObject& answer)
{
    const std::lock_guard lock(m_host.mutex);
    m_host.consensus.answered(peer, sent, answer, m_host.clock.now());
}

QJsonObject Node::received(const QString& path, const QJsonObject& body)
{
    const std::lock_guard lock(m_host.mutex);
    return m_host.consensus.received(path, body, greeting(), m_host.clock.now());
}

Result<void>
Node::changeDocument(const std::function<Result<QJsonObject>(const QJsonObject&)>& change)
{
    const std::lock_guard one(m_documentMutex); // one change at a time
    const TimePoint deadline = m_host.clock.now() + kDocumentPatience;
    qint64 proposed = -1;
    while (m_host.clock.now() < deadline) {
        {
            const std::lock_guard lock(m_host.mutex);
            if (proposed >= 0 && m_host.consensus.decidedIndex() == proposed) {
                return {}; // even if we no longer lead: the change may have removed us
            }
            if (!m_host.consensus.leads()
                || (proposed >= 0 && m_host.consensus.documentIndex() != proposed)) {
                break; // leadership was lost, so the change may or may not have survived
            }
            // An earlier leader's document counts only once ours is committed, so wait for that.
            if (m_host.consensus.committed()) {
                Result<QJsonObject> changed = change(m_host.consensus.document());
                if (!changed) {
                    return fail(changed.error());
                }
                m_host.consensus.propose(*changed);
                proposed = m_host.consensus.documentIndex();
                if (m_host.consensus.committed()) {
                    return {};
                }
            }
        }
        std::this_thread::sleep_for(kDocumentPoll);
    }
    return refuse(503, "no-quorum", QStringLiteral("No majority of voters agreed in time"));
}

QJsonObject Node::document() const
{
    const std::lock_guard lock(m_host.mutex);
    return m_host.consensus.document();
}

QStringList Node::voters() const
{
    const std::lock_guard lock(m_host.mutex);
    return m_host.consensus.voters();
}

QString Node::leader() const
{
    const std::lock_guard lock(m_host.mutex);
    return m_host.consensus.leader();
}

} // namespace quorate::sandbox
