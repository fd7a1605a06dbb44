// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/certificate/Inputs.h"
#include "core/certificate/Listing.h"
#include "core/run/RunView.h"
#include "core/service/certificate/ExchangeService.h"

#include <vector>

/// What the window and the command line say about a certificate replacement, at each stage. Pure.
namespace quorate::service {

struct ImportVerdict {
    certificate::Standing standing = certificate::Standing::Unknown;
    Text title{};
    Text text{};         ///< whole sentences: the cause and its remedy, or what happens
    TextList warnings{}; ///< what the user accepts by going on
};

/// `inputs` are those of the candidate, so that a file can be named.
[[nodiscard]] ImportVerdict importVerdict(const ExchangePreview& preview,
                                          const certificate::Inputs& inputs);
[[nodiscard]] ImportVerdict importVerdict(const RestorePreview& target);
[[nodiscard]] ImportVerdict importVerdict(const ExchangeProgress& progress);
/// For the run that replaces or restores files on hosts.
[[nodiscard]] ImportVerdict importVerdict(const run::RunSummary& run, bool isRollback);

/// "Install on 2 nodes"
[[nodiscard]] Text installTitle(const ExchangePreview& preview);

/// Endpoints with the same result share one line.
[[nodiscard]] std::vector<certificate::Finding>
importChecks(const certificate::Rehearsal& rehearsal);
[[nodiscard]] std::vector<certificate::Finding> importChecks(const ExchangeProgress& progress);

} // namespace quorate::service
