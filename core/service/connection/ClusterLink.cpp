// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/connection/ClusterLink.h"

#include "core/base/Log.h"
#include "core/domain/Exclusions.h"
#include "core/domain/PlatformFacts.h"
#include "core/quorum/LostSight.h"
#include "core/service/change/Renaming.h"
#include "core/service/cluster/ConnectionEdit.h"
#include "core/service/cluster/Environments.h"
#include "core/service/cluster/KeptPassword.h"
#include "core/service/cluster/SecretSettings.h"
#include "core/service/cluster/StatusWords.h"
#include "core/service/cluster/Systems.h"
#include "core/service/connection/NodeChanges.h"

#include <QTimer>

#include <algorithm>

namespace quorate::service {

namespace {

constexpr Millis kRightsAfter{100}; ///< after the first poll; lets one-shot callers exit first

/// Pause between node searches while no node responds. Our own choice.
constexpr Millis kSearchPause{60'000};
/// Such a poll starts programs on a host that may be busy, and they have timeouts of their own.
constexpr Millis kAnswerOverSsh = Seconds(8);
/// Longer than the timeouts of a login and a poll together, so that their error is the one shown.
constexpr Millis kFirstAnswerOverSsh = Seconds(60);
constexpr qsizetype kChosenNameMax = 80; ///< our own bound
} // namespace

QString chosenNameKey(const ClusterId& id) { return QStringLiteral("name/") + id.value; }
ClusterLink::ClusterLink(Context& context, store::ClusterProfile profile,
                         std::function<bool()> isAtWork)
    : m_context(context)
    , m_profile(std::move(profile))
    , m_isAtWork(std::move(isAtWork))
{
    makePolls();
    // Deferred: the caller may supply credentials, and the keychain is slower than a poll.
    QMetaObject::invokeMethod(
        this,
        [this] {
            if (!m_accountGiven) {
                findPassword();
            }
        },
        Qt::QueuedConnection);
}

ClusterLink::~ClusterLink()
{
    for (const Resolver<bool>& waiter : m_accountWaiters) {
        waiter.resolve(fail(cancelledError()));
    }
}

void ClusterLink::setForeground(bool foreground)
{
    m_foreground = foreground;
    m_polls->setForeground(foreground);
}

void ClusterLink::onPrepared()
{
    m_rightsKnown = true;
    learnOwnId();
}

void ClusterLink::reconnect(store::ClusterProfile profile, const Account& account)
{
    const bool sameNodes = profile.file.nodes == m_profile.file.nodes;
    m_accountGiven = true;
    m_profile = std::move(profile);
    if (!sameNodes) {
        makePolls();
    }
    Account changed = account;
    if (!changed.etcd) {
        changed.etcd = m_account.etcd;
    }
    findEtcd(std::move(changed));
}

/// Resolves when the account lookup has finished, successfully or not.
Async<bool> ClusterLink::signInTried()
{
    if (!m_lookingForAccount) {
        return ready<bool>(true);
    }
    const Resolver<bool> waiter;
    m_accountWaiters.push_back(waiter);
    return waiter.future();
}

void ClusterLink::setAccount(const Account& account)
{
    m_lookingForAccount = false;
    m_account = account;
    if (account.password) {
        m_accountError.reset();
        if (!account.user.isEmpty()) {
            m_profile.user = account.user;
        }
    }
    makePlatform();
    m_polls->start();
    askRightsLater();
    for (const Resolver<bool>& waiter : std::exchange(m_accountWaiters, {})) {
        waiter.resolve(true);
    }
    Q_EMIT changed();
}

std::optional<Async<bool>> ClusterLink::searchNodes()
{
    if (!m_nodeSearch && shouldSearchNodes()) {
        const Resolver<bool> out;
        m_nodeSearch = out.future();
        deliver(m_platform.findNodes({}), this,
                [this, out](Result<std::vector<ClusterFileNode>> found) {
                    m_nodeSearch.reset();
                    out.resolve(found && adoptNodes(*std::move(found)));
                });
    }
    return m_nodeSearch;
}

/// A lease must be released in the namespace where it was acquired, and others wait for it there.
std::optional<Error> ClusterLink::leaseMoveRefusal() const
{
    const QString present = m_platform.capabilities().leaseNamespace;
    if (m_context.hasActiveRun(m_profile.id)) {
        return makeError(ErrorKind::Precondition, QStringLiteral("run-active"),
                         Text::tr("This cluster has an unfinished run, with its maintenance lease "
                                  "in the namespace \"%1\"")
                             .arg(present),
                         Text::tr("Wait for the run to finish, or cancel it"));
    }
    if (m_isAtWork()) {
        return makeError(ErrorKind::Precondition, QStringLiteral("act-active"),
                         Text::tr("An action is in progress on this cluster, with its maintenance "
                                  "lease in the namespace \"%1\"")
                             .arg(present),
                         Text::tr("Wait for the action to finish"));
    }
    return std::nullopt;
}

/// Another process may have changed the lease namespace; both must use the same one.
void ClusterLink::adoptLeaseNamespace()
{
    if (platform::accessOf(m_profile.file.platform).checkLeaseNamespace == nullptr) {
        return;
    }
    const auto stored = m_context.store.clusters().leaseNamespace(m_profile.id);
    if (!stored || stored->isEmpty() || *stored == m_profile.leaseNamespace || leaseMoveRefusal()) {
        return;
    }
    const bool same = *stored == m_platform.capabilities().leaseNamespace;
    m_profile.leaseNamespace = *stored;
    Q_EMIT leaseNamespaceChanged();
    if (!same && m_platform.isSet()) {
        makePlatform();
        askRightsLater();
    }
    Q_EMIT changed();
}

/// Another process may have changed the cluster's name, environment, read-only mode, exclusions,
/// trust or hosts.
void ClusterLink::adoptSettings()
{
    const auto stored = m_context.store.clusters().profile(m_profile.id);
    if (!stored) {
        return;
    }
    const Environment environment = stored->file.environment == Environment::Untagged
                                        ? m_profile.file.environment
                                        : stored->file.environment;
    if (environment != m_profile.file.environment || stored->readOnly != m_profile.readOnly
        || stored->file.name != m_profile.file.name
        || stored->file.excludedPackages != m_profile.file.excludedPackages) {
        m_profile.file.excludedPackages = stored->file.excludedPackages;
        m_profile.file.name = stored->file.name;
        m_profile.file.environment = environment;
        m_profile.readOnly = stored->readOnly;
        Q_EMIT changed();
    }
    followTrust(stored->file);
    followHosts(stored->file);
    followAcceptance();
    followKeychain();
}

/// Edits the stored profile, not our cached copy: another process may have changed other fields,
/// such as trust, or removed the cluster.
Result<void> ClusterLink::changeProfile(const std::function<void(store::ClusterProfile&)>& change)
{
    auto stored = m_context.store.clusters().profile(m_profile.id);
    if (!stored) {
        return fail(std::move(stored).error());
    }
    change(*stored);
    return m_context.store.clusters().saveProfile(*stored);
}

Result<void> ClusterLink::setReadOnly(bool readOnly)
{
    adoptSettings();
    if (m_profile.readOnly == readOnly) {
        return {};
    }
    auto kept = changeProfile([readOnly](auto& stored) { stored.readOnly = readOnly; });
    if (kept) {
        m_profile.readOnly = readOnly;
        kept = m_context.store.log().addActivity(m_context.actor(), m_profile.id,
                                                 QStringLiteral("setting"),
                                                 readOnly ? Text::tr("Read-only mode turned on")
                                                          : Text::tr("Read-only mode turned off"));
    }
    return kept;
}

Result<void> ClusterLink::setEnvironment(Environment environment)
{
    const Environment before = m_profile.file.environment;
    auto kept = m_context.store.clusters().setEnvironment(m_profile.id, environment);
    if (kept && before != environment) {
        kept = m_context.store.log().addActivity(
            m_context.actor(), m_profile.id, QStringLiteral("setting"),
            Text::tr("Environment changed from %1 to %2")
                .arg(displayName(before), displayName(environment)));
    }
    adoptSettings();
    return kept;
}

Result<void> ClusterLink::changeExclusions(const std::function<QStringList(QStringList)>& change)
{
    if (!factsOf(m_profile.file.platform).hasDefinitions) {
        return fail(ErrorKind::Validation, QStringLiteral("not-offered"),
                    Text::tr("Packages can be excluded only on hosts that are managed over SSH"));
    }
    adoptSettings();
    const QStringList before = m_profile.file.excludedPackages;
    auto kept = checkedExclusions(change(before)).and_then([&](const QStringList& after) {
        return changeProfile([&after](auto& stored) { stored.file.excludedPackages = after; })
            .and_then([&] { return logExclusions(m_context, m_profile.id, before, after); });
    });
    adoptSettings();
    return kept;
}

Result<void> ClusterLink::rename(const QString& name)
{
    const QString before = m_profile.file.name;
    const QString after = name.simplified();
    if (after.isEmpty() || after.size() > kChosenNameMax) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-name"),
                    Text::tr("A cluster name must have 1 to %1 characters").arg(kChosenNameMax));
    }
    auto kept = prepareRename(m_context, m_profile, after)
                    .and_then([&] {
                        return changeProfile([&after](auto& stored) { stored.file.name = after; });
                    })
                    .and_then([&] {
                        return m_context.store.setSetting(chosenNameKey(m_profile.id), after);
                    })
                    .and_then([&] {
                        return m_context.store.log().addActivity(
                            m_context.actor(), m_profile.id, QStringLiteral("setting"),
                            Text::tr("Cluster renamed from %1 to %2").arg(before, after));
                    });
    adoptSettings();
    return kept;
}
void ClusterLink::findPassword()
{
    if (factsOf(m_profile.file.platform).usesSsh && m_profile.user.isEmpty()) {
        setAccount({});
        return;
    }
    const auto trust = trustPolicyOf(m_context.store, m_profile.file);
    if (!trust) {
        m_accountError = trust.error();
        setAccount({});
        return;
    }
    const auto find = [this, trust = *trust] {
        return findAccount(m_context, m_profile.id, m_profile.file, trust, m_profile.user);
    };
    const auto readPassword = [find] {
        return andThen(find(), [](const Account& account) {
            return Result<secret::SecretPtr>(account.password);
        });
    };
    deliver(find(), this, [this, readPassword](Result<Account> found) {
        if (!m_lookingForAccount) {
            return; // somebody signed in meanwhile
        }
        m_lookingForAccount = false;
        if (found && !found->password) {
            m_missing.add(secretKeyOf(m_profile.id), readPassword);
        }
        if (found) {
            if (!factsOf(m_profile.file.platform).usesSsh) { // that platform asks for it
                m_accountError = found->reason;
            }
            findEtcd(*std::move(found));
        } else {
            m_accountError = found.error();
            setAccount({});
        }
    });
}

