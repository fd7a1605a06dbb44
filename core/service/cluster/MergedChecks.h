// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/check/Checks.h"

namespace quorate::service {

struct MergedCheck {
    procedure::CheckResult result{};
    QStringList nodes{}; ///< empty for a check of the cluster
};

/// One entry for each result. But if the results are of many nodes, all passes of a check share an
/// entry, and so do those that were not verified for the same reason.
[[nodiscard]] std::vector<MergedCheck>
withPassesMerged(const std::vector<procedure::CheckResult>& results);

/// If a check has findings on many nodes, the first few stay, and one more names the other nodes.
/// A plan could not hold them all, because its texts have a limit.
[[nodiscard]] std::vector<procedure::CheckResult>
withManyFindingsCounted(const std::vector<procedure::CheckResult>& findings);

} // namespace quorate::service
