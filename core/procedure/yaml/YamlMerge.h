// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/yaml/Yaml.h"

namespace quorate::procedure::yaml {

/// Replaces the merge entry (`<<`) at index `at` with the fields of its maps; private to `parse`.
/// Earlier maps override later ones. A field of `node` overrides them all, but must come after `<<`
/// to do so. Returns an error message, or an empty text.
[[nodiscard]] Text mergeMaps(Node& node, std::size_t at);

/// `over` on top of `base`. Maps merge by field, and lists of maps by their `id`. A null removes a
/// field of `base`; any other value replaces it.
[[nodiscard]] Node overlaid(Node base, const Node& over);

} // namespace quorate::procedure::yaml
