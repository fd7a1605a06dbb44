// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/Words.h"

#include "core/quorum/Quorum.h"

namespace quorate::quorum {
namespace detail {

Text Predicate::about(const QStringList& names) const
{
    return Text::tr(names.size() == 1 ? one : many).arg(Text::list(names), detail);
}

Predicate predicateOf(NodeState state, const QString& word)
{
    switch (state) {
    case NodeState::Ready:
        return {QT_TRANSLATE_NOOP("Text", "%1 is ready"),
                QT_TRANSLATE_NOOP("Text", "%1 are ready")};
    case NodeState::Draining:
        return {QT_TRANSLATE_NOOP("Text", "%1 is draining"),
                QT_TRANSLATE_NOOP("Text", "%1 are draining")};
    case NodeState::Drained:
        return {QT_TRANSLATE_NOOP("Text", "%1 is drained"),
                QT_TRANSLATE_NOOP("Text", "%1 are drained")};
    case NodeState::Updating:
        return {QT_TRANSLATE_NOOP("Text", "%1 is updating"),
                QT_TRANSLATE_NOOP("Text", "%1 are updating")};
    case NodeState::Restarting:
        return {QT_TRANSLATE_NOOP("Text", "%1 is restarting"),
                QT_TRANSLATE_NOOP("Text", "%1 are restarting")};
    case NodeState::Starting:
        return {QT_TRANSLATE_NOOP("Text", "%1 is starting"),
                QT_TRANSLATE_NOOP("Text", "%1 are starting")};
    case NodeState::Joining:
        return {QT_TRANSLATE_NOOP("Text", "%1 is joining"),
                QT_TRANSLATE_NOOP("Text", "%1 are joining")};
    case NodeState::NotReady:
        return {QT_TRANSLATE_NOOP("Text", "%1 is not ready"),
                QT_TRANSLATE_NOOP("Text", "%1 are not ready")};
    case NodeState::Stopped:
        return {QT_TRANSLATE_NOOP("Text", "%1 is stopped"),
                QT_TRANSLATE_NOOP("Text", "%1 are stopped")};
    case NodeState::Unrecognised: break;
    }
    const QString shown = word.left(40); // text from a node may be of any length
    return {QT_TRANSLATE_NOOP("Text", "%1 reports the unknown state \"%2\""),
            QT_TRANSLATE_NOOP("Text", "%1 report the unknown state \"%2\""), shown};
}

Silence silenceOf(const std::optional<Error>& error)
{
    if (error && error->code == QLatin1String("prompt-declined")) {
        return {{QT_TRANSLATE_NOOP("Text",
                                   "%1 is not connected because a sign-in prompt was not answered"),
                 QT_TRANSLATE_NOOP(
                     "Text", "%1 are not connected because a sign-in prompt was not answered")},
                QT_TRANSLATE_NOOP(
                    "Text", "No node is connected because a sign-in prompt was not answered")};
    }
    if (error && error->kind == ErrorKind::Unauthorized) {
        return {{QT_TRANSLATE_NOOP("Text", "%1 does not accept your credentials"),
                 QT_TRANSLATE_NOOP("Text", "%1 do not accept your credentials")},
                QT_TRANSLATE_NOOP("Text", "No node accepts your credentials")};
    }
    if (error && error->code.startsWith(QLatin1String("host-key"))) {
        return {{QT_TRANSLATE_NOOP("Text", "%1 presents an untrusted host key"),
                 QT_TRANSLATE_NOOP("Text", "%1 present untrusted host keys")},
                QT_TRANSLATE_NOOP("Text", "No node presents a trusted host key")};
    }
    if (error && error->code == QLatin1String("bad-observation")) {
        return {{QT_TRANSLATE_NOOP("Text",
                                   "%1 sends a response that the system definition cannot parse"),
                 QT_TRANSLATE_NOOP("Text",
                                   "%1 send responses that the system definition cannot parse")},
                QT_TRANSLATE_NOOP("Text",
                                  "No node sends a response that the system definition can parse")};
    }
    if (error && (error->code == kCannotAsk || error->code == kOverloaded)) {
        return {{QT_TRANSLATE_NOOP("Text", "%1 is in an unknown state"),
                 QT_TRANSLATE_NOOP("Text", "%1 are in an unknown state")},
                QT_TRANSLATE_NOOP("Text", "Quorate cannot query any node")};
    }
    if (error && error->kind == ErrorKind::Tls && error->code != u"tls-handshake-failed") {
        return {{QT_TRANSLATE_NOOP("Text", "%1 presents an untrusted certificate"),
                 QT_TRANSLATE_NOOP("Text", "%1 present untrusted certificates")},
                QT_TRANSLATE_NOOP("Text", "No node presents a trusted certificate")};
    }
    return {{QT_TRANSLATE_NOOP("Text", "%1 cannot be reached"),
             QT_TRANSLATE_NOOP("Text", "%1 are unreachable")},
            QT_TRANSLATE_NOOP("Text", "Quorate cannot reach any node")};
}

QString clockText(TimePoint time)
{
    // ISO format: 2026-11-21T10:41:20.123Z
    return toIso(time).mid(11, 8) + QStringLiteral(" UTC");
}

Text votersReady(int ready, int voters, bool isProven)
{
    return (isProven ? Text::tr("%1 of %2 voters ready") : Text::tr("%1 of %2 known voters ready"))
        .arg(ready, voters);
}

Text quorumNeeds(int majority) { return Text::tr("Quorum needs %1").arg(majority); }

Text toleranceText(int margin, bool isDegraded)
{
    if (margin == 0) {
        return isDegraded ? Text::tr("One more failure will stop the cluster")
                          : Text::tr("A single failure will stop the cluster");
    }
    return isDegraded ? Text::tr("The cluster tolerates %n more failures",
                                 "The cluster tolerates %n more failure", margin)
                      : Text::tr("The cluster tolerates %n failures",
                                 "The cluster tolerates %n failure", margin);
}

} // namespace detail

Text displayName(ClusterState state)
{
    switch (state) {
    case ClusterState::Quorate: return Text::tr("Operational");
    case ClusterState::AtRisk: return Text::tr("At risk");
    case ClusterState::Lost: return Text::tr("Quorum lost");
    case ClusterState::Unknown: break;
    }
    return Text::tr("Unknown");
}

Text displayName(Verdict verdict)
{
    switch (verdict) {
    case Verdict::Yes: return Text::tr("Passed");
    case Verdict::No: return Text::tr("Failed");
    case Verdict::Unknown: break;
    }
    return Text::tr("Unknown");
}

QString toString(VoterState state)
{
    switch (state) {
    case VoterState::Ready: return QStringLiteral("ready");
    case VoterState::Down: return QStringLiteral("down");
    case VoterState::Unknown: return QStringLiteral("unknown");
    }
    return {};
}

QString toString(VoterReason reason)
{
    switch (reason) {
    case VoterReason::SaysReady: return QStringLiteral("says-ready");
    case VoterReason::SaysNotReady: return QStringLiteral("says-not-ready");
    case VoterReason::PeersSayDown: return QStringLiteral("peers-say-down");
    case VoterReason::PeersSayBusy: return QStringLiteral("peers-say-busy");
    case VoterReason::InGrace: return QStringLiteral("in-grace");
    case VoterReason::CannotReach: return QStringLiteral("cannot-reach");
    case VoterReason::Stale: return QStringLiteral("stale");
    case VoterReason::NeverSeen: return QStringLiteral("never-seen");
    case VoterReason::NoMajority: return QStringLiteral("no-majority");
    case VoterReason::IsolatedFromPeers: return QStringLiteral("isolated-from-peers");
    }
    return {};
}

QString toString(ClusterState state)
{
    switch (state) {
    case ClusterState::Quorate: return QStringLiteral("quorate");
    case ClusterState::AtRisk: return QStringLiteral("at-risk");
    case ClusterState::Lost: return QStringLiteral("lost");
    case ClusterState::Unknown: return QStringLiteral("unknown");
    }
    return {};
}

QString toString(DisagreementKind kind)
{
    switch (kind) {
    case DisagreementKind::Membership: return QStringLiteral("membership");
    case DisagreementKind::Leader: return QStringLiteral("leader");
    case DisagreementKind::Reachability: return QStringLiteral("reachability");
    case DisagreementKind::StaleMember: return QStringLiteral("stale-member");
    case DisagreementKind::Learner: return QStringLiteral("learner");
    case DisagreementKind::MixedVersions: return QStringLiteral("mixed-versions");
    case DisagreementKind::EvenVoters: return QStringLiteral("even-voters");
    }
    return {};
}

QString toString(Verdict verdict)
{
    switch (verdict) {
    case Verdict::Yes: return QStringLiteral("yes");
    case Verdict::No: return QStringLiteral("no");
    case Verdict::Unknown: return QStringLiteral("unknown");
    }
    return {};
}

QString toString(GateRule rule)
{
    switch (rule) {
    case GateRule::Freshness: return QStringLiteral("freshness");
    case GateRule::NodeKnown: return QStringLiteral("node-known");
    case GateRule::NobodyElseLeaving: return QStringLiteral("nobody-else-leaving");
    case GateRule::KeepsMajority: return QStringLiteral("keeps-majority");
    case GateRule::LeaderLast: return QStringLiteral("leader-last");
    case GateRule::NoConflict: return QStringLiteral("no-conflict");
    }
    return {};
}

} // namespace quorate::quorum