/// Reads the keychain only if it has an entry, because each read is slow.
void ClusterLink::findEtcd(Account account)
{
    m_etcdError.reset();
    if (account.etcd || !m_profile.keepsEtcd) {
        setAccount(account);
        return;
    }
    m_lookingForAccount = true;
    const QString key = etcdKeyOf(m_profile.id);
    deliver(m_missing.tryRead(key, [this, key] { return m_context.secrets.read(key); }), this,
            [this, account = std::move(account)](Result<secret::SecretPtr> found) mutable {
                if (!m_lookingForAccount) {
                    return;
                }
                const auto check = platform::accessOf(m_profile.file.platform).checkEtcd;
                const auto usable = found.and_then([&](const secret::SecretPtr& sealed) {
                    account.etcd = sealed;
                    return check != nullptr ? check(*sealed) : Result<void>();
                });
                if (!usable) {
                    m_etcdError = usable.error();
                }
                setAccount(account);
            });
}

void ClusterLink::makePlatform()
{
    PlatformRequest request{.file = m_profile.file,
                            .trust = {},
                            .user = m_profile.user,
                            .password = m_account.password,
                            .etcd = m_account.etcd,
                            .leaseNamespace = m_profile.leaseNamespace};
    request.findSecret = [this, find = secretFinder(m_context, m_profile.file)](const QString& id) {
        return m_missing.tryRead(id, std::bind_front(find, id));
    };
    if (auto trust = trustPolicyOf(m_context.store, m_profile.file)) {
        request.trust = *std::move(trust);
        m_platform.set(m_context.makePlatform(request), m_profile.ownId);
        m_rightsKnown = false;
    } else {
        m_accountError = trust.error();
    }
}

