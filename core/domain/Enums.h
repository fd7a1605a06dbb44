// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Text.h"

#include <optional>

namespace quorate {

/// The software that a cluster runs: one of docs/domain.md, or the id of a system definition.
struct SystemKind {
    QString id = QStringLiteral("generic");
    bool operator==(const SystemKind&) const = default;

    static const SystemKind Mss;
    static const SystemKind Cm;
    static const SystemKind Generic;
};
inline const SystemKind SystemKind::Mss{QStringLiteral("mss")};
inline const SystemKind SystemKind::Cm{QStringLiteral("cm")};
inline const SystemKind SystemKind::Generic{};

/// The state that a node reports for itself. `Unrecognised`: a value that we do not know.
enum class NodeState {
    Ready,
    Draining,
    Drained,
    Updating,
    Restarting,
    Starting,
    Joining,
    NotReady,
    Stopped,
    Unrecognised,
};

/// The state that a node reports for a peer. Grace: contact is overdue, but still within the limit.
enum class PeerState { Ready, Busy, Grace, Down, Joining, Leaving, Unknown };

/// A tag that the operator gives a cluster; production asks for typed names before destructive
/// acts.
enum class Environment { Production, Staging, Test, Practice, Untagged };

enum class Severity { Info, Warning, Error };

QString toString(const SystemKind& value);
QString toString(NodeState value);
QString toString(PeerState value);
QString toString(Environment value);
QString toString(Severity value);
/// The inverse of toString; nullopt for unknown text.
std::optional<SystemKind> systemKindFrom(const QString& text);
/// Also accepts the id of a system definition: small letters, digits and dashes.
std::optional<SystemKind> anySystemFrom(const QString& text);
NodeState nodeStateFrom(const QString& text); ///< Unrecognised when unknown
PeerState peerStateFrom(const QString& text); ///< Unknown when unknown
std::optional<Environment> environmentFrom(const QString& text);
std::optional<Severity> severityFrom(const QString& text);
/// "MSS appliance", "CipherTrust Manager", "Cluster": for headings.
Text displayName(const SystemKind& value);
/// For people, with a capital first letter: "Ready", "Not ready".
Text displayName(NodeState value);
Text displayName(PeerState value);
Text displayName(Severity value);
/// A `stateText`: the display name if it is the word of a known state, otherwise itself.
Text displayState(const Text& stateText);

} // namespace quorate
