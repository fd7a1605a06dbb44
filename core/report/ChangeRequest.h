// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"
#include "core/report/document/Document.h"

namespace quorate::report {

/// A one-page summary for a change board, then the runbook. It needs nothing but the plan.
/// `notices` are those of the checks, if they have just been run.
[[nodiscard]] doc::Document changeRequest(const procedure::Plan& plan, TimePoint now,
                                          const TextList& notices = {});

/// Writes it as PDF or HTML, as the file's extension says. Validation error "unknown-format".
[[nodiscard]] Result<void> saveChangeRequest(const QString& path, const procedure::Plan& plan,
                                             TimePoint now, const TextList& notices = {});

} // namespace quorate::report
