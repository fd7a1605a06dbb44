// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/plan/UpgradeService.h"
#include "core/service/run/Answers.h"

namespace quorate::service {

/// Hears why work was left undone, or that it is done (nullopt). See alert/WorkAlerts.h.
using WorkReport = std::function<void(const ClusterId&, const procedure::Work&,
                                      const std::optional<Error>& whyUndone)>;

/// What a WorkDriver is to do.
struct WorkOrder {
    procedure::WorkKind kind = procedure::WorkKind::Other; ///< Other: what the procedure does
    PlanRequest request{};
    std::optional<procedure::Plan> plan{}; ///< takes the place of `request`; the start judges it
    Answers answers{};
    /// Runs the checks before the operator is asked. The start always runs them.
    bool checksFirst = false;
    bool stagesPackage = false;            ///< that of `request`, after the consents
    std::function<Async<bool>()> upload{}; ///< sends other files at that point
    WorkReport report{};                   ///< empty: a person sees the result
};

struct WorkEnd {
    enum class Kind : std::uint8_t {
        Done,
        NothingToDo,
        Refused, ///< no run has started
        Stopped  ///< the run waits for a person, or has ended without success
    };
    Kind kind = Kind::Done;
    std::optional<Error> why{}; ///< of NothingToDo and Refused; of Done, a fix that was blocked
    RunId run{};
};

} // namespace quorate::service
