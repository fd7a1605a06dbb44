// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/system/Definition.h"

#include <set>

namespace quorate::systems {

/// The procedures that follow from the actions and the field `procedures` of a definition in format
/// 2 (resources/standard/procedures.yaml). Validation errors "bad-procedure" point into its
/// system.yaml.
[[nodiscard]] std::map<ProcedureId, Result<procedure::Procedure>>
standardProcedures(const Definition& definition, const std::set<ProcedureId>& except = {},
                   std::vector<Error>* errors = nullptr);

/// The action that all standard procedures use for the slot, such as "drain"; null if there is
/// none.
[[nodiscard]] const act::Command* actionInSlot(const Definition& definition, const char* slot);

} // namespace quorate::systems
