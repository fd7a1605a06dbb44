// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/node/Services.h"

#include "app/sandbox/node/ServiceSettings.h"

#include <algorithm>

namespace quorate::sandbox {

namespace {

const QString kRuns = QStringLiteral("serviceRuns");
const QString kLog = QStringLiteral("log");
constexpr qsizetype kLogMax = 500; ///< lines of all services together

QString tagNow(const QString& service, const QJsonObject& document)
{
    return propertySet(service, document).value(QStringLiteral("tag")).toString();
}

struct ServiceKind {
    const char* id;
    const char* name;
    bool runsByDefault;
    bool onlyWhenServing; ///< moved away when the node is drained, updating or starting
};

constexpr ServiceKind kMssServices[] = {{"mss-server", "Management server", true, true},
                                        {"session-server", "Session server", true, true},
                                        {"metering", "Metering", true, true},
                                        {"console", "Appliance console", true, false},
                                        {"ssh", "SSH", false, false}};
constexpr ServiceKind kCmServices[] = {{"keysecure", "Key manager", true, true},
                                       {"database", "Database", true, false},
                                       {"web", "Web console and REST API", true, true},
                                       {"ssh", "SSH", true, false}};

std::vector<QJsonObject> objectsOf(const QJsonArray& list)
{
    std::vector<QJsonObject> objects;
    for (const QJsonValue& value : list) {
        objects.push_back(value.toObject());
    }
    return objects;
}

} // namespace

QJsonArray Services::serviceList() const
{
    const QString current = m_host.state();
    const bool serving = current == QLatin1String("ready");
    QJsonArray list;
    const auto add = [&](const ServiceKind& kind) {
        const auto changed = m_host.record.stoppedServices.find(QLatin1String(kind.id));
        const bool wanted =
            changed == m_host.record.stoppedServices.end() ? kind.runsByDefault : !changed->second;
        QJsonObject service{
            {QStringLiteral("id"), QLatin1String(kind.id)},
            {QStringLiteral("name"), QLatin1String(kind.name)},
            {QStringLiteral("running"), wanted && (serving || !kind.onlyWhenServing)},
            {QStringLiteral("version"), m_host.record.version}};
        describeService(service);
        list.append(service);
    };
    if (m_host.isMss()) {
        std::for_each(std::begin(kMssServices), std::end(kMssServices), add);
        if (m_host.isAlone()) {
            add({"replication", "Replication", true, true});
        }
    } else {
        std::for_each(std::begin(kCmServices), std::end(kCmServices), add);
    }
    return list;
}

std::vector<QJsonObject> Services::list() const
{
    const std::lock_guard lock(m_host.mutex);
    return objectsOf(serviceList());
}

void Services::describeService(QJsonObject& service) const
{
    const QString id = service.value(QStringLiteral("id")).toString();
    const QJsonObject run = m_host.record.extra.value(kRuns).toObject().value(id).toObject();
    const bool restarting = std::any_of(m_host.record.operations.begin(),
                                        m_host.record.operations.end(), [&](const Operation& each) {
                                            return each.running()
                                                   && each.kind == QLatin1String("redeploy-service")
                                                   && each.subject == id;
                                        });
    if (restarting) {
        service.insert(QStringLiteral("running"), false);
    }
    const QString began = run.value(QStringLiteral("since")).toString();
    const QString started = toIso(m_host.startedAt);
    service.insert(QStringLiteral("since"), std::max(began, started)); // ISO times sort as text
    service.insert(QStringLiteral("restarts"), run.value(QStringLiteral("restarts")).toInt());
    // After a node restart, every service has reloaded its properties.
    const QString known = began > started ? run.value(QStringLiteral("tag")).toString()
                                          : m_startTags.value(id).toString();
    const QString tag = tagNow(id, m_host.consensus.document());
    service.insert(QStringLiteral("redeployNeeded"), !known.isEmpty() && known != tag);
}

/// Call once the node has caught up and has the shared document.
void Services::rememberStartTags()
{
    const QJsonArray services = serviceList();
    for (const QJsonValue& service : services) {
        const QString id = service.toObject().value(QStringLiteral("id")).toString();
        m_startTags.insert(id, tagNow(id, m_host.consensus.document()));
        note(id, QStringLiteral("started, version %1").arg(m_host.record.version));
    }
}

void Services::completeService(const Operation& operation)
{
    const QString& id = operation.subject;
    if (operation.kind == QLatin1String("redeploy-service")) {
        QJsonObject runs = m_host.record.extra.value(kRuns).toObject();
        const int restarts =
            runs.value(id).toObject().value(QStringLiteral("restarts")).toInt() + 1;
        runs.insert(id,
                    QJsonObject{{QStringLiteral("since"), toIso(m_host.clock.now())},
                                {QStringLiteral("restarts"), restarts},
                                {QStringLiteral("tag"), tagNow(id, m_host.consensus.document())}});
        m_host.record.extra.insert(kRuns, runs);
        note(id, QStringLiteral("restarted with the current properties"));
    } else {
        note(id, operation.kind == QLatin1String("stop-service")
                     ? QStringLiteral("stopped by an administrator")
                     : QStringLiteral("started by an administrator"));
    }
}

void Services::note(const QString& service, const QString& text)
{
    QJsonArray log = m_host.record.extra.value(kLog).toArray();
    log.append(QJsonObject{{QStringLiteral("service"), service},
                           {QStringLiteral("at"), toIso(m_host.clock.now())},
                           {QStringLiteral("text"), text}});
    while (log.size() > kLogMax) {
        log.removeFirst();
    }
    m_host.record.extra.insert(kLog, log);
}

std::vector<QJsonObject> Services::logLines(const QString& service, TimePoint since) const
{
    const std::lock_guard lock(m_host.mutex);
    std::vector<QJsonObject> lines;
    qsizetype number = 0;
    for (const QJsonValue& value : m_host.record.extra.value(kLog).toArray()) {
        QJsonObject line = value.toObject();
        ++number;
        if (line.take(QStringLiteral("service")).toString() == service
            && line.value(QStringLiteral("at")).toString() >= toIso(since)) {
            line.insert(QStringLiteral("id"), QString::number(number));
            lines.push_back(line);
        }
    }
    return lines;
}

} // namespace quorate::sandbox
