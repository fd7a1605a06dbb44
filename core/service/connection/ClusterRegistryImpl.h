// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/Context.h"
#include "core/service/cluster/Account.h"
#include "core/service/cluster/ClusterRegistry.h"

#include <map>

namespace quorate::service {

class ClusterServiceImpl;
class ConnectFlow;
struct Connected;

/// The clusters in the store. Polling of a cluster starts when its service is first requested.
class ClusterRegistryImpl final : public ClusterRegistry {
    Q_OBJECT
public:
    [[nodiscard]] static Result<std::unique_ptr<ClusterRegistryImpl>> open(Context& context);
    ~ClusterRegistryImpl() override;

    [[nodiscard]] std::vector<ClusterId> clusters() const override;
    [[nodiscard]] ClusterService* service(const ClusterId& id) override;
    [[nodiscard]] const store::ClusterProfile* profile(const ClusterId& id) const override;
    [[nodiscard]] bool isPolled(const ClusterId& id) const override
    {
        return m_services.contains(id);
    }
    [[nodiscard]] Async<ConnectOutcome> connectCluster(ConnectRequest request) override;
    [[nodiscard]] std::optional<ClusterId> reuse(const ClusterFile& file, const QString& user,
                                                 std::shared_ptr<const Secret> password,
                                                 std::shared_ptr<const Secret> etcd) override;
    [[nodiscard]] Result<void> remove(const ClusterId& id) override;
    /// Follows the clusters that another process has connected or removed.
    void followStore();

private:
    explicit ClusterRegistryImpl(Context& context);
    [[nodiscard]] std::vector<store::ClusterProfile> profiles() const; ///< current values
    [[nodiscard]] const store::ClusterProfile* knownAs(const ConnectRequest& request,
                                                       store::ClusterProfile& found) const;
    [[nodiscard]] Account accountInUse(const ConnectRequest& request) const;
    [[nodiscard]] Result<void> checkHosts(const ConnectRequest& request) const;
    void onFlowEnded(ConnectFlow& flow, const ConnectRequest& request,
                     const Resolver<ConnectOutcome>& out, Result<ConnectOutcome> outcome);
    [[nodiscard]] Result<void> keep(const ConnectFlow& flow, store::ClusterProfile& profile);
    void finish(const ConnectRequest& request, const Connected& connected,
                const ConnectOutcome& outcome, const Resolver<ConnectOutcome>& out,
                const Async<bool>& saved);
    [[nodiscard]] Async<bool> keepSecrets(const ClusterId& id, const ConnectRequest& request,
                                          const Connected& connected);
    [[nodiscard]] Async<bool> keepEtcd(const ClusterId& id, const Secret& etcd);
    [[nodiscard]] Result<void> removePinsOf(const store::ClusterProfile& profile);

    void stopPolling(const ClusterId& id);

    Context& m_context;
    std::vector<store::ClusterProfile> m_profiles;
    std::map<ClusterId, std::unique_ptr<ClusterServiceImpl>> m_services;
};

} // namespace quorate::service
