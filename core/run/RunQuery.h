// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Ids.h"
#include "core/base/Time.h"
#include "core/procedure/Parts.h"

#include <optional>
#include <vector>

namespace quorate::run {

/// Chooses among the stored runs. A run must fit all that is set. Texts are no patterns, and their
/// case does not matter.
struct RunQuery {
    std::optional<std::vector<ClusterId>> clusters{}; ///< an empty list fits no run
    QString ticket{};                                 ///< the whole ticket
    QString person{};                                 ///< "ann@desk", or "ann" on any computer
    QString text{};                   ///< a part of the ticket, cluster name, person or title
    std::optional<TimePoint> from{};  ///< started at this time or later
    std::optional<TimePoint> until{}; ///< started before this time
    ProcedureId procedure{};
    std::optional<procedure::Purpose> purpose{};
    RunId rollsBack{}; ///< only the rollbacks of this run
    bool onlySucceeded = false;
    int offset = 0;
    std::optional<int> limit{};
    bool operator==(const RunQuery&) const = default;
};

} // namespace quorate::run
