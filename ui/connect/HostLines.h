// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/HostReport.h"
#include "ui/common/widget/Lists.h"

namespace quorate::ui {

/// A line for each host's state, followed by one for each of its problems.
[[nodiscard]] std::vector<KeyValueItem> hostLines(const systems::Definition& definition,
                                                  const std::vector<service::HostReport>& reports);

/// False while the host is still being tested.
[[nodiscard]] bool hasHostProblems(const service::HostReport& report);

} // namespace quorate::ui
