// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Act.h"

namespace quorate::store {

/// An act that may have reached its node but has not been seen to end. It is stored so that a later
/// process can ask the node for the outcome.
struct OpenAct {
    ClusterId cluster{};
    NodeId node{}; ///< empty: the cluster as a whole
    Act act{};
    QString key{};    ///< platform::IdempotencyKey
    QString bootId{}; ///< the node's boot id before the act
    QString owner{};  ///< lease owner; still working on the act while it holds the lease
    TimePoint at{};   ///< when it was sent
    bool operator==(const OpenAct&) const = default;
};

} // namespace quorate::store
