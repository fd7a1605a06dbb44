// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/Context.h"
#include "core/service/cluster/Account.h"
#include "core/service/cluster/ClusterRegistry.h"

#include <QObject>

namespace quorate::service {

/// What to store after a successful connection.
struct Connected {
    ClusterFile file{};
    Account account{};
    std::vector<store::PinnedCertificate> pins{};
    TextList trustNotes{}; ///< changes of trust, for the activity log
    QByteArray trustMark{};
    QString leaseNamespace{};            ///< as requested, or the platform's default
    QString server{};                    ///< the bare address we started from; empty: a full file
    QString ownId{};                     ///< the id that the cluster reports; may be empty
    systems::DefinitionPtr definition{}; ///< of hosts over SSH; null if it cannot be used
};

/// One connection attempt: reaches the nodes, checks trust, finds the account and signs in. Stores
/// nothing. Ends with an outcome that needs user input, with an error, or with `connected` filled
/// in (Need::Nothing).
class ConnectFlow final : public QObject {
    Q_OBJECT
public:
    /// `known`: the account already in use for this cluster. It fills in what the request lacks and
    /// is never saved.
    ConnectFlow(Context& context, ConnectRequest request, Account known, QObject* parent);
    ~ConnectFlow() override;

    [[nodiscard]] Async<ConnectOutcome> start();
    /// Instead of `start`: only settles trust and the account, for `takePlatform`.
    [[nodiscard]] Async<ConnectOutcome> startTrial(systems::DefinitionPtr definition);
    [[nodiscard]] std::unique_ptr<platform::Platform> takePlatform()
    {
        return std::move(m_platform);
    }
    [[nodiscard]] const Connected& connected() const { return m_connected; }
    /// What the operator must accept before the new file may replace `known`; nullopt if nothing.
    /// Fields missing from the file are taken from `known`.
    [[nodiscard]] std::optional<ConnectOutcome> trustQuestion(const ClusterFile& known);

private:
    struct Reached {
        bool ended = false;
        std::optional<Error> error;
    };
    void begin();
    void beginWithHosts();
    [[nodiscard]] bool mayTrust();
    void reachAll();
    [[nodiscard]] ReachRequest reachRequest(std::size_t index) const;
    void onReached(std::size_t index, Result<bool> answer);
    void judgeCertificates();
    [[nodiscard]] QString nameOf(std::size_t index) const;
    void addPin(const store::PinnedCertificate& pin);
    void fetch(std::size_t index);
    void onFetched(std::size_t index, Result<QList<QSslCertificate>> chain);
    void afterFetching();
    void findAccount();
    void useAccount(Account account);
    [[nodiscard]] secret::SecretPtr knownPassword() const; ///< available without prompting
    [[nodiscard]] secret::SecretPtr etcd() const;
    [[nodiscard]] PlatformRequest platformRequest() const;
    void lookUp();
    void signIn();
    void askWhoItIs();
    void takeOwnName();
    void onObserved(const NodeId& node, Result<Observation> answer);
    void finish(Result<ConnectOutcome> outcome);
    void needPassword(std::optional<Error> reason);
    [[nodiscard]] bool isAddressOnly() const;

    Context& m_context;
    ConnectRequest m_request;
    Account m_known;
    Connected m_connected;
    net::TrustPolicy m_trust;
    /// Like m_trust, but keeps the pins that newly accepted ones replace. A password saved under
    /// the old pins thus stays usable when a node's certificate is renewed.
    net::TrustPolicy m_trustBefore;
    std::vector<Reached> m_reached;                ///< parallel to the nodes of the file
    std::vector<QUrl> m_addresses;                 ///< likewise; where each serves HTTPS
    std::optional<store::ClusterProfile> m_before; ///< over SSH: the cluster as it is stored
    std::map<NodeId, Result<Observation>> m_observed;
    bool m_isTrial = false;
    ConnectOutcome m_needsTrust;
    std::size_t m_open = 0; ///< pending responses
    int m_rounds = 0;
    bool m_signedIn = false;
    bool m_isSandbox = true; ///< according to every node that has responded
    bool m_done = false;
    std::optional<Error> m_error; ///< the worst sign-in error so far
    std::unique_ptr<platform::Platform> m_platform;
    std::stop_source m_stop;
    Resolver<ConnectOutcome> m_resolver;
};

} // namespace quorate::service
