// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/nodeadmin/Backups.h"
#include "core/platform/nodeadmin/BackupsApi.h"
#include "core/platform/nodeadmin/Leases.h"
#include "core/platform/nodeadmin/MembersApi.h"
#include "core/platform/nodeadmin/NodeCertificates.h"
#include "core/platform/nodeadmin/NodeProbes.h"
#include "core/platform/nodeadmin/Nodes.h"
#include "core/platform/nodeadmin/ProductsApi.h"
#include "core/platform/nodeadmin/ReplicationApi.h"
#include "core/platform/nodeadmin/ServicesApi.h"
#include "core/platform/nodeadmin/Stager.h"
#include "core/platform/nodeadmin/UsageNews.h"

namespace quorate::platform::nodeadmin {

/// The Platform for the Node Admin API. Delegates the work to its parts.
class NodeAdminPlatform final : public Platform {
public:
    explicit NodeAdminPlatform(NodeAdminOptions options);
    ~NodeAdminPlatform() override;

    [[nodiscard]] Capabilities capabilities() const override;
    [[nodiscard]] Async<Observation> observe(NodeId node, std::stop_token stop) override;
    [[nodiscard]] Async<OperationId> perform(ActTarget target, Act act, IdempotencyKey key,
                                             std::stop_token stop) override;
    [[nodiscard]] Async<OperationStatus> follow(ActTarget target, OperationId operation,
                                                std::stop_token stop) override;
    [[nodiscard]] Async<ProbeOutcome> probe(ActTarget target, Act act, IdempotencyKey key,
                                            std::optional<Observation> before,
                                            std::stop_token stop) override;
    [[nodiscard]] Async<std::vector<StagedPackage>> stage(Package package,
                                                          std::vector<NodeId> nodes,
                                                          StagingListener listener,
                                                          std::stop_token stop) override;
    [[nodiscard]] Async<std::vector<ClusterFileNode>> findNodes(std::stop_token stop) override;
    [[nodiscard]] Result<void*> findOffered(std::type_index type) override;
    [[nodiscard]] Async<Lease> acquireLease(QString owner, QString note,
                                            std::stop_token stop) override;
    [[nodiscard]] Async<Lease> renewLease(QString owner, std::stop_token stop) override;
    [[nodiscard]] Async<bool> releaseLease(QString owner, std::stop_token stop) override;
    [[nodiscard]] Async<std::optional<Lease>> readLease(std::stop_token stop) override;

private:
    std::shared_ptr<Nodes> m_nodes;
    std::shared_ptr<Backups> m_backups;
    std::vector<NodeDoor> m_doors;
    std::shared_ptr<Leases> m_leases;
    std::unique_ptr<NodeMetering> m_metering;
    std::unique_ptr<NodeCertificates> m_certificates;
    std::unique_ptr<BackupsApi> m_keptBackups;
    std::unique_ptr<MembersApi> m_members;
    std::unique_ptr<ProductsApi> m_products;
    std::unique_ptr<ReplicationApi> m_replication;
    std::unique_ptr<ServicesApi> m_services;
    std::unique_ptr<NodeProbes> m_probes; ///< may be null
    std::vector<std::weak_ptr<Stager>> m_stagings;
};

} // namespace quorate::platform::nodeadmin
