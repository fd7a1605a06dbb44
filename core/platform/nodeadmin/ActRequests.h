// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Act.h"
#include "core/platform/nodeadmin/Decode.h"

#include <QJsonObject>

/// Maps acts to Node Admin API requests, and decides from a node's state whether they are done.
/// Pure.
namespace quorate::platform::nodeadmin {

struct ActRequest {
    QString path;
    QJsonObject body;
};
/// Returns nullopt if the act is not a single request (stage) or is unsupported.
[[nodiscard]] std::optional<ActRequest> requestFor(const Act& act);

/// Decides from the node's state when it has never seen the key. `before` is the observation from
/// before the act. Works for service start and stop, reboot and install. Scale and look-for-updates
/// leave no trace, so they are NotDone.
ProbeOutcome judgeByState(const Act& act, const NodeAnswer& now,
                          const std::optional<Observation>& before);

/// Whether the node's state shows if somebody has reversed the act.
bool canBeUndone(const Act& act);
/// For such an act whose operation has succeeded: Done if it is still in effect, otherwise Undone.
ProbeOutcome judgeSinceDone(const Act& act, const NodeAnswer& now,
                            const std::optional<Observation>& before);

} // namespace quorate::platform::nodeadmin
