// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/observe/ApiServer.h"

#include "core/base/Background.h"
#include "core/platform/kubernetes/Discover.h"
#include "core/platform/kubernetes/observe/Silence.h"

#include <QDeadlineTimer>
#include <QJsonDocument>
#include <QPointer>
#include <QTimer>

#include <algorithm>
#include <deque>
#include <functional>

namespace quorate::platform::kubernetes {
namespace {

/// Minimum timeout for requests sent late in a round.
constexpr Millis kAnswerMin{200};
/// Readyz is sent after the quorum read and takes 2 s to report a lost majority, so it gets more
/// time. The sum stays below the console's own timeout for a node.
constexpr Millis kReadyzExtra{200};
/// If a member is silent before any has answered, wait this long for the others. They are queried
/// at the same time (20 ms) and show whether etcd is reachable from here at all. Our own choice.
constexpr Millis kMembersWait{500};
/// Up to this many nodes, one request lists all kubelet leases. Above it, each voter's lease is
/// read separately, because a list takes 600 bytes per node. Our own choice.
constexpr std::size_t kLeaseListMax = 32;
/// Above this many nodes, responses are merged off the UI thread: 5,000 take longer than a frame.
constexpr std::size_t kMergeHereMax = 200;

} // namespace

struct ApiServer::Round {
    struct Question {
        QString path;
        QUrlQuery query;
        Take take;
    };
    ServerAnswers answers;
    std::deque<Question> waiting;
    QDeadlineTimer deadline;
    Resolver<ServerAnswers> out;
    std::stop_token stop;
    int open = 0;
    bool answered = false;        ///< any response arrived
    std::optional<Error> trouble; ///< why no response arrived
    std::optional<Error> refusal; ///< a 401, which makes later responses useless
    int ownNodeOpen = 0;          ///< quorum reads in flight
    std::stop_source ownNodeStop; ///< stops both quorum reads once one is answered
    std::optional<std::stop_callback<std::function<void()>>> onStop{};
    bool ownNodeEnded = false;
    bool asksMore = false; ///< the queued requests are being sent
    bool awaitsList = false;
    bool isLate = false; ///< the server is slow: send everything in parallel
    bool asksLeases = false;
    bool asksEndpoints = false;
};

ApiServer::ApiServer(const KubernetesOptions& options, ClusterFileNode node, QStringList leases,
                     std::shared_ptr<Membership> membership, QObject* parent)
    : QObject(parent)
    , m_node(std::move(node))
    , m_leases(std::move(leases))
    , m_membership(std::move(membership))
    , m_clock(options.clock)
    , m_grace(options.grace)
    , m_times(options.poll)
{
    if (isGateway(options.server)) {
        m_secondHand = options.nodes.size() > 1;
        m_node.address = options.server; // overrides the stored address; see isGateway
    } else if (options.server.isValid() && !namesANode(options)) {
        m_balancer = options.server.host();
    }
    m_client = std::make_shared<KubeClient>(clientOptions(options, m_node.name, m_node.address));
    m_store = new NodeStore(m_client, this);
    if (options.etcd && !m_secondHand && m_node.id.value != kManagedNode) {
        m_etcd = std::make_unique<EtcdClient>(options, m_node.address.host());
    }
}

ApiServer::~ApiServer()
{
    m_client->shutDown();
    if (m_etcd) {
        m_etcd->shutDown();
    }
}

Async<Observation> ApiServer::observe(std::stop_token stop)
{
    const QPointer<ApiServer> self(this);
    auto seen = andThen(askSignedIn(std::move(stop)), [self](ServerAnswers answers) {
        return self ? self->merged(std::move(answers)) : ready<Observation>(fail(cancelledError()));
    });
    if (m_node.id.value == kManagedNode) {
        return andThen(std::move(seen), &asManaged);
    }
    return m_secondHand ? andThen(std::move(seen), &secondHand) : seen;
}

Async<Observation> ApiServer::merged(ServerAnswers answers)
{
    if (!answers.nodes || answers.nodes->size() <= kMergeHereMax) {
        return ready<Observation>(merge(answers));
    }
    return inBackground<Observation>(this,
                                     [answers = std::move(answers)] { return merge(answers); });
}

Async<Observation> ApiServer::observeWorker(QString worker, std::stop_token stop)
{
    return andThen(askSignedIn(std::move(stop)),
                   [worker = std::move(worker)](const ServerAnswers& answers) {
                       return mergeWorker(answers, worker);
                   });
}

/// A round's timers start only once we have credentials: a plug-in may take half a minute.
Async<ServerAnswers> ApiServer::askSignedIn(std::stop_token stop)
{
    return andThen(m_client->options().credentials->current(stop),
                   [self = QPointer(this), stop](const KubeCredential&) {
                       return self ? self->ask(stop) : ready<ServerAnswers>(fail(cancelledError()));
                   });
}

Async<ServerAnswers> ApiServer::ask(std::stop_token stop)
{
    auto round = std::make_shared<Round>();
    round->deadline = QDeadlineTimer(m_times.answer);
    round->stop = std::move(stop);
    round->onStop.emplace(round->stop,
                          [own = round->ownNodeStop]() mutable { own.request_stop(); });
    round->answers.node = m_node.id.value;
    QUrlQuery verbose;
    verbose.addQueryItem(QStringLiteral("verbose"), QStringLiteral("true"));
    round->open = 1; // held until all requests are sent
    askOwnNode(round, false);
    queue(*round, QStringLiteral("/readyz"), readyzQuery(), &ApiServer::takeReadyz);
    if (!m_wasReady) { // ready implies alive, so livez matters only when not ready
        queue(*round, QStringLiteral("/livez"), verbose, &ApiServer::takeLivez);
    }
    if (m_version.isEmpty() || m_wasSilent || !m_wasReady) {
        queue(*round, QStringLiteral("/version"), {}, &ApiServer::takeVersion);
    }
    if (m_store->isSynced()) {
        round->asksLeases = true;
        queueLeases(*round);
    }
    QTimer::singleShot(m_times.beside, this, [this, round] { askMore(round); });
    QTimer::singleShot(m_times.doubt, this, [this, round] {
        if (!round->ownNodeEnded) {
            askOwnNode(round, true);
        }
    });
    QTimer::singleShot(m_times.aside, this, [this, round] {
        round->isLate = true;
        sendWaiting(round);
    });
    askEtcd(round);
    if (!m_store->isSynced()) {
        QTimer::singleShot(m_times.patience, this, [this, round] {
            if (!round->ownNodeEnded) {
                awaitList(round, true);
            }
        });
    }
    auto future = round->out.future();
    part(round);
    return future;
}

/// The quorum read: without a resourceVersion, the request needs etcd's majority.
void ApiServer::askOwnNode(const RoundPtr& round, bool onNewConnection)
{
    KubeRequest request =
        requestOf(*round, QStringLiteral("/api/v1/nodes") + kubePath({m_node.id.value}), {});
    request.newConnection = onNewConnection;
    ++round->ownNodeOpen;
    transmit(round, std::move(request), &ApiServer::takeOwnNode);
}

/// Waits for the first node list. It is requested once quorum is proved or, with `remembered`, from
/// the server's cache.
void ApiServer::awaitList(const RoundPtr& round, bool remembered)
{
    if (remembered) {
        m_store->takeRemembered();
    } else {
        m_store->start();
    }
    if (!round->awaitsList) {
        round->awaitsList = true;
        ++round->open;
        deliver(m_store->whenSynced(Millis(round->deadline.remainingTime())), this,
                [this, round](const Result<bool>& synced) {
                    if (synced.value_or(false) && !std::exchange(round->asksLeases, true)) {
                        queueLeases(*round);
                    }
                    sendWaiting(round);
                    part(round);
                });
    }
}

void ApiServer::askMore(const RoundPtr& round)
{
    if (!round->asksMore) {
        sendWaiting(round);
    }
}

void ApiServer::sendWaiting(const RoundPtr& round)
{
    round->asksMore = true;
    do {
        sendNext(round);
    } while (round->isLate && !round->waiting.empty());
}

void ApiServer::queueLeases(Round& round) const
{
    if (m_leases.size() > 1 && m_mayListLeases && m_store->nodes()->size() <= kLeaseListMax) {
        queue(round, kubeletLeasesPath(), anyVersion(), &ApiServer::takeLeases);
        return;
    }
    for (const QString& node : m_leases) {
        queue(round, kubeletLeasesPath() + kubePath({node}), anyVersion(), &ApiServer::takeLease);
    }
}

void ApiServer::queue(Round& round, const QString& path, const QUrlQuery& query, Take take) const
{
    ++round.open;
    round.waiting.push_back({path, query, take});
}

void ApiServer::sendNext(const RoundPtr& round)
{
    if (!round->waiting.empty()) {
        const Round::Question next = round->waiting.front();
        round->waiting.pop_front();
        send(round, next.path, next.query, next.take);
        part(round); // releases the count taken by queue()
    }
}

void ApiServer::send(const RoundPtr& round, const QString& path, const QUrlQuery& query, Take take)
{
    KubeRequest request = requestOf(*round, path, query);
    request.limits->total += take == &ApiServer::takeReadyz ? kReadyzExtra : Millis(0);
    transmit(round, std::move(request), take);
}

KubeRequest ApiServer::requestOf(const Round& round, const QString& path,
                                 const QUrlQuery& query) const
{
    KubeRequest request;
    request.path = path;
    request.query = query;
    request.limits = m_client->options().limits;
    request.limits->connect = std::min(request.limits->connect, m_times.answer);
    request.limits->total = std::max(Millis(round.deadline.remainingTime()), kAnswerMin);
    return request;
}

void ApiServer::transmit(const RoundPtr& round, KubeRequest request, Take take)
{
    ++round->open;
    const bool isOwnNode = take == &ApiServer::takeOwnNode;
    auto stop = isOwnNode ? round->ownNodeStop.get_token() : round->stop;
    deliver(m_client->send(std::move(request), std::move(stop)), this,
            [this, round, take, isOwnNode](const Result<KubeAnswer>& answer) {
                answered(round, take, answer);
                if (!isOwnNode) {
                    sendNext(round);
                }
                part(round);
            });
}

void ApiServer::answered(const RoundPtr& round, Take take, const Result<KubeAnswer>& answer)
{
    const bool isOwnNode = take == &ApiServer::takeOwnNode;
    round->ownNodeOpen -= isOwnNode ? 1 : 0;
    if (isOwnNode && (round->ownNodeEnded || (!answer && round->ownNodeOpen > 0))) {
        return; // the other quorum read has finished or may still succeed
    }
    if (answer) {
        round->answered = true;
        if (const auto date = net::serverTime(answer->headers)) {
            m_skew = *date - m_clock->now();
        }
        if (answer->status == 401) {
            round->refusal = m_client->explained(*answer);
        }
        (this->*take)(*round, *answer);
    } else if (!round->trouble || saysMore(answer.error(), *round->trouble)) {
        round->trouble = answer.error();
    }
    if (isOwnNode) {
        round->ownNodeEnded = true;
        round->ownNodeStop.request_stop();
        const bool inTime = answer || answer.error().kind != ErrorKind::Timeout;
        if (!inTime) {
            round->answers.quorum = QuorumRead::Slow;
        }
        if (answer || !inTime) {
            const QuorumRead read = round->answers.quorum;
            awaitList(round, isWithoutEtcd(read) || read == QuorumRead::Slow);
        } else {
            askMore(round);
        }
    }
}

void ApiServer::takeReadyz(Round& round, const KubeAnswer& answer)
{
    if (answer.status == 200 || answer.status >= 500) {
        round.answers.readyz = readHealth(answer.status, answer.body);
        m_wasReady = round.answers.readyz->ok;
    }
}

void ApiServer::takeLivez(Round& round, const KubeAnswer& answer)
{
    if (answer.status == 200 || answer.status >= 500) {
        round.answers.livez = readHealth(answer.status, answer.body);
    }
}

void ApiServer::takeVersion(Round&, const KubeAnswer& answer)
{
    if (const auto object = parseJsonObject(answer.body); object && answer.isOk()) {
        m_version = textOf(*object, "gitVersion").left(64);
    }
}

void ApiServer::takeOwnNode(Round& round, const KubeAnswer& answer)
{
    round.answers.quorum = quorumReadOf(answer.status, statusFrom(answer).message);
    if (const auto object = parseJsonObject(answer.body, kKubeJson); object && answer.isOk()) {
        if (auto node = decodeNodeObject(*object); node && m_store->isSynced()) {
            m_store->put(*std::move(node));
        }
    }
}

void ApiServer::takeLease(Round&, const KubeAnswer& answer)
{
    if (const auto object = parseJsonObject(answer.body); object && answer.isOk()) {
        if (auto lease = decodeLeaseObject(*object)) {
            m_heard[lease->meta.name] = *std::move(lease);
        }
    }
}

void ApiServer::takeLeases(Round& round, const KubeAnswer& answer)
{
    const auto list = parseJsonObject(answer.body, kKubeJson);
    if (!list || !answer.isOk()) {
        m_mayListLeases = false; // reading single leases needs a different right
        queueLeases(round);
        return;
    }
    for (const QJsonValue item : listOf(*list, "items")) {
        auto lease = decodeLeaseObject(item.toObject());
        if (lease && m_leases.contains(lease->meta.name)) {
            m_heard[lease->meta.name] = *std::move(lease);
        }
    }
}

void ApiServer::takeEndpoints(Round&, const KubeAnswer& answer)
{
    if (const auto object = parseJsonObject(answer.body); object && answer.isOk()) {
        m_endpoints = decodeEndpointAddresses(*object);
    } else if (answer.status == 403) {
        m_endpoints = QStringList(); // forbidden: rely on the role marks
    }
}

void ApiServer::askEtcd(const RoundPtr& round)
{
    if (!m_etcd) {
        return;
    }
    ++round->open;
    deliver(m_etcd->ask(m_times.answer, round->stop), this,
            [this, round](Result<EtcdAnswers> said) {
                if (said) {
                    round->answers.etcd = std::move(said->status);
                    round->answers.etcdHealth = std::move(said->health);
                    round->answers.etcdTrouble = std::move(said->trouble);
                    if (said->members) {
                        round->answers.hints.members = said->members;
                        m_membership->list = *std::move(said->members);
                        m_membership->toldAt = m_clock->now();
                    }
                }
                const auto& trouble = round->answers.etcdTrouble;
                if (trouble && isSilence(trouble->kind) && !m_membership->list
                    && !std::exchange(m_awaitedMembers, true)) {
                    QTimer::singleShot(kMembersWait, this, [this, round] { part(round); });
                    return;
                }
                part(round);
            });
}

void ApiServer::part(const RoundPtr& round)
{
    if (--round->open > 0) {
        return;
    }
    // If the nodes have no role marks, the Endpoints addresses show which ones serve the API.
    const bool unmarked = !m_endpoints && !round->asksEndpoints && m_store->isSynced()
                          && !isControlPlaneMarked(*m_store->nodes());
    if (!unmarked) {
        finish(round);
        return;
    }
    round->asksEndpoints = true;
    queue(*round, apiEndpointsPath(), anyVersion(), &ApiServer::takeEndpoints);
    sendNext(round);
}

void ApiServer::finish(const RoundPtr& round)
{
    if (!round->answered) {
        Error error = round->trouble.value_or(cancelledError());
        if (m_balancer && isSilence(error.kind) && !isOfProxy(error)) {
            error.cure = cureBehind(*m_balancer, m_node.address);
        }
        if (!m_wasSilent && isSilence(error.kind)) {
            m_wasSilent = true;
            m_store->suspect(error);
        }
        round->out.resolve(fail(error));
        return;
    }
    m_balancer.reset(); // the server is reachable, so silence is significant from now on
    if (round->refusal) {
        round->out.resolve(fail(*round->refusal));
        return;
    }
    if (m_wasSilent) { // the server may have restarted
        m_wasSilent = false;
        m_store->suspect(makeError(ErrorKind::Transport, QStringLiteral("was-silent"),
                                   Text::tr("The API server was temporarily unresponsive")));
    }
    ServerAnswers& answers = round->answers;
    const bool isUntold = answers.quorum == QuorumRead::Slow && !answers.readyz && !answers.etcd;
    answers.quorum =
        isUntold && m_wasWithoutMajority ? QuorumRead::NoMajority : settledRead(answers);
    m_wasWithoutMajority = answers.quorum == QuorumRead::NoMajority;
    // A server without etcd loses its node list, but its problem must still be reported.
    if (!m_store->isSynced() && !isWithoutEtcd(answers.quorum)) {
        round->out.resolve(fail(m_store->error().value_or(noNodeList(m_node.name))));
        return;
    }
    answers.version = m_version;
    answers.nodes = m_store->isSynced() ? m_store->nodes() : nullptr;
    answers.leases = m_heard;
    answers.remembered = m_store->isStale(m_clock->now());
    answers.hints.apiServers = m_endpoints.value_or(QStringList());
    if (!answers.hints.members) {
        answers.hints.members = m_membership->list;
    }
    answers.anyEtcdAnswered = answers.hints.members.has_value();
    answers.votersKnown =
        answers.anyEtcdAnswered && m_clock->now() - m_membership->toldAt <= kMembershipMax;
    answers.grace = m_grace;
    answers.now = m_clock->now();
    answers.serverNow = serverNow();
    round->out.resolve(std::move(answers));
}

} // namespace quorate::platform::kubernetes
