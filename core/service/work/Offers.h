// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterSnapshot.h"
#include "core/domain/Updates.h"
#include "core/procedure/Procedure.h"

namespace quorate::service {

/// Work that can be started without a file.
struct WorkOffer {
    procedure::Work work{};
    ProcedureId procedure{}; ///< empty for the endings of a kept node; see endingRequest
    Text title{};            ///< the same for two offers about one thing
    Text detail{};
    Text tag{};               ///< about security fixes
    bool isSecondary = false; ///< the offer after it is the more likely choice
    bool operator==(const WorkOffer&) const = default;
};

/// What the hosts' repositories and a kept node offer, the most urgent first. `excluded` are the
/// cluster's lasting exclusions.
[[nodiscard]] std::vector<WorkOffer> offersFor(const ClusterSnapshot& snapshot,
                                               const UpdateSurvey& hosts,
                                               const std::vector<procedure::Procedure>& procedures,
                                               TimePoint now, const QStringList& excluded = {});

} // namespace quorate::service
