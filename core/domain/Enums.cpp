// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/Enums.h"

#include "core/base/EnumNames.h"

#include <QRegularExpression>

namespace quorate {
namespace {

constexpr EnumNames<NodeState, 10> kNodeStates{{{NodeState::Ready, "ready"},
                                                {NodeState::Draining, "draining"},
                                                {NodeState::Drained, "drained"},
                                                {NodeState::Updating, "updating"},
                                                {NodeState::Restarting, "restarting"},
                                                {NodeState::Starting, "starting"},
                                                {NodeState::Joining, "joining"},
                                                {NodeState::NotReady, "not-ready"},
                                                {NodeState::Stopped, "stopped"},
                                                {NodeState::Unrecognised, "unrecognised"}}};
constexpr EnumNames<PeerState, 7> kPeerStates{{{PeerState::Ready, "ready"},
                                               {PeerState::Busy, "busy"},
                                               {PeerState::Grace, "grace"},
                                               {PeerState::Down, "down"},
                                               {PeerState::Joining, "joining"},
                                               {PeerState::Leaving, "leaving"},
                                               {PeerState::Unknown, "unknown"}}};
constexpr EnumNames<Environment, 5> kEnvironments{{{Environment::Production, "production"},
                                                   {Environment::Staging, "staging"},
                                                   {Environment::Test, "test"},
                                                   {Environment::Practice, "practice"},
                                                   {Environment::Untagged, "untagged"}}};
constexpr EnumNames<Severity, 3> kSeverities{
    {{Severity::Info, "info"}, {Severity::Warning, "warning"}, {Severity::Error, "error"}}};

} // namespace

QString toString(const SystemKind& value) { return value.id; }
QString toString(NodeState value) { return enumName(kNodeStates, value); }
QString toString(PeerState value) { return enumName(kPeerStates, value); }
QString toString(Environment value) { return enumName(kEnvironments, value); }
QString toString(Severity value) { return enumName(kSeverities, value); }
std::optional<SystemKind> systemKindFrom(const QString& text)
{
    const SystemKind named{text};
    const bool isBuiltIn =
        named == SystemKind::Mss || named == SystemKind::Cm || named == SystemKind::Generic;
    return isBuiltIn ? std::optional(named) : std::nullopt;
}

std::optional<SystemKind> anySystemFrom(const QString& text)
{
    static const QRegularExpression form(
        QRegularExpression::anchoredPattern(QStringLiteral("[a-z][a-z0-9-]{0,63}")));
    return form.match(text).hasMatch() ? std::optional(SystemKind{text}) : std::nullopt;
}
NodeState nodeStateFrom(const QString& text)
{
    return enumFrom(kNodeStates, text).value_or(NodeState::Unrecognised);
}
PeerState peerStateFrom(const QString& text)
{
    // A peer that is reported as out of service but not lost counts as "busy", whatever the exact
    // state.
    const NodeState own = nodeStateFrom(text);
    if (own == NodeState::Draining || own == NodeState::Drained || own == NodeState::Updating
        || own == NodeState::Restarting || own == NodeState::Starting || own == NodeState::NotReady
        || own == NodeState::Stopped) {
        return PeerState::Busy;
    }
    return enumFrom(kPeerStates, text).value_or(PeerState::Unknown);
}
std::optional<Environment> environmentFrom(const QString& text)
{
    return enumFrom(kEnvironments, text.trimmed().toLower());
}
std::optional<Severity> severityFrom(const QString& text) { return enumFrom(kSeverities, text); }

Text displayName(const SystemKind& value)
{
    if (value == SystemKind::Mss) {
        return Text::tr("MSS appliance");
    }
    if (value == SystemKind::Cm) {
        return QStringLiteral("CipherTrust Manager");
    }
    return value == SystemKind::Generic ? Text::tr("Cluster") : value.id;
}

Text displayName(NodeState value)
{
    switch (value) {
    case NodeState::Ready: return Text::tr("Ready");
    case NodeState::Draining: return Text::tr("Draining");
    case NodeState::Drained: return Text::tr("Drained");
    case NodeState::Updating: return Text::tr("Updating");
    case NodeState::Restarting: return Text::tr("Restarting");
    case NodeState::Starting: return Text::tr("Starting");
    case NodeState::Joining: return Text::tr("Joining");
    case NodeState::NotReady: return Text::tr("Not ready");
    case NodeState::Stopped: return Text::tr("Stopped");
    case NodeState::Unrecognised: break;
    }
    return Text::tr("Unknown");
}

Text displayName(PeerState value)
{
    switch (value) {
    case PeerState::Ready: return Text::tr("Ready");
    case PeerState::Busy: return Text::tr("Out of service");
    case PeerState::Grace: return Text::tr("Contact overdue");
    case PeerState::Down: return Text::tr("Down");
    case PeerState::Joining: return Text::tr("Joining");
    case PeerState::Leaving: return Text::tr("Leaving");
    case PeerState::Unknown: break;
    }
    return Text::tr("Unknown");
}

Text displayName(Severity value)
{
    switch (value) {
    case Severity::Info: return Text::tr("Information");
    case Severity::Warning: return Text::tr("Warning");
    case Severity::Error: break;
    }
    return Text::tr("Error");
}

Text displayState(const Text& stateText)
{
    const QString word = stateText.english();
    if (const auto own = enumFrom(kNodeStates, word)) {
        return displayName(*own);
    }
    const auto peer = enumFrom(kPeerStates, word);
    return peer ? displayName(*peer) : stateText;
}

} // namespace quorate
