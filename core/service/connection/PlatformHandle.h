// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Clock.h"
#include "core/platform/Platform.h"
#include "core/service/shared/DutyRouter.h"

#include <QObject>

#include <functional>
#include <memory>

namespace quorate::service {

/// A stable handle to a cluster's platform. Callers keep one reference, while the platform behind
/// it is replaced when the password or trust changes. With no platform, every call fails with
/// Unauthorized "password-needed"; `prepare`, which is called first, waits for the sign-in attempt
/// before that. Calls in flight on a replaced platform fail with Cancelled; only `prepare`
/// continues on the new one. If `prepare` finds that the wrong cluster responds, it and all later
/// calls fail with Tls "another-cluster".
class PlatformHandle final : public QObject, public platform::Platform {
    Q_OBJECT
public:
    /// `amend` is applied to every observation.
    explicit PlatformHandle(std::function<Async<bool>()> signInTried = {},
                            std::function<void(Observation&)> amend = {},
                            DutyRouter* duties = nullptr, std::shared_ptr<const Clock> clock = {})
        : m_signInTried(std::move(signInTried))
        , m_amend(std::move(amend))
        , m_duties(duties)
        , m_clock(std::move(clock))
    {}
    ~PlatformHandle() override;
    /// `clusterId`: the expected Capabilities::clusterId; empty accepts the first cluster to
    /// respond.
    void set(std::unique_ptr<platform::Platform> inner, const QString& clusterId = {});
    [[nodiscard]] bool isSet() const { return m_inner != nullptr; }

    [[nodiscard]] platform::Capabilities capabilities() const override;
    [[nodiscard]] systems::DefinitionPtr definition() const override
    {
        return m_inner ? m_inner->definition() : nullptr;
    }
    [[nodiscard]] Async<bool> prepare(std::stop_token stop) override;
    [[nodiscard]] bool isSigningIn() const override { return m_inner && m_inner->isSigningIn(); }
    [[nodiscard]] bool isQueued(const NodeId& node) const override
    {
        return m_inner && m_inner->isQueued(node);
    }
    [[nodiscard]] Async<std::vector<ClusterFileNode>> findNodes(std::stop_token stop) override;
    [[nodiscard]] Async<Observation> observe(NodeId node, std::stop_token stop) override;
    [[nodiscard]] Async<OperationId>
    perform(ActTarget target, Act act, platform::IdempotencyKey key, std::stop_token stop) override;
    [[nodiscard]] Async<OperationStatus> follow(ActTarget target, OperationId operation,
                                                std::stop_token stop) override;
    [[nodiscard]] Async<ProbeOutcome> probe(ActTarget target, Act act, platform::IdempotencyKey key,
                                            std::optional<Observation> before,
                                            std::stop_token stop) override;
    [[nodiscard]] Async<std::vector<StagedPackage>> stage(Package package,
                                                          std::vector<NodeId> nodes,
                                                          platform::StagingListener listener,
                                                          std::stop_token stop) override;
    [[nodiscard]] Result<void*> findOffered(std::type_index type) override;
    [[nodiscard]] Async<platform::Lease> acquireLease(QString owner, QString note,
                                                      std::stop_token stop) override;
    [[nodiscard]] Async<platform::Lease> renewLease(QString owner, std::stop_token stop) override;
    [[nodiscard]] Async<bool> releaseLease(QString owner, std::stop_token stop) override;
    [[nodiscard]] Async<std::optional<platform::Lease>> readLease(std::stop_token stop) override;

Q_SIGNALS:
    void leaseMoved(); ///< the lease was acquired or released through this handle
    void observed(const quorate::Observation& seen, quorate::TimePoint askedAt);

private:
    template <typename T, typename Call>
    [[nodiscard]] Async<T> forward(Call call);
    [[nodiscard]] Result<bool> compareCluster();

    std::function<Async<bool>()> m_signInTried;
    std::function<void(Observation&)> m_amend;
    DutyRouter* m_duties;
    std::shared_ptr<const Clock> m_clock;
    std::unique_ptr<platform::Platform> m_inner;
    int m_exchanges = 0; ///< how often m_inner was replaced
    QString m_clusterId;
    std::optional<Error> m_refusal;
};

} // namespace quorate::service
