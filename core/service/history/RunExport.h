// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/history/RunBook.h"

namespace quorate::service {

/// As RunService::exportReport.
[[nodiscard]] Async<QStringList> exportRunReport(Context& context, const RunBook& book, Pool& pool,
                                                 const RunId& id, const QString& folder);
/// Empty if the run cannot be read.
[[nodiscard]] QString runReportHtml(const Context& context, const RunBook& book, const RunId& id);

} // namespace quorate::service
