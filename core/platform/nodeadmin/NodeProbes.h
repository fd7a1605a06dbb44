// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/feature/ClientProbes.h"

#include <QObject>

namespace quorate::platform::nodeadmin {

class Nodes;

/// A client that knows every node. It is served if one of them is ready and has a leader.
class NodeProbes final : public QObject, public ClientProbes {
public:
    NodeProbes(Platform& platform, std::shared_ptr<Nodes> nodes);
    [[nodiscard]] Text title() const override { return Text::tr("Requests"); }
    [[nodiscard]] Async<std::vector<ClientAttempt>> collect(const NodeId& source,
                                                            bool isLast) override;

private:
    [[nodiscard]] std::vector<ClientAttempt> note(bool isServed, TimePoint askedAt);

    Platform& m_platform;
    std::shared_ptr<Nodes> m_nodes;
    TimePoint m_answeredAt;
};

} // namespace quorate::platform::nodeadmin
