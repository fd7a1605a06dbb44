// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/quorum/Quorum.h"
#include "core/service/Context.h"
#include "core/service/cluster/Account.h"
#include "core/service/connection/ConfirmedVoters.h"
#include "core/service/connection/MissingSecrets.h"
#include "core/service/connection/NodePolls.h"
#include "core/service/connection/PlatformHandle.h"
#include "core/service/shared/Sharers.h"

#include <functional>

namespace quorate::service {

/// The setting that holds the name an operator gave a cluster.
QString chosenNameKey(const ClusterId& id);
/// The connection to one cluster: its stored profile, its account, and the platform and polls built
/// from them. Picks up changes that other processes make in the store. Looks up the password on
/// construction.
class ClusterLink final : public QObject {
    Q_OBJECT
public:
    /// `isAtWork`: an act or change is in progress, so the nodes, trust and lease namespace must
    /// not change.
    ClusterLink(Context& context, store::ClusterProfile profile, std::function<bool()> isAtWork);
    ~ClusterLink() override;

    [[nodiscard]] const store::ClusterProfile& profile() const { return m_profile; }
    [[nodiscard]] const Account& account() const { return m_account; }
    [[nodiscard]] const std::optional<Error>& accountError() const { return m_accountError; }
    [[nodiscard]] const std::optional<Error>& etcdError() const { return m_etcdError; }
    [[nodiscard]] bool isLookingForAccount() const { return m_lookingForAccount; }
    [[nodiscard]] TimePoint polledSince() const { return m_polledSince; }
    [[nodiscard]] bool knowsRights() const { return m_rightsKnown; }
    [[nodiscard]] bool isForeground() const { return m_foreground; }
    [[nodiscard]] PlatformHandle& platform() { return m_platform; }
    [[nodiscard]] const PlatformHandle& platform() const { return m_platform; }
    [[nodiscard]] NodePolls* polls() const
    {
        return m_polls.get();
    } ///< replaced when the node list changes

    void setForeground(bool foreground);
    void onPrepared(); ///< the platform has fetched the user's permissions
    void etcdIsKept() { m_profile.keepsEtcd = true; }
    void reconnect(store::ClusterProfile profile, const Account& account);
    [[nodiscard]] Async<bool> signInTried();
    void setAccount(const Account& account);
    /// Rediscovers the cluster's nodes when the known ones are gone. Resolves to true if the list
    /// changed. Returns nullopt if no search is needed.
    std::optional<Async<bool>> searchNodes();
    [[nodiscard]] std::optional<Error> leaseMoveRefusal() const;
    void adoptLeaseNamespace();
    void adoptSettings();
    [[nodiscard]] Result<void>
    changeProfile(const std::function<void(store::ClusterProfile&)>& change);
    [[nodiscard]] Result<void> setReadOnly(bool readOnly);
    [[nodiscard]] Result<void> setEnvironment(Environment environment);
    [[nodiscard]] Result<void>
    changeExclusions(const std::function<QStringList(QStringList)>& change);
    [[nodiscard]] Result<void> rename(const QString& name);

Q_SIGNALS:
    void changed();
    void leaseNamespaceChanged();

private:
    void findPassword();
    void findEtcd(Account account);
    void makePlatform();
    void makePolls();
    [[nodiscard]] bool shouldSearchNodes();
    [[nodiscard]] bool adoptNodes(std::vector<ClusterFileNode> nodes);
    void followHosts(const ClusterFile& stored);
    void followAcceptance();
    void followKeychain();
    [[nodiscard]] bool isInUse() const;
    void followTrust(const ClusterFile& stored);
    void learnOwnId();
    void askRightsLater();

    Context& m_context;
    store::ClusterProfile m_profile;
    std::function<bool()> m_isAtWork;
    Account m_account;
    MissingSecrets m_missing;
    DutyRouter m_duties{m_context, m_profile.id};
    PlatformHandle m_platform{[this] { return signInTried(); },
                              [this](Observation& seen) {
                                  applyConfirmedVoters(m_context, m_profile.id, seen);
                                  rememberMachine(m_context, m_profile.id, seen);
                              },
                              &m_duties, m_context.clock};
    std::unique_ptr<NodePolls> m_polls;
    std::vector<Resolver<bool>> m_accountWaiters;
    std::optional<Error> m_accountError;
    std::optional<Error> m_etcdError;
    std::optional<Async<bool>> m_nodeSearch; ///< under way
    QString m_nodeChange;                    ///< the reason for the last node search
    TimePoint m_searchedAt{};
    TimePoint m_polledSince{};
    bool m_lookingForAccount = true; ///< until the first account is set
    bool m_accountGiven = false;     ///< supplied by the caller, so the keychain is skipped
    bool m_rightsKnown = false;      ///< the user's permissions have been fetched
    bool m_foreground = true;
};

} // namespace quorate::service
