// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterSnapshot.h"

namespace quorate {

/// The fact that holds the host name behind an alias of the SSH configuration.
inline constexpr QStringView kSshHostFact = u"ssh-host-name";
/// The fact that identifies the host itself: "MACHINE-ID HOST-NAME BOOT-ID".
inline constexpr QStringView kMachineFact = u"ssh-machine";

/// The name by which programs other than ssh find the node. Empty if that is its own address.
[[nodiscard]] inline QString hostBehindAlias(const NodeRecord& node)
{
    const QString fact = kSshHostFact.toString();
    return node.last && node.last->self.facts.contains(fact) ? node.last->self.facts.at(fact)
                                                             : QString();
}

} // namespace quorate
