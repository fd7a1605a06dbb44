// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/recovery/Causes.h"
#include "core/system/Definition.h"

namespace quorate::service {

/// One thing to do about the cluster's present trouble.
struct WayOut {
    enum class Start : std::uint8_t {
        ByHand,
        Directly,   ///< see Recovery
        WithBackup, ///< likewise, once a backup is chosen
        WithPlan    ///< it needs a package or parameters
    };
    Text title{};
    Text text{};
    ProcedureId procedure{};
    Start start = Start::ByHand;
    Cause cause{};
    bool operator==(const WayOut&) const = default;
};

/// The member whose lost or damaged data this advice is about, unless a procedure deals with that.
[[nodiscard]] std::optional<NodeId> damagedMemberOf(const WayOut& way);

/// The standard procedure that starts stopped nodes.
[[nodiscard]] ProcedureId startProcedureOf(const SystemKind& system);

/// The definition's remedies and those of every system, the best first. Pure, so `start` is
/// left to `waysOut`, which knows the procedures. None would undo or disturb what `hold` has.
[[nodiscard]] std::vector<WayOut> adviceFor(const ClusterStatus& status,
                                            const systems::Definition& definition,
                                            const RunHold& hold = {});

} // namespace quorate::service
