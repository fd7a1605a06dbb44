// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/sandbox/Settings.h"

#include <QJsonObject>

#include <map>
#include <optional>
#include <random>

namespace quorate::sandbox {

/// What this node knows about a peer from direct contact.
struct PeerView {
    std::optional<TimePoint> lastContactAt;
    QString state = QStringLiteral("unknown"); ///< as last reported by the peer
    QString version;
    QString bootId;
    QString products; ///< changes when the peer's installed products change
    qint64 appliedIndex = 0;
    qint64 documentTerm = -1; ///< the shared document it last acknowledged
    qint64 documentIndex = -1;
    bool voteGranted = false; ///< in the election of the current term (or the pre-vote before it)
    bool voteAsked = false;
};

/// A request to one peer: "heartbeat", "vote" or "lead".
struct PeerMessage {
    QString path;
    QJsonObject body;
};

/// Raft-style consensus: terms, votes, heartbeats and one small shared document (holding the lease)
/// that is its own snapshot. A leader needs a majority of votes, and a change is committed once a
/// majority has it on disk. Has no network or clock: the caller passes in messages and times and
/// does the locking.
class Consensus {
public:
    struct Self { ///< this node's state, as sent in heartbeats
        QString state;
        QString version;
        QString bootId;
        QString products;
    };

    Consensus(const Settings& settings, QString self, TimePoint now);

    [[nodiscard]] Result<void> load();
    void tick(TimePoint now, bool mayLead, bool eager);
    [[nodiscard]] PeerMessage next(const QString& peer, const Self& self);
    /// Whether a message for this peer cannot wait for the next heartbeat.
    [[nodiscard]] bool urgent(const QString& peer, TimePoint now) const;
    void answered(const QString& peer, const PeerMessage& sent, const QJsonObject& answer,
                  TimePoint now);
    [[nodiscard]] QJsonObject received(const QString& path, const QJsonObject& body,
                                       const Self& self, TimePoint now);
    /// Stops leading and asks the best ready peer to take over.
    void handOver(TimePoint now);
    void silence(bool silent)
    {
        m_mute = silent;
    } ///< the process is about to end: never lead again

    [[nodiscard]] qint64 term() const { return m_term; }
    [[nodiscard]] QString leader() const { return m_leader; }
    [[nodiscard]] bool leads() const { return m_leader == m_self; }
    [[nodiscard]] qint64 appliedIndex() const { return m_applied; }
    [[nodiscard]] qint64 newestIndex() const;
    [[nodiscard]] bool caughtUp() const;
    [[nodiscard]] QString stateOf(const QString& peer, TimePoint now) const;
    [[nodiscard]] const std::map<QString, PeerView>& peers() const { return m_peers; }

    /// The voters listed in the shared document; by default, all nodes except the spares.
    [[nodiscard]] QStringList voters() const;
    [[nodiscard]] bool isVoter(const QString& node) const { return voters().contains(node); }
    [[nodiscard]] int majority() const { return static_cast<int>(voters().size()) / 2 + 1; }

    [[nodiscard]] const QJsonObject& document() const { return m_document; }
    /// Leader only: proposes a new document, which takes effect once `committed()` is true.
    void propose(const QJsonObject& document);
    [[nodiscard]] bool committed() const { return m_committed; }
    [[nodiscard]] qint64 documentIndex() const { return m_documentIndex; }
    /// Index of the newest document committed with this node as leader; -1 if none.
    [[nodiscard]] qint64 decidedIndex() const { return m_decidedIndex; }

private:
    void becomeFollower(qint64 term);
    void startElection(TimePoint now, bool preVote);
    void countVotes(TimePoint now);
    void lead(TimePoint now);
    void checkQuorum(TimePoint now);
    void updateCommitted();
    void hear(const QString& peer, const QJsonObject& body, TimePoint now);
    void adopt(const QJsonObject& body);
    QJsonObject onVote(const QJsonObject& body, TimePoint now);
    void resetTimeout(TimePoint now, int factor = 1);
    void persist() const;
    [[nodiscard]] QJsonObject greeting(const Self& self) const;
    [[nodiscard]] bool isAtLeastAsNew(const QJsonObject& body) const;

    Settings m_settings;
    QString m_self;
    std::map<QString, PeerView> m_peers;
    qint64 m_term = 0;
    QString m_votedFor;
    QString m_leader;
    enum class Role { Follower, PreCandidate, Candidate, Leader } m_role = Role::Follower;
    TimePoint m_started;
    TimePoint m_electionAt;
    TimePoint m_heardLeaderAt;
    TimePoint m_lastTick;
    TimePoint m_persistedAt;
    QString m_handOverTo;
    bool m_mute = false;
    qint64 m_applied = 0;
    qint64 m_target = 0; ///< the leader's last known index
    double m_fraction = 0;
    QJsonObject m_document;
    qint64 m_documentTerm = 0;
    qint64 m_documentIndex = 0;
    qint64 m_decidedIndex = -1;
    bool m_committed = false;
    std::mt19937 m_random;
};

} // namespace quorate::sandbox
