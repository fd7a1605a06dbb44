// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Ids.h"
#include "core/base/Text.h"
#include "core/domain/Command.h"
#include "core/domain/NodeKind.h"

namespace quorate {

inline constexpr QLatin1String kKindSetting("kind"); ///< the setting that holds a host's kind

/// A part that a host can play in its system: witness, arbiter, learner.
struct HostKind {
    Text title{};
    bool isVoter = true;
    bool isUpgraded = true; ///< false: it gets no package and needs no version
    Variables settings{};   ///< defaults for such hosts, by id
    bool goesInBatches = false;
    bool operator==(const HostKind&) const = default;
};
using HostKinds = std::map<QString, HostKind>; ///< by id

/// An action with which a cluster prepares for the reboot of a host, or takes the host back.
struct HostDuty {
    enum class Slot : std::uint8_t { HandOver, Drain, Rejoin, Resume };
    Slot slot = Slot::HandOver;
    QString clusterName{};
    act::Command command{};
};

/// What a plan needs to know about one host.
struct HostProfile {
    Variables variables{};              ///< its settings, whether given, discovered or default
    std::map<QString, Text> refusals{}; ///< action → why it cannot run on this host
    std::vector<HostDuty> duties{};     ///< of the other clusters that use this host
    std::vector<act::Command> hooks{};  ///< in the order in which they run (Hooks.h)
    QStringList sharedWith{};           ///< the IDs of the other clusters that may use this host
};
using HostProfiles = std::map<NodeId, HostProfile>;

} // namespace quorate
