// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterFile.h"
#include "core/system/Definition.h"

namespace quorate::systems {

/// The name of a setting in a form: its `label`, or else its title.
[[nodiscard]] Text labelOf(const Definition& definition, const Setting& setting);

/// The required settings, then the secrets that will be asked for, then the others.
[[nodiscard]] std::vector<Setting> settingsInFormOrder(const Definition& definition);

[[nodiscard]] constexpr int majorityOfHosts(int hosts) { return hosts / 2 + 1; }

/// The majority of `hosts`, for each setting that counts nodes of any role and has no default.
[[nodiscard]] Variables majorityDefaults(const Definition& definition, int hosts);
/// With those as its defaults. They are never stored, so that they follow the hosts.
[[nodiscard]] Definition forHostsOf(Definition definition, const ClusterFile& file);

} // namespace quorate::systems
