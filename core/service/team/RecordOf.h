// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/RunRecord.h"
#include "core/run/Machine.h"

namespace quorate::service {

[[nodiscard]] Epoch epochOf(const run::RunState& state);
/// What colleagues may know of a run. `home`, `planHash` and `updatedAt` are left empty.
[[nodiscard]] RunRecord recordOf(const procedure::Plan& plan, const run::RunState& state);

} // namespace quorate::service
