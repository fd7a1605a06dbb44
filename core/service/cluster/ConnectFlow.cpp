// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/ConnectFlow.h"

#include "core/domain/OwnWords.h"
#include "core/domain/PlatformFacts.h"
#include "core/platform/feature/WebOrigins.h"
#include "core/service/cluster/KeptPassword.h"
#include "core/service/cluster/KnownClusters.h"
#include "core/service/cluster/StatusWords.h"
#include "core/service/cluster/Systems.h"
#include "core/service/cluster/TrustChange.h"

#include <QSslCertificate>

#include <algorithm>

#include <QRegularExpression>

namespace quorate::service {
namespace {

constexpr int kRoundsMax = 4; ///< trust, address lookup, trust of the other nodes, one spare

bool isChanged(const Error& error) { return error.code == QLatin1String("certificate-changed"); }

/// True if the operator may accept the certificate: it is unknown, or differs from the pin.
bool isWorthAsking(const Error& error)
{
    return error.code == QLatin1String("certificate-unknown") || isChanged(error);
}

/// By a system definition's HTTPS interface.
bool isSignInRefused(const Error& error) { return error.code == QLatin1String("sign-in-refused"); }

QString hostPortOf(const QUrl& address)
{
    return net::hostPortText(address.host(), address.port(443));
}

} // namespace

ConnectFlow::ConnectFlow(Context& context, ConnectRequest request, Account known, QObject* parent)
    : QObject(parent)
    , m_context(context)
    , m_request(std::move(request))
    , m_known(std::move(known))
{
    m_connected.file = m_request.file;
    if (isAddressOnly()) {
        m_connected.server = serverText(m_request.file.nodes.front().address);
    }
}

ConnectFlow::~ConnectFlow()
{
    m_stop.request_stop();
    m_resolver.resolve(fail(cancelledError()));
}

Async<ConnectOutcome> ConnectFlow::start()
{
    if (m_connected.file.nodes.empty()) {
        finish(fail(ErrorKind::Validation, QStringLiteral("no-nodes"),
                    Text::tr("The cluster file lists no nodes")));
        return m_resolver.future();
    }
    begin();
    return m_resolver.future();
}

Async<ConnectOutcome> ConnectFlow::startTrial(systems::DefinitionPtr definition)
{
    m_isTrial = true;
    m_connected.definition = std::move(definition);
    return start();
}

/// Runs with the original file, and again once a bare address has been expanded to a full file.
void ConnectFlow::begin()
{
    if (!mayTrust()) {
        return;
    }
    auto trust = trustPolicyOf(m_context.store, m_connected.file);
    if (!trust) {
        finish(fail(std::move(trust).error()));
        return;
    }
    m_trust = m_trustBefore = *std::move(trust);
    for (const store::PinnedCertificate& pin : m_connected.pins) {
        addPin(pin);
    }
    if (factsOf(m_connected.file.platform).hasDefinitions) {
        beginWithHosts();
        return;
    }
    m_addresses.clear();
    std::ranges::transform(m_connected.file.nodes, std::back_inserter(m_addresses),
                           &ClusterFileNode::address);
    reachAll();
}

/// SSH has its own trust and accounts. Those of a definition's HTTPS port are settled here.
void ConnectFlow::beginWithHosts()
{
    m_reached.assign(m_connected.file.nodes.size(), {});
    if (!m_isTrial) {
        m_connected.definition =
            Systems(m_context).findAccepted(m_connected.file.system.id).value_or(nullptr);
    }
    if (!m_connected.definition || !m_connected.definition->https) {
        signIn();
        return;
    }
    m_platform = m_context.makePlatform(platformRequest());
    const auto ask = [](platform::WebOrigins& of) { return of.origins(); };
    deliver(platform::askOffered<platform::WebOrigins>(*m_platform, ask), this,
            [this](const Result<std::vector<QUrl>>& origins) {
                m_addresses = origins.value_or(std::vector<QUrl>());
                origins ? reachAll() : finish(fail(origins.error()));
            });
}

/// A file for a known cluster could come from anyone, so any trust it adds must be confirmed first.
/// Returns false if that question or an error ended the attempt.
bool ConnectFlow::mayTrust()
{
    const auto profiles = m_context.store.clusters().profiles();
    if (!profiles) {
        finish(fail(profiles.error()));
        return false;
    }
    const auto again = std::ranges::find_if(*profiles, [this](const store::ClusterProfile& each) {
        return m_request.known == each.id;
    });
    const store::ClusterProfile* known =
        again != profiles->end()
            ? &*again
            : meantBy(*profiles, {.file = m_connected.file, .server = m_connected.server});
    if (known == nullptr) {
        return true;
    }
    if (factsOf(known->file.platform).hasEditableHosts) {
        m_before = *known;
    }
    if (auto question = trustQuestion(known->file)) {
        finish(*std::move(question));
        return false;
    }
    return true;
}

std::optional<ConnectOutcome> ConnectFlow::trustQuestion(const ClusterFile& known)
{
    TrustChange change = adoptTrust(known, m_connected.file, m_context.clock->now());
    std::vector<QByteArray> accepted = m_request.acceptFingerprints;
    if (known.practice && m_connected.file.practice
        && known.environment == Environment::Practice) { // recreated on the same ports
        if (auto own = readPracticeCredentials(m_connected.file)) {
            accepted.insert(accepted.end(), own->authors.begin(), own->authors.end());
        }
    }
    std::erase_if(change.added, [&accepted](const TrustChange::Addition& one) {
        return std::ranges::find(accepted, one.certificate.sha256) != accepted.end();
    });
    m_connected.trustNotes = change.notes;
    if (change.added.empty()) {
        return std::nullopt;
    }
    ConnectOutcome question{.need = ConnectOutcome::Need::Trust,
                            .reason = trustChangeError(change, known.name)};
    for (const TrustChange::Addition& one : change.added) {
        question.certificates.push_back(one.certificate);
        question.hostPorts.push_back(one.role);
    }
    return question;
}

void ConnectFlow::addPin(const store::PinnedCertificate& pin)
{
    m_trust.pins[pin.hostPort] = pin.sha256;
    m_trustBefore.pins.emplace(pin.hostPort, pin.sha256); // keeps an existing pin
}

void ConnectFlow::reachAll()
{
    if (++m_rounds > kRoundsMax) {
        finish(fail(
            ErrorKind::Tls, QStringLiteral("certificate-unstable"),
            Text::tr("A node presents a different certificate on every request"),
            Text::tr("Check for a proxy or load balancer between this computer and the node")));
        return;
    }
    const std::size_t count = m_connected.file.nodes.size();
    m_reached.assign(count, {});
    m_open = count;
    for (std::size_t index = 0; index < count; ++index) {
        deliver(m_context.reach(reachRequest(index)), this,
                [this, index](Result<bool> answer) { onReached(index, std::move(answer)); });
    }
}

ReachRequest ConnectFlow::reachRequest(std::size_t index) const
{
    return {.address = m_addresses[index],
            .trust = m_trust,
            .platform = m_connected.file.platform,
            .password = knownPassword()};
}

void ConnectFlow::onReached(std::size_t index, Result<bool> answer)
{
    m_reached[index].ended = true;
    if (!answer) {
        m_reached[index].error = std::move(answer).error();
    }
    if (--m_open == 0) {
        judgeCertificates();
    }
}

void ConnectFlow::judgeCertificates()
{
    std::vector<std::size_t> toFetch;
    bool anybody = false;
    for (std::size_t index = 0; index < m_reached.size(); ++index) {
        const auto& error = m_reached[index].error;
        if (!error) {
            anybody = true;
        } else if (error->kind == ErrorKind::Tls && !isWorthAsking(*error)) {
            finish(fail(*error)); // expired, wrong name or broken: the user must not override these
            return;
        } else if (error->kind == ErrorKind::Tls) {
            toFetch.push_back(index);
        }
    }
    if (!toFetch.empty()) {
        m_needsTrust = {.need = ConnectOutcome::Need::Trust};
        m_open = toFetch.size();
        for (const std::size_t index : toFetch) {
            fetch(index);
        }
    } else if (anybody) {
        findAccount();
    } else {
        finish(fail(m_reached.front().error->withContext(
            Text::tr("connecting to %1").arg(m_connected.file.name))));
    }
}

QString ConnectFlow::nameOf(std::size_t index) const
{
    const ClusterFileNode& node = m_connected.file.nodes[index];
    return node.name.isEmpty() ? node.address.host() : node.name;
}

void ConnectFlow::fetch(std::size_t index)
{
    deliver(m_context.fetchCertificates(reachRequest(index)), this,
            [this, index](Result<QList<QSslCertificate>> chain) {
                onFetched(index, std::move(chain));
            });
}

void ConnectFlow::onFetched(std::size_t index, Result<QList<QSslCertificate>> chain)
{
    const QUrl& address = m_addresses[index];
    const QString hostPort = hostPortOf(address);
    if (chain && !chain->isEmpty()) {
        const TimePoint now = m_context.clock->now();
        const auto info = net::describeCertificate(chain->front(), address.host(), now);
        if (std::ranges::find(m_request.acceptFingerprints, info.sha256)
            != m_request.acceptFingerprints.end()) {
            m_connected.pins.push_back({.hostPort = hostPort,
                                        .sha256 = info.sha256,
                                        .acceptedAt = now,
                                        .acceptedBy = m_request.acceptedBy.isEmpty()
                                                          ? m_context.actor()
                                                          : m_request.acceptedBy});
            addPin(m_connected.pins.back());
        } else {
            const Error& error = *m_reached[index].error;
            m_needsTrust.certificates.push_back(info);
            m_needsTrust.hostPorts.push_back(hostPort);
            if (!m_needsTrust.reason || isChanged(error)) { // report the worse error
                m_needsTrust.reason = error.withContext(nameOf(index));
            }
        }
    } else {
        m_error = chain ? *m_reached[index].error : chain.error();
    }
    if (--m_open == 0) {
        afterFetching();
    }
}

void ConnectFlow::afterFetching()
{
    if (m_error) {
        finish(fail(*m_error));
    } else if (!m_needsTrust.hostPorts.empty()) {
        finish(m_needsTrust);
    } else {
        reachAll(); // with the pins that were just accepted
    }
}

secret::SecretPtr ConnectFlow::knownPassword() const
{
    if (m_request.password) {
        return m_request.password;
    }
    return m_known.trustMark == trustMarkOf(m_trustBefore, m_connected.file) ? m_known.password
                                                                             : nullptr;
}

secret::SecretPtr ConnectFlow::etcd() const
{
    return m_request.etcd ? m_request.etcd : m_known.etcd;
}

void ConnectFlow::findAccount()
{
    if (const systems::DefinitionPtr& system = m_connected.definition) {
        m_reached.assign(m_reached.size(), {}); // every host is polled, to report the silent ones
        if (!system->signsIn() || (system->https->isAccountOptional && m_request.user.isEmpty())) {
            signIn();
            return;
        }
    }
    const Account known{.user = m_request.user,
                        .password = knownPassword(),
                        .trustMark = m_known.trustMark,
                        .isKept = m_known.isKept && !m_request.password};
    // A recreated practice cluster has a new password in its file.
    if (m_request.password || (known.password && !m_connected.file.practice)) {
        useAccount(known);
        return;
    }
    const ClusterId id =
        m_request.known.value_or(m_before ? m_before->id : clusterIdOf(m_connected.file));
    deliver(service::findAccount(m_context, id, m_connected.file, m_trustBefore, m_request.user),
            this, [this, known](Result<Account> account) {
                if (account && !account->password && known.password) {
                    useAccount(known);
                } else if (account) {
                    useAccount(*std::move(account));
                } else {
                    finish(fail(std::move(account).error()));
                }
            });
}

void ConnectFlow::useAccount(Account account)
{
    m_connected.account = std::move(account);
    if (!m_connected.account.password || m_connected.account.user.isEmpty()) {
        needPassword(m_connected.account.reason);
    } else if (isAddressOnly()) {
        lookUp();
    } else {
        signIn();
    }
}

bool ConnectFlow::isAddressOnly() const
{
    return m_connected.file.nodes.size() == 1 && m_connected.file.nodes.front().id.isEmpty();
}

PlatformRequest ConnectFlow::platformRequest() const
{
    return {.file = m_connected.file,
            .trust = m_trust,
            .user = m_connected.account.user,
            .password = m_connected.account.password,
            .etcd = etcd(),
            .leaseNamespace = m_request.leaseNamespace,
            .definition = m_isTrial ? m_connected.definition : nullptr,
            .findSecret =
                secretFinder(m_context, m_connected.file, m_request.secrets, m_request.known)};
}

void ConnectFlow::lookUp()
{
    deliver(m_context.lookUp(platformRequest()), this, [this](Result<ClusterFile> file) {
        if (file && file->nodes.size() >= 1) {
            if (file->caPem.isEmpty()) {
                file->caPem = m_connected.file.caPem;
            }
            m_connected.file = *std::move(file);
            begin(); // the other nodes have their own certificates
        } else if (file) {
            finish(fail(ErrorKind::Protocol, QStringLiteral("no-members"),
                        Text::tr("The node did not report any cluster members")));
        } else if (file.error().kind == ErrorKind::Unauthorized) {
            needPassword(file.error());
        } else {
            finish(fail(std::move(file).error()));
        }
    });
}

void ConnectFlow::signIn()
{
    m_platform = m_context.makePlatform(platformRequest());
    if (!m_platform) {
        finish(fail(ErrorKind::Unauthorized, QStringLiteral("needs-access-data"),
                    Text::tr("%1 does not allow password sign-in").arg(m_connected.file.name),
                    Text::tr("Reconnect with its kubeconfig")));
        return;
    }
    m_connected.account.etcd = etcd();
    m_connected.leaseNamespace = m_platform->capabilities().leaseNamespace;
    std::vector<NodeId> nodes;
    for (std::size_t index = 0; index < m_reached.size(); ++index) {
        if (!m_reached[index].error) {
            nodes.push_back(m_connected.file.nodes[index].id);
        }
    }
    m_open = nodes.size();
    for (const NodeId& node : nodes) {
        const auto observe = [this, node](bool) {
            return m_platform->observe(node, m_stop.get_token());
        };
        deliver(andThen(refreshFindings(*m_platform, node), observe), this,
                [this, node](Result<Observation> answer) { onObserved(node, std::move(answer)); });
    }
}

void ConnectFlow::onObserved(const NodeId& node, Result<Observation> answer)
{
    m_observed[node] = answer;
    const bool wasListed =
        m_request.known && m_before
        && std::ranges::count(m_before->file.nodes, node, &ClusterFileNode::id) > 0;
    // A host that is down may be connected, but a name that does not exist is a typing error.
    if (!answer && answer.error().code == QLatin1String("ssh-unknown-host") && !wasListed) {
        finish(fail(answer.error()));
    }
    m_isSandbox = m_isSandbox && (!answer || answer->self.sandbox);
    // If the server began listing its nodes (maybe thousands), the sign-in worked. So it did on a
    // host whose service cannot be asked.
    if (answer || answer.error().code == QLatin1String("no-node-list")
        || answer.error().code == kCannotAsk) {
        m_signedIn = true;
    } else if (!m_error
               || (answer.error().kind == ErrorKind::Unauthorized && !isSignInRefused(*m_error))) {
        m_error = std::move(answer).error();
    }
    if (--m_open > 0) {
        return;
    }
    if (m_error && isSignInRefused(*m_error)) {
        needPassword(m_error);
    } else if (m_signedIn || m_isTrial) {
        m_connected.trustMark = trustMarkOf(m_trust, m_connected.file);
        if (!m_isSandbox && m_connected.file.environment == Environment::Practice) {
            m_connected.file.environment = Environment::Untagged; // only the operator may set it
        }
        askWhoItIs();
    } else if (m_error->kind == ErrorKind::Unauthorized
               && !factsOf(m_connected.file.platform).usesSsh) {
        needPassword(m_error);
    } else {
        finish(fail(*m_error));
    }
}

/// The id is not available on every cluster or to every user; the addresses are the fallback.
void ConnectFlow::askWhoItIs()
{
    deliver(m_platform->prepare(m_stop.get_token()), this, [this](const Result<bool>&) {
        m_connected.ownId = m_platform->capabilities().clusterId;
        ConnectOutcome outcome;
        if (factsOf(m_connected.file.platform).hasDefinitions) {
            takeOwnName();
            outcome.reason = m_error;
            for (const ClusterFileNode& node : m_connected.file.nodes) {
                outcome.hosts.push_back(
                    {node.id, m_observed.at(node.id), findingsOf(*m_platform, node.id)});
            }
        }
        finish(std::move(outcome));
    });
}

/// Only a name that is easy to type, and that no other cluster has. A known cluster keeps its name.
void ConnectFlow::takeOwnName()
{
    static const QRegularExpression plain(QStringLiteral(R"(^\w[\w.-]{0,62}\z)"));
    ClusterFile& file = m_connected.file;
    const auto known = m_context.store.clusters().profiles();
    if (!known || !isDefaultName(file, file.name)) {
        return;
    }
    for (const auto& [node, seen] : m_observed) {
        const QString name = seen ? factOf(seen->self, kOwnName) : QString();
        const auto other = called(*known, name);
        if (m_before ? name == m_before->file.name
                     : name.contains(plain) && other && *other == nullptr) {
            file.name = name;
            return;
        }
    }
}

void ConnectFlow::needPassword(std::optional<Error> reason)
{
    finish(ConnectOutcome{.need = ConnectOutcome::Need::Password, .reason = std::move(reason)});
}

void ConnectFlow::finish(Result<ConnectOutcome> outcome)
{
    if (!m_done) {
        m_done = true;
        m_resolver.resolve(std::move(outcome));
    }
}

} // namespace quorate::service
