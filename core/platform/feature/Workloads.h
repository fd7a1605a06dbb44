// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Async.h"
#include "core/domain/Inventory.h"

#include <stop_token>

namespace quorate::platform {

/// Optional interface of a Platform: the cluster lists what it runs.
class Workloads {
public:
    virtual ~Workloads() = default;
    /// The current workloads and events.
    [[nodiscard]] virtual Async<Inventory> inventory(std::stop_token stop) = 0;
};

} // namespace quorate::platform
