// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Procedure.h"
#include "core/procedure/yaml/YamlReader.h"

namespace quorate::procedure::detail {

/// Reads `checks`, with the defaults of resources/standard/checks.yaml. `head` decides which checks
/// are standard.
[[nodiscard]] std::vector<CheckSpec> readChecks(yaml::Report& report, yaml::MapReader& in,
                                                const Procedure& head);

/// The standard checks of maintenance that installs nothing.
[[nodiscard]] std::vector<CheckSpec> generalChecks();

} // namespace quorate::procedure::detail
