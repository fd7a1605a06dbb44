// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/history/RunBook.h"

namespace quorate::service {

using EndRun = std::function<Result<void>(const RunId&)>;

/// The cluster's active run, if it waits for a person and `plan` may take its place.
[[nodiscard]] std::optional<RunId> runReplacedBy(const RunBook& book, const procedure::Plan& plan);

/// Ends that run without touching a node, in whichever process drives it. Resolves once its lease
/// is free, or at once if there is no such run. Timeout error "run-active".
[[nodiscard]] Async<bool> endRunReplacedBy(const RunBook& book, const procedure::Plan& plan,
                                           const EndRun& end);

/// Resolves once no process drives the run, and fails after kTakenUpLimit.
[[nodiscard]] Async<bool> whenReleased(const RunBook& book, const RunId& id);

} // namespace quorate::service
