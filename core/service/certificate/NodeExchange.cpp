// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/certificate/NodeExchange.h"

#include "core/domain/OnlyVoter.h"
#include "core/quorum/Service.h"
#include "core/service/certificate/ExchangeChange.h"
#include "core/service/change/ChangeErrors.h"
#include "core/service/cluster/CheckVerdict.h"

#include <algorithm>

namespace quorate::service {
namespace {

/// A product may answer the upload first, and begin its restart a moment later.
constexpr Millis kServesAfterUpload = Seconds(10);

/// A silent node may still serve, so that is not enough.
bool isClusterDown(const ClusterStatus& status)
{
    return quorum::overallState(status.assessment) == quorum::ClusterState::Lost
           && !quorum::hasProblem(status.assessment, quorum::kLostSight);
}

bool restartIsOutage(const ClusterStatus& status)
{
    return !isClusterDown(status)
           && (status.assessment.voters == 1
               || hasOneVoter(status.identity.rules, status.assessment.voters,
                              status.assessment.kinds));
}

Text restartOutageText()
{
    return Text::tr("No other node can serve, so users are disconnected during the restart");
}

/// All nodes count, because the product may copy the certificate to the others and restart them.
QStringList nodesNotServing(const ClusterStatus& status)
{
    QStringList names;
    for (const NodeRecord& node : status.snapshot->nodes) {
        if (!node.isReachable() || node.last->self.state != NodeState::Ready
            || !node.last->self.serves()) {
            names.append(node.id.value);
        }
    }
    return names;
}

/// Follows a node from the upload until it has served with the certificate for a while.
class ReturnAfterUpload {
public:
    explicit ReturnAfterUpload(NodeId node)
        : m_node(std::move(node))
    {}

    [[nodiscard]] Result<bool> isOver(const ClusterStatus& status, bool isPresented)
    {
        const TimePoint now = status.assessedAt;
        const QStringList missing = nodesNotServing(status);
        m_deadline = std::min(m_deadline, now + ExchangeService::kWatchMax);
        if (isPresented && missing.isEmpty()) {
            m_servesSince = std::min(m_servesSince, now);
            return now - m_servesSince >= kServesAfterUpload;
        }
        m_servesSince = TimePoint::max();
        if (now < m_deadline) {
            return false;
        }
        return fail(
            ErrorKind::Server, QStringLiteral("not-whole"),
            missing.isEmpty()
                ? Text::tr("%1 does not present the certificate that it was sent").arg(m_node.value)
                : Text::tr("Not serving since the certificate was sent to %1: %2")
                      .arg(m_node.value, Text::list(missing)),
            Text::tr("Repair this, then repeat the replacement. It skips the nodes that have the "
                     "certificate"));
    }

private:
    NodeId m_node;
    TimePoint m_deadline = TimePoint::max();
    TimePoint m_servesSince = TimePoint::max();
};

ChangeStep awaitReturnStep(ClusterService& cluster, const platform::CertificateExchange& exchange)
{
    const auto watch = std::make_shared<ReturnAfterUpload>(exchange.node);
    ChangeStep step{.title = Text::tr("Wait until %1 serves again").arg(exchange.node.value),
                    .target = {exchange.node},
                    .canStop = true};
    step.send = [](platform::Platform&, const platform::IdempotencyKey&, const std::stop_token&) {
        return ready<OperationStatus>(succeeded({}, {}));
    };
    step.postcheck = [&cluster, exchange, watch] {
        const auto presented = platform::askOffered<platform::Certificates>(
            cluster.platform(),
            [&exchange](platform::Certificates& of) { return of.isPresented(exchange, {}); });
        return andThen(presented, [&cluster, watch](bool isPresented) {
            return andThen(cluster.refresh(), [watch, isPresented](const StatusPtr& status) {
                return watch->isOver(*status, isPresented);
            });
        });
    };
    return step;
}

Change changeOnNodes(ClusterService& cluster, const ExchangeOrder& order)
{
    const bool isRecovery = isClusterDown(*cluster.status());
    Change change{.title = titleWithOverrides(order.title, order.consent.overrides),
                  .despiteTlsErrors = true,
                  .overrides = order.consent.overrides};
    for (const NodeId& node : order.pair.nodes) {
        platform::CertificateExchange exchange = order.exchange;
        exchange.node = node;
        ChangeStep upload = exchangeChange(exchange, order.sha256,
                                           Text::layout("%1 → %2").arg(change.title, node.value))
                                .steps.front();
        upload.target.node = node;
        if (!isRecovery) {
            upload.leaving = {.leaving = node, .outageAccepted = order.consent.isOutageAccepted};
        }
        change.steps.push_back(upload);
        if (!isRecovery) {
            change.steps.push_back(awaitReturnStep(cluster, exchange));
        }
    }
    return change;
}

} // namespace

bool causesOutage(const ClusterStatus& status, const platform::CertificatePair& pair)
{
    return !pair.nodes.empty() && restartIsOutage(status);
}

TextList restartWarnings(const ClusterStatus& status, const platform::CertificatePair& pair)
{
    if (pair.nodes.empty()) {
        return {};
    }
    if (isClusterDown(status)) {
        return {Text::tr("The cluster is down, so all nodes get the certificate at once, and may "
                         "restart")};
    }
    if (causesOutage(status, pair)) {
        return {restartOutageText()};
    }
    return {Text::tr("Each node may restart its services, which interrupts its clients. If the "
                     "product copies the certificate to the other nodes, they may all restart at "
                     "once")};
}

std::optional<Error> restartRefusal(ClusterService& cluster, const platform::CertificatePair& pair,
                                    const QStringList& overrides)
{
    const Text refusal =
        cluster.previewChange(changeOnNodes(cluster, {.pair = pair, .consent = {true, overrides}}))
            .refusal;
    if (refusal.isEmpty()) {
        return std::nullopt;
    }
    return makeError(ErrorKind::Precondition, QStringLiteral("gate-refused"), refusal);
}

Async<int> exchangeOnNodes(ClusterService& cluster, const ExchangeOrder& order)
{
    if (const auto allowed = checkOverrides(order.consent.overrides); !allowed) {
        return ready<int>(fail(allowed.error()));
    }
    return andThen(cluster.refresh(), [&cluster, order](const StatusPtr& status) {
        if (restartIsOutage(*status) && !order.consent.isOutageAccepted) {
            return ready<int>(fail(ErrorKind::Precondition, QStringLiteral("warnings-not-accepted"),
                                   Text::tr("Warning %1 has not been accepted: %2")
                                       .arg(QStringLiteral("outage"), restartOutageText()),
                                   Text::tr("Accept the warning, or fix its cause")));
        }
        return cluster.carryOut(changeOnNodes(cluster, order));
    });
}

} // namespace quorate::service
