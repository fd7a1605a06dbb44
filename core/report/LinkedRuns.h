// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/report/Report.h"

namespace quorate::report {

struct ReportedRun {
    run::RunView view{};
    procedure::Plan plan{};
    History history{};
};

/// Gives an upgrade the result that a later rollback implies. Does nothing if `rollback` is empty.
void markRollback(run::RunSummary& upgrade, const RunId& rollback, bool hasSucceeded);
/// The run's phase, but "failed" once a rollback of it has begun.
[[nodiscard]] QString resultCode(const run::RunSummary& summary);

/// One report for an upgrade and its rollbacks, the upgrade first.
[[nodiscard]] doc::Document linkedDocument(std::vector<ReportedRun> runs, TimePoint now);
/// The first run's JSON, with that of any others under "linkedRuns".
[[nodiscard]] QJsonObject linkedJson(const std::vector<ReportedRun>& runs, TimePoint now);

} // namespace quorate::report
