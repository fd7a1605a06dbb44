// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/Database.h"
#include "core/store/OpenAct.h"

namespace quorate::store {

/// Single acts that were sent and have not been seen to end. Part of a Store.
class OpenActs final {
public:
    explicit OpenActs(Database& file)
        : m_file(file)
    {}

    /// Replaces any act stored for the same node.
    [[nodiscard]] Result<void> keepAct(const OpenAct& open);
    [[nodiscard]] Result<void> forgetAct(const ClusterId& cluster, const NodeId& node);
    /// The last act that any process sent to the node, even if it ended. Only `act` and `at` are
    /// set.
    [[nodiscard]] std::optional<OpenAct> lastSent(const ClusterId& cluster, const NodeId& node);
    /// Open acts from the last 24 hours, oldest first.
    [[nodiscard]] Result<std::vector<OpenAct>> openActs(const ClusterId& cluster);

private:
    Database& m_file;
};

} // namespace quorate::store
