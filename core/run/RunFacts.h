// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/RunView.h"

namespace quorate::run {

/// What a stored run is searched by.
struct RunFacts {
    QString clusterName{};
    Environment environment = Environment::Untagged;
    QString ticket{};
    ProcedureId procedure{};
    procedure::Purpose purpose = procedure::Purpose::Maintenance;
    RunId rollsBack{};
    std::optional<TimePoint> startedAt{};
    bool hasLeftovers = false; ///< it ended with a cleanup task, or with a node out of service
};

/// Reads only a few lines of the plan, and verifies nothing. What cannot be read stays empty.
/// `summaryJson` is empty until the run has ended.
[[nodiscard]] RunFacts storedFacts(const QByteArray& planYaml, const QByteArray& summaryJson);

} // namespace quorate::run
