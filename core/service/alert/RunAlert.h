// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/alert/Attention.h"

namespace quorate::service {

/// The alert for a run that has started, stopped or ended since `before`, which is null for a new
/// run.
[[nodiscard]] std::optional<Need> runAlert(const run::RunView* before, const run::RunView& now);

} // namespace quorate::service
