// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/Context.h"
#include "core/service/Pool.h"
#include "core/service/plan/UpgradeService.h"

namespace quorate::service {

/// Reads and verifies the vendor's files for a cluster with a system definition, and remembers the
/// result by their hashes. With `planned`, the files are those of the plan and must be unchanged.
/// Errors: "package-unverified", "package-version", "package-changed", and those of
/// package::checkVendorFiles.
[[nodiscard]] Async<Package>
inspectVendorFiles(Pool& pool, Context& context, const ClusterFile& cluster,
                   const PackageRequest& request,
                   const std::optional<procedure::PlanPackage>& planned,
                   std::function<void(qint64, qint64)> progress, std::stop_token stop);

} // namespace quorate::service
