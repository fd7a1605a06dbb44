// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/recovery/Causes.h"
#include "core/system/Definition.h"

namespace quorate::service {

/// A remedy that applies now.
struct Advice {
    Text title{};
    Text text{}; ///< why, and how
    ProcedureId procedure{};
    Cause cause{};
};

/// The standard procedure that starts stopped nodes.
[[nodiscard]] ProcedureId startProcedureOf(const SystemKind& system);

/// The definition's remedies and those of every system, the best first. Pure.
[[nodiscard]] std::vector<Advice> adviceFor(const ClusterStatus& status,
                                            const systems::Definition& definition);

} // namespace quorate::service
