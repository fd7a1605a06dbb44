// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/host/Hosts.h"
#include "core/platform/feature/HostMembers.h"

namespace quorate::platform::described {

class MemberQueries final : public HostMembers {
public:
    explicit MemberQueries(Hosts& hosts)
        : m_hosts(hosts)
    {}

    [[nodiscard]] Async<QString> ask(const QString& host, const act::Command& command) override;
    [[nodiscard]] Async<QString> addressOf(const NodeId& node) override
    {
        return m_hosts.address(node);
    }

private:
    Hosts& m_hosts;
};

} // namespace quorate::platform::described
