// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/node/Operations.h"

#include "app/sandbox/Files.h"

#include <algorithm>
#include <array>

namespace quorate::sandbox {

namespace {

struct Kind {
    const char* name;
    bool disruptive; ///< takes or keeps the node out of service; only one at a time
    Millis vendorTime;
    const char* message;
};

constexpr std::array<Kind, 19> kKinds{
    {{"drain", true, vendor::kDrain, "Moving work to other nodes"},
     {"resume", true, vendor::kResume, "Returning to service"},
     {"reboot", true, Millis(0), "Restarting"},
     {"shutdown", true, Millis(0), "Shutting down"},
     {"scale", false, vendor::kScale, "Spreading services over all nodes"},
     {"check-updates", false, vendor::kCheck, "Checking for updates"},
     {"install-updates", true, vendor::kUpdate, "Installing online updates"},
     {"upgrade", true, vendor::kUpgrade, "Installing the package"},
     {"backup", false, vendor::kBackup, "Writing a backup"},
     {"activate", false, vendor::kActivate, "Starting the products"},
     {"join", false, vendor::kJoin, "Copying the cluster's data to the new member"},
     {"leave", false, vendor::kService, "Removing the member"},
     {"deactivate", false, vendor::kService, "Removing the product"},
     {"clear-logs", false, vendor::kService, "Clearing the logs"},
     {"split-replication", false, vendor::kService, "Disabling replication"},
     {"restore-replication", false, vendor::kService, "Restoring replication"},
     {"redeploy-service", false, vendor::kRedeploy, "Restarting the service"},
     {"start-service", false, vendor::kService, "Starting the service"},
     {"stop-service", false, vendor::kService, "Stopping the service"}}};

const Kind& kindOf(const QString& name)
{
    return *std::find_if(kKinds.begin(), kKinds.end() - 1,
                         [&](const Kind& kind) { return name == QLatin1String(kind.name); });
}

} // namespace

std::vector<QJsonObject> Operations::list(const QString& idempotencyKey) const
{
    const std::lock_guard lock(m_host.mutex);
    std::vector<QJsonObject> list;
    for (auto operation = m_host.record.operations.rbegin();
         operation != m_host.record.operations.rend(); ++operation) {
        if (idempotencyKey.isEmpty() || operation->idempotencyKey == idempotencyKey) {
            list.push_back(operation->toJson());
        }
    }
    return list;
}

Result<QJsonObject> Operations::operation(const QString& id) const
{
    const std::lock_guard lock(m_host.mutex);
    for (const Operation& operation : m_host.record.operations) {
        if (operation.id == id) {
            return operation.toJson();
        }
    }
    return refuse(404, "operation-unknown", QStringLiteral("There is no operation %1").arg(id));
}

Result<Millis> Operations::admit(const QString& name, const QString& subject,
                                 const Request& request) const
{
    const Kind& kind = kindOf(name);
    for (const Operation& operation : m_host.record.operations) {
        // The leader admits one join at a time, so another that still runs here was abandoned.
        const bool isAbandoned = name == QLatin1String("join") && operation.subject != subject;
        const bool clash =
            operation.running() && !isAbandoned
            && (operation.kind == name || (kind.disruptive && kindOf(operation.kind).disruptive));
        if (clash) {
            return refuse(409, "operation-running",
                          QStringLiteral("Operation %1 (%2) is still running")
                              .arg(operation.id, operation.kind));
        }
    }
    if (kind.disruptive && m_host.starting) {
        return refuse(409, "node-starting", QStringLiteral("The node is still starting"));
    }
    if (name == QLatin1String("install-updates")) {
        if (m_host.record.updatesAvailable.isEmpty()) {
            return refuse(409, "no-updates",
                          QStringLiteral("No online updates were found by the last check"));
        }
        if (m_host.faults.has(fault::kDiskFull)) {
            return refuse(409, "disk-full", QStringLiteral("The disk is full"));
        }
    }
    if (name == QLatin1String("upgrade")) {
        if (const Result<void> admitted = m_software.admitUpgrade(subject, request.body);
            !admitted) {
            return fail(admitted.error());
        }
    }
    if (name == QLatin1String("scale") && m_host.consensus.leader().isEmpty()) {
        return refuse(503, "no-quorum", QStringLiteral("The cluster has no leader"));
    }
    if (name.endsWith(QLatin1String("activate"))) {
        if (const auto admitted = m_products.admitProduct(name, subject, request.body); !admitted) {
            return fail(admitted.error());
        }
    }
    if (name.endsWith(QLatin1String("-service"))) {
        const QJsonArray known = m_services.serviceList();
        const bool there = std::any_of(known.begin(), known.end(), [&](const QJsonValue& service) {
            return service.toObject().value(QStringLiteral("id")).toString() == subject;
        });
        if (!there) {
            return refuse(404, "service-unknown",
                          QStringLiteral("There is no service %1").arg(subject));
        }
    }
    return kind.vendorTime.count() == 0 ? Millis(0)
                                        : m_host.settings.scaled(kind.vendorTime, Millis(200));
}

Result<QJsonObject> Operations::begin(const QString& kind, const QString& subject,
                                      const Request& request)
{
    const std::lock_guard lock(m_host.mutex);
    for (const Operation& operation : m_host.record.operations) {
        if (operation.idempotencyKey == request.idempotencyKey) {
            if (operation.requestHash != request.requestHash) {
                return refuse(422, "idempotency-key-reused",
                              QStringLiteral("The key belongs to another request"));
            }
            return operation.toJson();
        }
    }
    const Result<Millis> duration = admit(kind, subject, request);
    if (!duration) {
        return fail(duration.error());
    }
    Operation operation;
    operation.id = QStringLiteral("op-") + randomHex(8);
    operation.kind = kind;
    operation.subject = subject;
    operation.idempotencyKey = request.idempotencyKey;
    operation.requestHash = request.requestHash;
    operation.startedAt = m_host.clock.now();
    operation.duration = *duration;
    operation.message = QLatin1String(kindOf(kind).message);
    if (m_host.record.operations.size() >= NodeRecord::kOperationsMax) {
        m_host.record.operations.erase(m_host.record.operations.begin());
    }
    m_host.record.operations.push_back(operation);
    onBegin(kind);
    m_products.beginProduct(m_host.record.operations.back(), request.body);
    m_host.save(); // persist before responding
    return m_host.record.operations.back().toJson();
}

void Operations::onBegin(const QString& kind)
{
    Counters& counters = m_host.record.counters;
    if (kind == QLatin1String("drain")) {
        counters.drains += 1;
        m_host.consensus.handOver(m_host.clock.now());
    } else if (kind == QLatin1String("install-updates")) {
        counters.installs += 1;
    } else if (kind == QLatin1String("upgrade")) {
        counters.upgrades += 1;
        m_host.record.verification = QStringLiteral("running");
        m_host.consensus.handOver(m_host.clock.now());
    } else if (kind == QLatin1String("backup")) {
        counters.backups += 1;
    } else if (kind == QLatin1String("scale")) {
        counters.scales += 1;
    } else if (kind == QLatin1String("reboot")) {
        counters.reboots += 1;
        m_host.leave(kExitReboot);
        m_host.consensus.handOver(m_host.clock.now());
    } else if (kind == QLatin1String("shutdown")) {
        m_host.leave(kExitStopped);
        m_host.consensus.handOver(m_host.clock.now());
        Operation& operation = m_host.record.operations.back();
        operation.state = OperationState::Succeeded;
        operation.progress = 1;
        operation.endedAt = m_host.clock.now();
    }
}

void Operations::progress(TimePoint now)
{
    bool changed = false;
    for (Operation& operation : m_host.record.operations) {
        if (!operation.running()) {
            continue;
        }
        if (operation.kind == QLatin1String("reboot")) {
            if (!m_host.leaveAt && !m_host.starting) {
                complete(operation, now);
                changed = true;
            }
            continue;
        }
        if (operation.kind == QLatin1String("join")
            && m_host.consensus.isVoter(operation.subject)) {
            complete(operation, now);
            changed = true;
            continue;
        }
        const double share = operation.duration.count() <= 0
                                 ? 1.0
                                 : std::chrono::duration<double>(now - operation.startedAt)
                                       / std::chrono::duration<double>(operation.duration);
        if (operation.kind == QLatin1String("join")) {
            const bool isReady =
                m_host.consensus.stateOf(operation.subject, now) == QLatin1String("ready")
                || operation.subject == m_host.id;
            operation.message = isReady ? QLatin1String(kindOf(operation.kind).message)
                                        : QStringLiteral("The new member is not responding");
            if (!isReady) {
                continue;
            }
        }
        operation.progress = std::clamp(share, 0.0, 0.99);
        if (share >= 1.0 && operation.kind != QLatin1String("join")) {
            complete(operation, now);
            changed = true;
        }
    }
    if (changed) {
        m_host.save();
    }
}

void Operations::complete(Operation& operation, TimePoint now)
{
    operation.state = OperationState::Succeeded;
    operation.progress = 1;
    operation.endedAt = now;
    operation.message.clear();
    const QString& kind = operation.kind;
    if (kind == QLatin1String("drain")) {
        m_host.record.drained = true;
    } else if (kind == QLatin1String("resume")) {
        m_host.record.drained = false;
    } else if (kind == QLatin1String("reboot")) {
        operation.message = QStringLiteral("Restarted with version %1").arg(m_host.record.version);
    } else if (kind == QLatin1String("upgrade")) {
        m_software.completeUpgrade(operation, now);
    } else if (kind == QLatin1String("install-updates")) {
        m_software.completeUpdates(now);
    } else if (kind == QLatin1String("check-updates")) {
        m_software.completeCheck(now);
        operation.message = QStringLiteral("%1 found").arg(m_host.record.updatesAvailable.size());
    } else if (kind == QLatin1String("backup")) {
        m_backups.completeBackup(operation, now);
    } else if (kind == QLatin1String("clear-logs")) {
        m_host.record.extra.remove(QStringLiteral("log"));
    } else if (kind == QLatin1String("deactivate")) {
        m_products.completeProduct(operation);
    } else if (kind.endsWith(QLatin1String("-service"))) {
        if (kind != QLatin1String("redeploy-service")) {
            m_host.record.stoppedServices[operation.subject] =
                kind == QLatin1String("stop-service");
        }
        m_services.completeService(operation);
    }
}

void Operations::comeBack(TimePoint now)
{
    const bool rebooted = m_host.record.lastEnd == QLatin1String("reboot");
    m_host.record.lastEnd.clear();
    if (m_host.record.boots > 1) {
        m_host.record.rebootNeeded = false;
        m_host.record.returnedOld = false;
    }
    if (!m_host.record.pendingVersion.isEmpty()) {
        if (m_host.faults.has(fault::kReturnsOld)) {
            m_host.record.returnedOld = true;
        } else {
            m_host.record.version = m_host.record.pendingVersion;
            m_host.record.upgradedOnce = true;
        }
        m_host.record.pendingVersion.clear();
    }
    if (m_host.record.verification != QLatin1String("none")) {
        m_host.record.verification = m_host.faults.has(fault::kVerifyFails)
                                         ? QStringLiteral("failed")
                                         : QStringLiteral("passed");
    }
    for (Operation& operation : m_host.record.operations) {
        if (!operation.running() || operation.kind == QLatin1String("reboot")) {
            continue; // a reboot survives the restart and ends when the node has settled
        }
        if (operation.kind == QLatin1String("upgrade")) {
            m_host.record.verification = QStringLiteral("none");
        }
        failOperation(operation, QStringLiteral("interrupted"),
                      rebooted
                          ? QStringLiteral("The node restarted before the operation finished")
                          : QStringLiteral("The node lost power before the operation finished"),
                      now);
    }
}

Result<std::optional<Remembered>> Operations::recall(const Request& request) const
{
    const std::lock_guard lock(m_host.mutex);
    QString known;
    std::optional<Remembered> answer;
    if (const auto found = m_host.record.remembered.find(request.idempotencyKey);
        found != m_host.record.remembered.end()) {
        known = found->second.requestHash;
        answer = found->second;
    }
    for (const Operation& operation : m_host.record.operations) {
        if (operation.idempotencyKey == request.idempotencyKey) {
            known = operation.requestHash;
            answer = Remembered{known, 202, QStringLiteral("/api/v1/operations/") + operation.id,
                                QJsonObject{{QStringLiteral("operation"), operation.toJson()}}};
        }
    }
    if (answer && known != request.requestHash) {
        return refuse(422, "idempotency-key-reused",
                      QStringLiteral("The key belongs to another request"));
    }
    return answer;
}

void Operations::remember(const Request& request, Remembered answer)
{
    const std::lock_guard lock(m_host.mutex);
    answer.requestHash = request.requestHash;
    m_host.record.remember(request.idempotencyKey, std::move(answer));
    m_host.save();
}

} // namespace quorate::sandbox
