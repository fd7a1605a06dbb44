// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/system/Definition.h"

namespace quorate::systems {

/// The parameter by which a replacement of certificates finds the files that were uploaded for it.
inline constexpr QLatin1String kReplacementParameter("replacement");

/// What the standard procedure of this name does; nullopt if its own fields say so.
[[nodiscard]] std::optional<procedure::WorkKind> kindOfStandard(const QString& name);

/// Adds to each procedure's work what the definition and the other procedures say about it.
/// Procedures of other systems are left alone.
void assignWork(const Definition& definition, std::vector<procedure::Procedure*> procedures);

} // namespace quorate::systems
