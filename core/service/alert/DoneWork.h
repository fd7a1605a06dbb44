// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Updates.h"
#include "core/run/RunView.h"
#include "core/service/cluster/ClusterService.h"
#include "core/system/Definition.h"

namespace quorate::service {

/// The ID of the work that `quoratectl` may have left undone (undoneWorkId), and that this run has
/// done; empty if there is none. `updates` are those before the run. `definition` may be null.
[[nodiscard]] QString workDoneBy(const run::RunView& run, const ClusterStatus& status,
                                 const systems::DefinitionPtr& definition,
                                 const UpdateSurvey& updates);

} // namespace quorate::service
