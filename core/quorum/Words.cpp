// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/Words.h"

#include "core/quorum/Quorum.h"

#include <array>

namespace quorate::quorum {
namespace detail {

Predicate same(const QString& text) { return {text, text}; }

Predicate predicateOf(NodeState state, const QString& word)
{
    switch (state) {
    case NodeState::Ready: return {Text::tr("is ready"), Text::tr("are ready")};
    case NodeState::Draining:
        return {Text::tr("is being drained"), Text::tr("are being drained")};
    case NodeState::Drained: return {Text::tr("is drained"), Text::tr("are drained")};
    case NodeState::Updating:
        return {Text::tr("is updating"), Text::tr("are updating")};
    case NodeState::Restarting:
        return {Text::tr("is restarting"), Text::tr("are restarting")};
    case NodeState::Starting:
        return {Text::tr("is starting"), Text::tr("are starting")};
    case NodeState::Joining: return {Text::tr("is joining"), Text::tr("are joining")};
    case NodeState::NotReady:
        return {Text::tr("is not ready"), Text::tr("are not ready")};
    case NodeState::Stopped: return {Text::tr("is stopped"), Text::tr("are stopped")};
    case NodeState::Unrecognised: break;
    }
    const QString shown = word.left(40); // text from a node may be of any length
    return {Text::tr("reports the unknown state \"%1\"").arg(shown),
            Text::tr("report the unknown state \"%1\"").arg(shown)};
}

Silence silenceOf(const std::optional<Error>& error)
{
    if (error && error->code == QLatin1String("prompt-declined")) {
        return {{Text::tr("is not connected because a login prompt was not answered"),
                 Text::tr("are not connected because a login prompt was not answered")},
                Text::tr("No node is connected because a login prompt was not answered")};
    }
    if (error && error->kind == ErrorKind::Unauthorized) {
        return {{Text::tr("does not accept our credentials"),
                 Text::tr("do not accept our credentials")},
                Text::tr("No node accepts our credentials")};
    }
    if (error && error->code.startsWith(QLatin1String("host-key"))) {
        return {{Text::tr("presents an untrusted host key"),
                 Text::tr("present untrusted host keys")},
                Text::tr("No node presents a trusted host key")};
    }
    if (error && error->code == QLatin1String("bad-observation")) {
        return {{Text::tr("gives an answer that its system definition cannot read"),
                 Text::tr("give answers that their system definition cannot read")},
                Text::tr("No node gives an answer that the system definition can read")};
    }
    if (error && error->kind == ErrorKind::Tls) {
        return {{Text::tr("shows a certificate that is not trusted"),
                 Text::tr("show certificates that are not trusted")},
                Text::tr("No node shows a certificate that is trusted")};
    }
    return {same(Text::tr("cannot be reached")),
            Text::tr("Quorate cannot reach any node")};
}

QString clockText(TimePoint time)
{
    // ISO format: 2026-11-21T10:41:20.123Z
    return toIso(time).mid(11, 8) + QStringLiteral(" UTC");
}

QString joined(const QStringList& parts)
{
    if (parts.size() < 2) {
        return parts.join(QString());
    }
    return parts.mid(0, parts.size() - 1).join(QStringLiteral(", ")) + QStringLiteral(" and ")
           + parts.last();
}

QString countWord(int count)
{
    static const std::array<QString, 8> words{QStringLiteral("no"),   QStringLiteral("one"),
                                              QStringLiteral("two"),  QStringLiteral("three"),
                                              QStringLiteral("four"), QStringLiteral("five"),
                                              QStringLiteral("six"),  QStringLiteral("seven")};
    if (count >= 0 && count < static_cast<int>(words.size())) {
        return words[static_cast<std::size_t>(count)];
    }
    return QString::number(count);
}

QString capital(QString text)
{
    if (!text.isEmpty()) {
        text[0] = text.at(0).toUpper();
    }
    return text;
}

} // namespace detail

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
