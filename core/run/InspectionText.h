// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/RunView.h"

namespace quorate::run {

[[nodiscard]] QString outcomeName(procedure::CheckOutcome outcome); ///< "not-verified"
[[nodiscard]] Text titleOf(const InspectionView& seen);             ///< "host-2, before"
/// "Passed", "Not verified", "Failed, overridden by anna".
[[nodiscard]] Text outcomeText(const RunView& view, const InspectionView& seen,
                               const procedure::CheckResult& result);
/// How many checks passed, then one line for each that did not.
[[nodiscard]] TextList linesOf(const RunView& view, const InspectionView& seen);
/// Adds "inspections" and "overrides", if the run has any.
void addInspections(const RunView& view, QJsonObject& object);

} // namespace quorate::run
