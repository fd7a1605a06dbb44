// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Arguments.h"
#include "core/metering/report/Sheet.h"
#include "core/metering/store/UsageStore.h"

namespace quorate::ctl {

/// Writes the sheets as --json, --csv, --pdf or a text table, to the -o file or standard output.
/// Returns the exit code. The members of `more` are added to the JSON object.
[[nodiscard]] Result<int> writeSheets(const Arguments& arguments, const report::Cover& cover,
                                      const std::vector<report::Sheet>& sheets,
                                      const metering::Zone& zone, const QJsonObject& more = {});

/// `meter sessions`, `peaks`, `denials` and `report`.
[[nodiscard]] Result<int> reportUsage(const Arguments& arguments, store::UsageStore& store,
                                      const metering::Zone& zone);

} // namespace quorate::ctl
