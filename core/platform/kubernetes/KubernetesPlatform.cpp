// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/feature/Workloads.h"
#include "core/platform/kubernetes/Discover.h"
#include "core/platform/kubernetes/act/Acts.h"
#include "core/platform/kubernetes/act/KubeCertificates.h"
#include "core/platform/kubernetes/act/KubeMembers.h"
#include "core/platform/kubernetes/act/KubeProperties.h"
#include "core/platform/kubernetes/act/MaintenanceLease.h"
#include "core/platform/kubernetes/observe/AccessBook.h"
#include "core/platform/kubernetes/observe/InventoryReader.h"

namespace quorate::platform {
namespace kubernetes {
namespace {

/// Implements Platform on the Kubernetes API by delegating to its members.
class KubernetesPlatform final : public Platform, public Workloads {
public:
    explicit KubernetesPlatform(KubernetesOptions options)
        : m_servers(std::move(options))
        , m_access(m_servers)
        , m_acts(m_servers)
        , m_lease(m_servers)
        , m_certificates(m_servers)
    {}

    [[nodiscard]] Capabilities capabilities() const override
    {
        Capabilities able = m_access.capabilities();
        able.leaseNamespace = m_servers.options().leaseNamespace;
        if (!isGateway(m_servers.options().server)) { // a gateway's address is not a node's
            able.doors = {{.kind = NodeDoor::Kind::Shell}};
        }
        return able;
    }

    [[nodiscard]] Async<bool> prepare(std::stop_token stop) override
    {
        return m_access.ask(std::move(stop));
    }

    [[nodiscard]] bool isSigningIn() const override
    {
        return m_servers.options().credentials->isSigningIn();
    }

    [[nodiscard]] Async<std::vector<ClusterFileNode>> findNodes(std::stop_token stop) override
    {
        if (m_servers.isNamedSilent()) {
            return Platform::findNodes(std::move(stop));
        }
        KubernetesOptions options = m_servers.options();
        options.limits.connect = std::min(options.limits.connect, options.poll.answer);
        return andThen(discoverKubernetes(std::move(options), std::move(stop), true),
                       [](KubernetesCluster found) -> Result<std::vector<ClusterFileNode>> {
                           return std::move(found.nodes);
                       });
    }

    [[nodiscard]] Async<Observation> observe(NodeId node, std::stop_token stop) override
    {
        return m_servers.observe(node, std::move(stop));
    }

    [[nodiscard]] Async<OperationId> perform(ActTarget target, Act act, IdempotencyKey key,
                                             std::stop_token stop) override
    {
        return m_acts.perform(target, act, key, std::move(stop));
    }

    [[nodiscard]] Async<OperationStatus> follow(ActTarget, OperationId operation,
                                                std::stop_token stop) override
    {
        if (const auto promoted = KubeMembers::promotedBy(operation)) {
            return m_members.promote(*promoted, std::move(stop));
        }
        return m_acts.follow(operation, std::move(stop));
    }

    [[nodiscard]] Async<ProbeOutcome> probe(ActTarget target, Act act, IdempotencyKey key,
                                            std::optional<Observation> before,
                                            std::stop_token stop) override
    {
        return m_acts.probe(target, act, key, std::move(before), std::move(stop));
    }

    [[nodiscard]] Async<std::vector<StagedPackage>> stage(Package, std::vector<NodeId>,
                                                          StagingListener, std::stop_token) override
    {
        return ready<std::vector<StagedPackage>>(
            fail(ErrorKind::Validation, QStringLiteral("no-staging"),
                 Text::tr("Packages cannot be staged through the Kubernetes API"),
                 Text::tr("Copy the package to the nodes manually")));
    }

    [[nodiscard]] Result<void*> findOffered(std::type_index type) override
    {
        if (type == typeid(Certificates)) {
            return static_cast<Certificates*>(&m_certificates);
        }
        if (type == typeid(Members)) {
            return static_cast<Members*>(&m_members);
        }
        if (type == typeid(Properties)) {
            return static_cast<Properties*>(&m_properties);
        }
        return type == typeid(Workloads) ? static_cast<Workloads*>(this) : notOffered();
    }

    [[nodiscard]] Async<Inventory> inventory(std::stop_token stop) override
    {
        return readInventory(m_servers, m_servers.options().clock, std::move(stop));
    }

    [[nodiscard]] Async<Lease> acquireLease(QString owner, QString note,
                                            std::stop_token stop) override
    {
        return m_lease.acquire(std::move(owner), std::move(note), std::move(stop));
    }

    [[nodiscard]] Async<Lease> renewLease(QString owner, std::stop_token stop) override
    {
        return m_lease.renew(std::move(owner), std::move(stop));
    }

    [[nodiscard]] Async<bool> releaseLease(QString owner, std::stop_token stop) override
    {
        return m_lease.release(std::move(owner), std::move(stop));
    }

    [[nodiscard]] Async<std::optional<Lease>> readLease(std::stop_token stop) override
    {
        return m_lease.read(std::move(stop));
    }

private:
    Servers m_servers;
    AccessBook m_access;
    Acts m_acts;
    MaintenanceLease m_lease;
    KubeCertificates m_certificates;
    KubeMembers m_members{m_servers};
    KubeProperties m_properties{m_servers, m_acts};
};

} // namespace
} // namespace kubernetes

std::unique_ptr<Platform> makeKubernetesPlatform(KubernetesOptions options)
{
    return std::make_unique<kubernetes::KubernetesPlatform>(std::move(options));
}

} // namespace quorate::platform
