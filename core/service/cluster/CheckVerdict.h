// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/check/Checks.h"

namespace quorate::service {

/// The results, in which those that are repaired or overridden are only notices.
[[nodiscard]] std::vector<procedure::CheckResult>
withExcused(std::vector<procedure::CheckResult> results, const QStringList& ids);

/// Validation error "not-overridable" if one of them is the quorum rule.
[[nodiscard]] Result<void> checkOverrides(const QStringList& ids);

/// A check that only warns, and has found something or got no answer.
[[nodiscard]] bool isWarning(const procedure::CheckResult& result);

/// What was found, and on which node.
[[nodiscard]] Text findingText(const procedure::CheckResult& result);

/// Precondition error "checks-failed" with every result that blocks.
[[nodiscard]] Result<void> checksAllow(const std::vector<procedure::CheckResult>& results);

/// One line for each result that neither passed nor blocks, except warnings. Nodes share a line.
[[nodiscard]] TextList checkNotices(const std::vector<procedure::CheckResult>& results);

/// "2 problems must be fixed first. 1 check is not verified."
[[nodiscard]] Text checksSummary(const std::vector<procedure::CheckResult>& results);

} // namespace quorate::service
