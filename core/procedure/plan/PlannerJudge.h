// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/plan/Planner.h"

namespace quorate::procedure::detail {

tl::unexpected<Error> refuse(const char* code, const Text& message, const Text& cure);

/// Validation error "bad-window" if no time is left in it.
[[nodiscard]] Result<void> judgeWindow(const Window& window, TimePoint now);
/// Checks that the procedure fits this cluster, package and options.
[[nodiscard]] Result<void> judgeInput(const Procedure& procedure, const ClusterSnapshot& snapshot,
                                      const std::optional<Package>& package,
                                      const PlanOptions& options);
/// May every node go to the package's version? With `isNewRevision`, all may have it already.
[[nodiscard]] Result<void> judgeVersions(const Procedure& procedure, const Package& package,
                                         const std::map<NodeId, Version>& versions,
                                         bool isNewRevision);
/// Whether the procedure turns this error of judgeVersions into a warning.
[[nodiscard]] bool isOnlyAWarning(const Procedure& procedure, const Error& refusal);
/// For plans that install nothing: each affected node must run a version that the procedure was
/// tested with.
[[nodiscard]] Result<void> judgeTested(const Procedure& procedure, const Plan& plan);
/// An http or https address without credentials.
[[nodiscard]] bool isWebLink(const QString& text);
/// Checks that steps containing operator-supplied text can be read back from the plan file.
[[nodiscard]] Result<void> judgeTexts(const Plan& plan);

} // namespace quorate::procedure::detail