void ClusterLink::makePolls()
{
    NodePolls::Limits limits{.foreground = m_context.pollForeground};
    if (factsOf(m_profile.file.platform).usesSsh) {
        limits.answer = kAnswerOverSsh;
        limits.first = kFirstAnswerOverSsh;
        limits.rests = true;
        limits.isAtWork = m_isAtWork;
        limits.crowd = &m_context.hostsInForeground;
    }
    m_polls =
        std::make_unique<NodePolls>(m_platform, *m_context.clock, m_profile.file.nodes, limits);
    m_polledSince = m_context.clock->now();
    m_polls->setForeground(m_foreground);
    if (limits.rests) {
        connect(&m_platform, &PlatformHandle::observed, m_polls.get(), &NodePolls::adopt);
    }
    connect(m_polls.get(), &NodePolls::changed, this, &ClusterLink::changed);
    connect(m_polls.get(), &NodePolls::waiting, this, [&context = m_context](const Text& what) {
        if (context.sayWaiting) {
            context.sayWaiting(what);
        }
    });
}

/// Never while work is in progress: it relies on the nodes it started with.
bool ClusterLink::shouldSearchNodes()
{
    const QString change = nodeChange(m_polls->records());
    const TimePoint now = m_context.clock->now();
    const bool isOld =
        change == m_nodeChange && (m_polls->isAnyReachable() || now < m_searchedAt + kSearchPause);
    if (change.isEmpty() || isOld || m_isAtWork() || (m_context.hasActiveRun(m_profile.id))) {
        return false;
    }
    m_nodeChange = change;
    m_searchedAt = now;
    return true;
}

