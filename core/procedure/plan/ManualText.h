// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"

namespace quorate::procedure::detail {

/// The manual replacement for an act that the platform cannot perform: exact instructions and a
/// confirmation question. `where` is the node's name, or empty for the cluster.
act::Manual manualFor(const Act& act, const QString& where, SystemKind system);

} // namespace quorate::procedure::detail
