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

    /// In the place of what was kept of the node before.
    [[nodiscard]] Result<void> keepAct(const OpenAct& open);
    [[nodiscard]] Result<void> forgetAct(const ClusterId& cluster, const NodeId& node);
    /// What any program sent to the node last, also when it has ended: only `act` and `at`.
    [[nodiscard]] std::optional<OpenAct> lastSent(const ClusterId& cluster, const NodeId& node);
    /// Those of the last day, oldest first.
    [[nodiscard]] Result<std::vector<OpenAct>> openActs(const ClusterId& cluster);

private:
    Database& m_file;
};

} // namespace quorate::store
