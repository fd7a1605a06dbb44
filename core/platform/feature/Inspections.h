// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/Platform.h"
#include "core/procedure/check/Inspection.h"

namespace quorate::platform {

/// Optional interface of a Platform: the checks that run on a host. They change nothing.
class Inspections {
public:
    virtual ~Inspections() = default;
    [[nodiscard]] virtual Async<procedure::Inspection> inspect(procedure::InspectionRequest request,
                                                               std::stop_token stop) = 0;
};

} // namespace quorate::platform
