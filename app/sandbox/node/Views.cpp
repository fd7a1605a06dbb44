// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/node/Views.h"

namespace quorate::sandbox {

namespace {

QJsonObject condition(const char* id, const char* severity, const QString& text)
{
    return {{QStringLiteral("id"), QLatin1String(id)},
            {QStringLiteral("severity"), QLatin1String(severity)},
            {QStringLiteral("text"), text}};
}

} // namespace

QJsonObject Views::self() const
{
    const std::lock_guard lock(m_host.mutex);
    QJsonArray staged;
    for (const auto& [id, package] : m_host.record.packages) {
        QJsonObject reference;
        for (const char* key : {"id", "name", "version", "sizeBytes", "sha256", "verified"}) {
            reference.insert(QLatin1String(key), package.value(QLatin1String(key)));
        }
        staged.append(reference);
    }
    const QString current = m_host.state();
    const NodeEntry* entry = m_host.settings.find(m_host.id);
    return {{QStringLiteral("id"), m_host.id},
            {QStringLiteral("name"), m_host.id},
            {QStringLiteral("address"), entry->address()},
            {QStringLiteral("system"), m_host.settings.system},
            {QStringLiteral("version"), m_host.record.version},
            {QStringLiteral("state"), current},
            {QStringLiteral("voter"), m_host.consensus.isVoter(m_host.id)},
            {QStringLiteral("learner"), m_members.isLearner(m_host.id)},
            {QStringLiteral("leader"), m_host.consensus.leads()},
            {QStringLiteral("bootId"), m_host.bootId},
            {QStringLiteral("startedAt"), toIso(m_host.startedAt)},
            {QStringLiteral("appliedIndex"), m_host.consensus.appliedIndex()},
            {QStringLiteral("diskFreeBytes"), m_host.diskFree()},
            {QStringLiteral("diskTotalBytes"), m_host.diskTotal()},
            {QStringLiteral("load"), current == QLatin1String("updating") ? 0.8 : 0.15},
            {QStringLiteral("updatesAvailable"), m_host.record.updatesAvailable.size()},
            {QStringLiteral("rebootNeeded"), m_host.record.rebootNeeded},
            {QStringLiteral("drained"), m_host.record.drained},
            {QStringLiteral("verification"), m_host.record.verification},
            {QStringLiteral("stagedPackages"), staged},
            {QStringLiteral("installedPackage"), m_host.record.installedPackage},
            {QStringLiteral("services"), m_services.serviceList()},
            {QStringLiteral("conditions"), conditions()},
            {QStringLiteral("sandbox"), true},
            {QStringLiteral("sandboxCounters"), m_host.record.counters.toJson()}};
}

QJsonObject Views::cluster() const
{
    const std::lock_guard lock(m_host.mutex);
    const TimePoint now = m_host.clock.now();
    QJsonArray members;
    for (const NodeEntry& entry : m_host.settings.nodes) {
        if (m_members.isMember(m_host.id) ? m_members.isMember(entry.id)
                                          : entry.id == m_host.id) { // non-member: only itself
            members.append(memberView(entry, now));
        }
    }
    const QString leading = m_host.consensus.leader();
    const QJsonObject limits{
        {QStringLiteral("heartbeatMs"), static_cast<qint64>(m_host.settings.heartbeat().count())},
        {QStringLiteral("lateMs"), static_cast<qint64>(m_host.settings.late().count())},
        {QStringLiteral("downMs"), static_cast<qint64>(m_host.settings.down().count())}};
    return {{QStringLiteral("name"), m_host.settings.name},
            {QStringLiteral("system"), m_host.settings.system},
            {QStringLiteral("observedBy"), m_host.id},
            {QStringLiteral("term"), m_host.consensus.term()},
            {QStringLiteral("leader"),
             leading.isEmpty() ? QJsonValue(QJsonValue::Null) : QJsonValue(leading)},
            {QStringLiteral("appliedIndex"), m_host.consensus.newestIndex()},
            {QStringLiteral("members"), members},
            {QStringLiteral("limits"), limits}};
}

QJsonArray Views::conditions() const
{
    QJsonArray list;
    if (m_host.consensus.leader().isEmpty()) {
        list.append(
            condition("no-leader", "error", QStringLiteral("This node sees no cluster leader")));
    }
    if (m_host.record.verification == QLatin1String("failed")) {
        list.append(condition("verification-failed", "error",
                              QStringLiteral("The installation failed verification")));
    }
    if (m_host.record.returnedOld) {
        list.append(
            condition("returned-old", "warning",
                      QStringLiteral("The node restarted on %1 instead of the installed version")
                          .arg(m_host.record.version)));
    }
    if (m_host.faults.has(fault::kDiskFull)) {
        list.append(condition("disk-full", "error", QStringLiteral("The disk is full")));
    }
    if (m_host.record.rebootNeeded) {
        list.append(condition("reboot-needed", "warning", QStringLiteral("A restart is needed")));
    }
    if (m_host.record.drained) {
        list.append(condition("drained", "info", QStringLiteral("Drained by an operator")));
    }
    m_products.addProductConditions(list);
    if (!m_members.isMember(m_host.id)) {
        list.append(condition("not-a-member", "info",
                              QStringLiteral("This node is not in a cluster and can join one")));
    }
    return list;
}

QJsonObject Views::memberView(const NodeEntry& entry, TimePoint now) const
{
    QJsonObject member{{QStringLiteral("id"), entry.id},
                       {QStringLiteral("name"), entry.id},
                       {QStringLiteral("address"), entry.address()},
                       {QStringLiteral("voter"), m_host.consensus.isVoter(entry.id)},
                       {QStringLiteral("learner"), m_members.isLearner(entry.id)}};
    if (entry.id == m_host.id) {
        member.insert(QStringLiteral("state"), m_host.state());
        member.insert(QStringLiteral("version"), m_host.record.version);
        member.insert(QStringLiteral("lastContactAt"), toIso(now));
        member.insert(QStringLiteral("appliedIndex"), m_host.consensus.appliedIndex());
        return member;
    }
    const PeerView& peer = m_host.consensus.peers().at(entry.id);
    const QString said = m_host.consensus.stateOf(entry.id, now);
    const bool joins = m_members.isLearner(entry.id) && said == QLatin1String("ready");
    member.insert(QStringLiteral("state"), joins ? QStringLiteral("joining") : said);
    member.insert(QStringLiteral("version"),
                  peer.version.isEmpty() ? QJsonValue(QJsonValue::Null) : peer.version);
    member.insert(QStringLiteral("lastContactAt"), peer.lastContactAt
                                                       ? QJsonValue(toIso(*peer.lastContactAt))
                                                       : QJsonValue(QJsonValue::Null));
    member.insert(QStringLiteral("appliedIndex"), peer.appliedIndex);
    return member;
}

} // namespace quorate::sandbox
