// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/run/RunService.h"
#include "ui/common/Format.h"

namespace quorate::ui {

/// The state of a scheduled run that has not begun, in local time: "Scheduled for 22:00".
[[nodiscard]] inline Text scheduleText(const run::RunSummary& run, TimePoint now)
{
    return run.attention
               ? run.result()
               : Text::tr("Scheduled for %1").arg(sensibleTimeText(*run.scheduledFor, now));
}

/// "Scheduled for 22:00: Upgrade to 14.2.0"; empty if the cluster has no scheduled run.
[[nodiscard]] inline QString scheduledWork(const service::RunService& runs,
                                           const ClusterId& cluster, TimePoint now)
{
    const service::RunSummaryPtr run = service::scheduledRun(runs, cluster);
    return run ? Text::join({scheduleText(*run, now), run::shortTitle(run->title)}, ": ")
                     .translated()
               : QString();
}

} // namespace quorate::ui
