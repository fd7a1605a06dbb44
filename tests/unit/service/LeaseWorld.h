// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/Registration.h"
#include "core/secret/SecretStore.h"
#include "tests/fixtures/OfflinePlatform.h"
#include "tests/support/Test.h"
#include "tests/unit/service/CountedKeychain.h"

#include <map>
#include <set>

namespace quorate::service {

inline platform::Lease leaseOf(const QString& owner)
{
    platform::Lease lease;
    lease.owner = owner;
    lease.expiresAt = TimePoint(Millis(1'900'000'000'000));
    return lease;
}

/// A lease by namespace, as one cluster has them, and who may write where.
struct LeaseWorld {
    std::map<QString, platform::Lease> leases;
    std::set<QString> forbidden;
    TimePoint now{}; ///< of the observations
    bool silent = false;
    bool isPrompting = false;    ///< polls wait for a person
    std::set<QString> stoppable; ///< acts
    std::set<NodeId> gone;
    std::vector<ClusterFileNode> found; ///< by a search
    std::vector<platform::PlatformRequest> made;
};

class LeasePlatform final : public fixtures::OfflinePlatform {
public:
    LeasePlatform(LeaseWorld& world, QString nameSpace)
        : m_world(world)
        , m_nameSpace(std::move(nameSpace))
    {}

    platform::Capabilities capabilities() const override
    {
        platform::Capabilities can;
        can.acts = {test::text("cordon")};
        can.stoppable = m_world.stoppable;
        can.leaseNamespace = m_nameSpace;
        can.lease = !m_world.forbidden.contains(m_nameSpace);
        if (!can.lease) {
            can.forbidden[test::text("lease")] = test::text("this user may not create leases");
        }
        return can;
    }
    Async<OperationId> perform(ActTarget, Act act, platform::IdempotencyKey,
                               std::stop_token) override
    {
        return capabilities().canStop(act) ? m_held.future() : refuse<OperationId>();
    }
    bool isSigningIn() const override { return m_world.isPrompting; }
    Async<Observation> observe(NodeId node, std::stop_token) override
    {
        if (m_world.isPrompting) {
            return m_unanswered.future();
        }
        if (m_world.silent || m_world.gone.contains(node)) {
            return refuse<Observation>();
        }
        Observation seen;
        seen.node = node;
        seen.observedAt = m_world.now;
        seen.self.name = node.value;
        seen.self.voter = true;
        seen.self.state = NodeState::Ready;
        return ready<Observation>(seen);
    }
    Async<std::vector<ClusterFileNode>> findNodes(std::stop_token) override
    {
        return ready<std::vector<ClusterFileNode>>(m_world.found);
    }
    Async<std::optional<platform::Lease>> readLease(std::stop_token) override
    {
        if (m_world.silent) {
            return refuse<std::optional<platform::Lease>>();
        }
        if (m_world.forbidden.contains(m_nameSpace)) {
            return ready<std::optional<platform::Lease>>(
                fail(ErrorKind::Forbidden, test::text("lease-not-permitted"), test::text("no")));
        }
        const auto found = m_world.leases.find(m_nameSpace);
        return ready<std::optional<platform::Lease>>(
            found == m_world.leases.end() ? std::nullopt : std::optional(found->second));
    }
    Async<platform::Lease> acquireLease(QString owner, QString, std::stop_token) override
    {
        if (m_world.silent) {
            return refuse<platform::Lease>();
        }
        return ready<platform::Lease>(m_world.leases[m_nameSpace] = leaseOf(owner));
    }
    Async<bool> releaseLease(QString, std::stop_token) override
    {
        return m_world.silent ? refuse<bool>() : ready<bool>(m_world.leases.erase(m_nameSpace) > 0);
    }

private:
    LeaseWorld& m_world;
    QString m_nameSpace;
    Resolver<OperationId> m_held; ///< of what can be stopped
    Resolver<Observation> m_unanswered;
};

} // namespace quorate::service
