// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/feature/KeptBackups.h"
#include "core/platform/nodeadmin/Nodes.h"

namespace quorate::platform::nodeadmin {

class BackupsApi final : public KeptBackups {
public:
    explicit BackupsApi(std::shared_ptr<Nodes> nodes);
    [[nodiscard]] Async<std::vector<product::Backup>> backups(NodeId node, QString folder,
                                                              std::stop_token stop) override;
    [[nodiscard]] Async<QString> fetchBackup(NodeId node, QString id, QString folder,
                                             std::stop_token stop) override;
    [[nodiscard]] Async<bool> removeBackup(NodeId node, QString id, IdempotencyKey key,
                                           std::stop_token stop) override;

private:
    class Sums;
    std::shared_ptr<Nodes> m_nodes;
    std::shared_ptr<Sums> m_sums;
    QObject m_life; ///< results are delivered on its thread
};

} // namespace quorate::platform::nodeadmin
