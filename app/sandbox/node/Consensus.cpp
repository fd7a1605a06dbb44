// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/node/Consensus.h"

#include "app/sandbox/Files.h"
#include "core/base/Json.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonValue>

#include <algorithm>

namespace quorate::sandbox {

namespace {

// Real time, regardless of speed: three to six heartbeats (Raft advises an order of magnitude above
// the round-trip time).
constexpr Millis kElectionMin = Millis(1500);
constexpr Millis kElectionSpread = Millis(1200);
constexpr Millis kElectionRetry = Millis(700);
/// A leader steps down after this long without hearing from a majority.
constexpr Millis kQuorumCheck = Millis(2500);
constexpr Millis kPersistEvery = Seconds(2);
constexpr double kEntriesPerSecond = 10; ///< the cluster's own traffic
constexpr double kCatchUpPerSecond = 400;
constexpr qint64 kCaughtUpGap = 20;
constexpr int kReluctant = 3; ///< a node that is not ready leads only when nobody else will

/// A node that heard from a leader this recently votes for no other.
constexpr Millis kLeaderAlive = Millis(1200);

qint64 integer(const QJsonObject& object, const char* key, qint64 fallback = 0)
{
    return object.value(QLatin1String(key)).toInteger(fallback);
}

QString text(const QJsonObject& object, const char* key)
{
    return object.value(QLatin1String(key)).toString();
}

bool flag(const QJsonObject& object, const char* key)
{
    return object.value(QLatin1String(key)).toBool();
}

} // namespace

Consensus::Consensus(const Settings& settings, QString self, TimePoint now)
    : m_settings(settings)
    , m_self(std::move(self))
    , m_started(now)
    , m_electionAt(now)
    , m_heardLeaderAt(now - Seconds(60))
    , m_lastTick(now)
    , m_persistedAt(now)
    , m_random(std::random_device{}())
{
    for (const NodeEntry& node : m_settings.nodes) {
        if (node.id != m_self) {
            m_peers.emplace(node.id, PeerView());
        }
    }
    if (!m_peers.empty()) {
        resetTimeout(now); // a single node has no need to wait
    }
}

Result<void> Consensus::load()
{
    const QString path = m_settings.nodeFolder(m_self) + QStringLiteral("/consensus.json");
    if (!QFile::exists(path)) {
        return {};
    }
    const Result<QJsonObject> object = readObject(path);
    if (!object) {
        return fail(object.error());
    }
    JsonReader in(*object, QStringLiteral("consensus.json"));
    m_term = in.integer("term");
    m_votedFor = in.string("votedFor");
    m_applied = in.integer("appliedIndex");
    m_documentTerm = in.integer("documentTerm");
    m_documentIndex = in.integer("documentIndex");
    m_document = in.optionalObject("document").value_or(QJsonObject());
    m_target = m_applied;
    if (in.error()) {
        return fail(*in.error());
    }
    return {};
}

void Consensus::persist() const
{
    const Result<void> written =
        writeDurably(m_settings.nodeFolder(m_self) + QStringLiteral("/consensus.json"),
                     QJsonObject{{QStringLiteral("term"), m_term},
                                 {QStringLiteral("votedFor"), m_votedFor},
                                 {QStringLiteral("appliedIndex"), m_applied},
                                 {QStringLiteral("documentTerm"), m_documentTerm},
                                 {QStringLiteral("documentIndex"), m_documentIndex},
                                 {QStringLiteral("document"), m_document}});
    if (!written) {
        // Never send a vote that is not on disk. Crashing is safer than forgetting a vote.
        qFatal("quorate-sandbox: %s", qPrintable(written.error().message.english()));
    }
}

void Consensus::resetTimeout(TimePoint now, int factor)
{
    std::uniform_int_distribution<qint64> spread(0, kElectionSpread.count());
    m_electionAt = now + kElectionMin * factor + Millis(spread(m_random));
}

void Consensus::tick(TimePoint now, bool mayLead, bool eager)
{
    const double seconds = std::chrono::duration<double>(now - m_lastTick).count();
    m_lastTick = now;
    const double behind = static_cast<double>(m_target - m_applied);
    m_fraction +=
        leads() ? seconds * kEntriesPerSecond : std::min(behind, seconds * kCatchUpPerSecond);
    const auto whole = static_cast<qint64>(m_fraction);
    m_applied +=
        leads() ? whole : std::clamp<qint64>(whole, 0, std::max<qint64>(0, m_target - m_applied));
    m_fraction -= static_cast<double>(whole);
    if (now - m_persistedAt > kPersistEvery && !m_mute) {
        m_persistedAt = now;
        persist();
    }
    if (m_role == Role::Leader) {
        // A leader that removed itself keeps leading until the removal is committed.
        if (!mayLead || m_mute || (m_committed && !isVoter(m_self))) {
            handOver(now);
        } else {
            checkQuorum(now);
        }
        return;
    }
    if (now < m_electionAt) {
        return;
    }
    m_leader.clear();
    if (!mayLead || m_mute || !isVoter(m_self)) {
        m_role = Role::Follower;
        return;
    }
    const bool reluctant =
        !eager && now < m_electionAt + kElectionMin * kReluctant && m_role == Role::Follower;
    if (!reluctant) {
        startElection(now, true);
    }
}

void Consensus::startElection(TimePoint now, bool preVote)
{
    m_role = preVote ? Role::PreCandidate : Role::Candidate;
    if (!preVote) {
        m_term += 1;
        m_votedFor = m_self;
        persist();
    }
    for (auto& [id, peer] : m_peers) {
        peer.voteGranted = false;
        peer.voteAsked = false;
    }
    std::uniform_int_distribution<qint64> spread(0, kElectionRetry.count());
    m_electionAt = now + kElectionRetry + Millis(spread(m_random));
    countVotes(now);
}

void Consensus::countVotes(TimePoint now)
{
    const QStringList counted = voters();
    const auto granted = std::count_if(m_peers.begin(), m_peers.end(), [&counted](const auto& p) {
        return p.second.voteGranted && counted.contains(p.first);
    });
    if (granted + 1 < majority()) { // only voters stand for election
        return;
    }
    if (m_role == Role::PreCandidate) {
        startElection(now, false);
    } else if (m_role == Role::Candidate) {
        lead(now);
    }
}

void Consensus::lead(TimePoint now)
{
    m_role = Role::Leader;
    m_leader = m_self;
    m_handOverTo.clear();
    m_applied = std::max(m_applied, newestIndex());
    for (auto& [id, peer] : m_peers) {
        peer.documentTerm = -1;
    }
    m_heardLeaderAt = now;
    propose(m_document); // older entries commit only with an entry from the current term
}

void Consensus::checkQuorum(TimePoint now)
{
    int heard = 1;
    const QStringList counted = voters();
    for (const auto& [id, peer] : m_peers) {
        const bool isFresh = peer.lastContactAt && now - *peer.lastContactAt < kQuorumCheck;
        heard += isFresh && counted.contains(id) ? 1 : 0;
    }
    m_heardLeaderAt = now;
    if (heard < majority()) {
        becomeFollower(m_term);
        resetTimeout(now);
    }
}

void Consensus::becomeFollower(qint64 term)
{
    m_role = Role::Follower;
    m_leader.clear();
    m_committed = false;
    if (term > m_term) {
        m_term = term;
        m_votedFor.clear();
        persist();
    }
}

void Consensus::handOver(TimePoint now)
{
    if (m_role != Role::Leader) {
        return;
    }
    becomeFollower(m_term);
    m_target = m_applied;
    m_heardLeaderAt = now - Seconds(60); // lets us vote for a peer immediately
    resetTimeout(now, kReluctant);
    for (const auto& [id, peer] : m_peers) {
        const bool fresh = peer.lastContactAt && now - *peer.lastContactAt < m_settings.late();
        const bool current =
            peer.documentTerm == m_documentTerm && peer.documentIndex == m_documentIndex;
        if (fresh && current && peer.state == QLatin1String("ready") && isVoter(id)) {
            m_handOverTo = id;
            return;
        }
    }
}

void Consensus::propose(const QJsonObject& document)
{
    m_document = document;
    m_documentTerm = m_term;
    m_documentIndex += 1;
    m_applied += 1;
    persist();
    m_committed = false;
    updateCommitted();
}

void Consensus::updateCommitted()
{
    const QStringList counted = voters();
    const auto have = std::count_if(m_peers.begin(), m_peers.end(), [&](const auto& p) {
        return p.second.documentTerm == m_documentTerm && p.second.documentIndex == m_documentIndex
               && counted.contains(p.first);
    });
    const int own = counted.contains(m_self) ? 1 : 0; // a leader that removes itself has no vote
    m_committed = m_role == Role::Leader && have + own >= majority();
    if (m_committed) {
        m_decidedIndex = m_documentIndex;
    }
}

QStringList Consensus::voters() const
{
    const QJsonValue listed = m_document.value(QLatin1String("voters"));
    QStringList ids;
    for (const QJsonValue& id : listed.toArray()) {
        ids.append(id.toString());
    }
    for (const NodeEntry& node : m_settings.nodes) {
        if (listed.isUndefined() && !node.spare) {
            ids.append(node.id);
        }
    }
    return ids;
}

qint64 Consensus::newestIndex() const
{
    qint64 newest = std::max(m_applied, m_target);
    for (const auto& [id, peer] : m_peers) {
        newest = std::max(newest, peer.appliedIndex);
    }
    return newest;
}

bool Consensus::caughtUp() const
{
    return leads() || (!m_leader.isEmpty() && m_target - m_applied <= kCaughtUpGap);
}

QString Consensus::stateOf(const QString& peer, TimePoint now) const
{
    const auto found = m_peers.find(peer);
    if (found == m_peers.end()) {
        return QStringLiteral("unknown");
    }
    const PeerView& view = found->second;
    const Millis silent = now - view.lastContactAt.value_or(m_started);
    if (silent >= m_settings.down()) {
        return QStringLiteral("down");
    }
    if (!view.lastContactAt) {
        return QStringLiteral("unknown");
    }
    return silent >= m_settings.late() ? QStringLiteral("grace") : view.state;
}

QJsonObject Consensus::greeting(const Self& self) const
{
    return {{QStringLiteral("from"), m_self},
            {QStringLiteral("term"), m_term},
            {QStringLiteral("leads"), leads()},
            {QStringLiteral("state"), self.state},
            {QStringLiteral("version"), self.version},
            {QStringLiteral("bootId"), self.bootId},
            {QStringLiteral("products"), self.products},
            {QStringLiteral("appliedIndex"), m_applied},
            {QStringLiteral("documentTerm"), m_documentTerm},
            {QStringLiteral("documentIndex"), m_documentIndex}};
}

PeerMessage Consensus::next(const QString& peer, const Self& self)
{
    PeerView& view = m_peers.at(peer);
    QJsonObject body = greeting(self);
    if (m_handOverTo == peer) {
        m_handOverTo.clear();
        return {QStringLiteral("lead"), body};
    }
    const bool electing = m_role == Role::PreCandidate || m_role == Role::Candidate;
    if (electing && !view.voteAsked) {
        view.voteAsked = true;
        body.insert(QStringLiteral("preVote"), m_role == Role::PreCandidate);
        body.insert(QStringLiteral("electionTerm"),
                    m_role == Role::PreCandidate ? m_term + 1 : m_term);
        return {QStringLiteral("vote"), body};
    }
    if (leads() && (view.documentTerm != m_documentTerm || view.documentIndex != m_documentIndex)) {
        body.insert(QStringLiteral("document"), m_document);
    }
    return {QStringLiteral("heartbeat"), body};
}

bool Consensus::urgent(const QString& peer, TimePoint now) const
{
    const PeerView& view = m_peers.at(peer);
    const bool alive = view.lastContactAt && now - *view.lastContactAt < m_settings.late();
    const bool electing = m_role == Role::PreCandidate || m_role == Role::Candidate;
    const bool behind =
        leads() && (view.documentTerm != m_documentTerm || view.documentIndex != m_documentIndex);
    return m_handOverTo == peer || (electing && !view.voteAsked) || (behind && alive);
}

void Consensus::hear(const QString& peer, const QJsonObject& body, TimePoint now)
{
    const auto found = m_peers.find(peer);
    if (found == m_peers.end()) {
        return;
    }
    PeerView& view = found->second;
    view.lastContactAt = now;
    view.state = text(body, "state");
    view.version = text(body, "version");
    view.bootId = text(body, "bootId");
    view.products = text(body, "products");
    view.appliedIndex = integer(body, "appliedIndex");
    view.documentTerm = integer(body, "documentTerm", -1);
    view.documentIndex = integer(body, "documentIndex", -1);
    if (integer(body, "term") > m_term) {
        becomeFollower(integer(body, "term"));
    }
    if (flag(body, "leads") && integer(body, "term") == m_term) {
        m_role = Role::Follower;
        m_leader = peer;
        m_heardLeaderAt = now;
        m_target = std::max(m_target, view.appliedIndex);
        resetTimeout(now);
        adopt(body);
    } else if (m_leader == peer) {
        m_leader.clear(); // the peer reports that it is no longer the leader
    }
    updateCommitted();
}

void Consensus::adopt(const QJsonObject& body)
{
    const QJsonValue document = body.value(QLatin1String("document"));
    if (!document.isObject() || !isAtLeastAsNew(body)) {
        return;
    }
    m_document = document.toObject();
    m_documentTerm = integer(body, "documentTerm");
    m_documentIndex = integer(body, "documentIndex");
    persist();
}

bool Consensus::isAtLeastAsNew(const QJsonObject& body) const
{
    const qint64 term = integer(body, "documentTerm");
    return term > m_documentTerm
           || (term == m_documentTerm && integer(body, "documentIndex") >= m_documentIndex);
}

QJsonObject Consensus::onVote(const QJsonObject& body, TimePoint now)
{
    const QString candidate = text(body, "from");
    const qint64 term = integer(body, "electionTerm");
    const bool preVote = flag(body, "preVote");
    const bool leaderAlive =
        leads() || (!m_leader.isEmpty() && now - m_heardLeaderAt < kLeaderAlive);
    bool granted =
        term >= m_term && isAtLeastAsNew(body) && !(leaderAlive && preVote) && isVoter(candidate);
    if (preVote) {
        granted = granted && term > m_term;
    } else {
        if (term > m_term) {
            becomeFollower(term);
        }
        granted = granted && (m_votedFor.isEmpty() || m_votedFor == candidate);
        if (granted && m_votedFor != candidate) {
            m_votedFor = candidate;
            persist();
        }
        if (granted) {
            resetTimeout(now);
        }
    }
    return {{QStringLiteral("granted"), granted}, {QStringLiteral("electionTerm"), term}};
}

QJsonObject Consensus::received(const QString& path, const QJsonObject& body, const Self& self,
                                TimePoint now)
{
    const QString peer = text(body, "from");
    if (m_peers.find(peer) == m_peers.end()) {
        return {};
    }
    QJsonObject vote;
    if (path == QLatin1String("vote")) {
        vote = onVote(body, now);
    }
    hear(peer, body, now);
    if (path == QLatin1String("lead") && self.state == QLatin1String("ready") && !m_mute) {
        startElection(now, false);
    }
    QJsonObject answer = greeting(self);
    for (auto field = vote.begin(); field != vote.end(); ++field) {
        answer.insert(field.key(), field.value());
    }
    return answer;
}

void Consensus::answered(const QString& peer, const PeerMessage& sent, const QJsonObject& answer,
                         TimePoint now)
{
    if (text(answer, "from") != peer) {
        return;
    }
    hear(peer, answer, now);
    const bool preVote = flag(sent.body, "preVote");
    const bool same =
        preVote ? m_role == Role::PreCandidate && integer(answer, "electionTerm") == m_term + 1
                : m_role == Role::Candidate && integer(answer, "electionTerm") == m_term;
    if (sent.path == QLatin1String("vote") && same && flag(answer, "granted")) {
        m_peers.at(peer).voteGranted = true;
        countVotes(now);
    }
}

} // namespace quorate::sandbox