bool ClusterLink::adoptNodes(std::vector<ClusterFileNode> nodes)
{
    if (nodes.empty() || nodes == m_profile.file.nodes) {
        return false;
    }
    QStringList names;
    std::ranges::transform(nodes, std::back_inserter(names), &ClusterFileNode::name);
    m_profile.file.nodes = std::move(nodes);
    auto kept = changeProfile([this](auto& stored) { stored.file.nodes = m_profile.file.nodes; });
    if (kept) {
        kept = m_context.store.log().addActivity(
            m_context.actor(), m_profile.id, QStringLiteral("connect"),
            Text::tr("The cluster's nodes changed to %1").arg(names.join(QStringLiteral(", "))));
    }
    log::warnIfFailed(kept); // the nodes will be rediscovered next time
    makePolls();
    makePlatform();
    m_polls->start();
    askRightsLater();
    return true;
}

bool ClusterLink::isInUse() const
{
    return m_isAtWork() || (m_context.isRunMoving && m_context.isRunMoving(m_profile.id));
}

/// Work in progress keeps the hosts and settings it started with.
void ClusterLink::followHosts(const ClusterFile& stored)
{
    ClusterFile& known = m_profile.file;
    if (!factsOf(known.platform).hasEditableHosts || connectionChanges(known, stored).isEmpty()
        || isInUse()) {
        return;
    }
    known.nodes = stored.nodes;
    known.settings = stored.settings;
    known.sshConfig = stored.sshConfig;
    makePolls();
    if (!m_lookingForAccount) {
        setAccount(Account(m_account));
    }
}

/// Another process may have accepted the definition that this connection waits for.
void ClusterLink::followAcceptance()
{
    const bool waits = std::ranges::any_of(m_polls->records(), [](const NodeRecord& node) {
        return node.error && node.error->code == kSystemNotAccepted;
    });
    if (waits && Systems(m_context).findAccepted(m_profile.file.system.id)) {
        makePolls();
        setAccount(Account(m_account));
    }
}

/// Where somebody can be asked, they sign in again themselves. Each read of a locked keychain would
/// show them its prompt.
void ClusterLink::followKeychain()
{
    if (m_context.prompter
        || (!m_etcdError && std::ranges::all_of(m_polls->records(), quorum::isSeenToServe))) {
        return;
    }
    m_missing.retry(m_context.clock->now(), [this] {
        if (m_lookingForAccount || isInUse()) {
            return;
        }
        m_missing.clear();
        if (m_account.password) {
            findEtcd(m_account);
            return;
        }
        m_lookingForAccount = true;
        findPassword();
    });
}

/// Work in progress keeps the trust it started with.
void ClusterLink::followTrust(const ClusterFile& stored)
{
    ClusterFile& known = m_profile.file;
    if ((stored.caPem == known.caPem && stored.publisherCertificate == known.publisherCertificate)
        || leaseMoveRefusal()) {
        return;
    }
    known.caPem = stored.caPem;
    known.publisherName = stored.publisherName;
    known.publisherCertificate = stored.publisherCertificate;
    if (m_platform.isSet()) {
        makePlatform();
        askRightsLater();
    }
}

/// A cluster connected by an earlier version has no stored ownId yet.
void ClusterLink::learnOwnId()
{
    const QString ownId = m_platform.capabilities().clusterId;
    if (!m_profile.ownId.isEmpty() || ownId.isEmpty()) {
        return;
    }
    m_profile.ownId = ownId;
    log::warnIfFailed(changeProfile([&ownId](auto& stored) { stored.ownId = ownId; }));
}

/// Fetches the user's permissions after the nodes respond, so callers that only want the status
/// need not wait.
void ClusterLink::askRightsLater()
{
    if (m_platform.capabilities().areFixed) {
        m_rightsKnown = true; // `prepare` would only repeat the discovery
        return;
    }
    deliver(m_polls->pollAll(), this, [this](const Result<bool>&) {
        QTimer::singleShot(kRightsAfter, this, [this] {
            deliver(m_platform.prepare({}), this, [this](const Result<bool>& asked) {
                m_rightsKnown = asked.has_value();
                learnOwnId();
                Q_EMIT changed();
            });
        });
    });
}

} // namespace quorate::service
