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

} // namespace quorate::service
