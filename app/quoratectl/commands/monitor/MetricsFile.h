// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/Services.h"
#include "core/service/change/LastBackups.h"

namespace quorate::ctl {

/// Collects the metrics of all clusters, and writes them for node_exporter's textfile collector.
class MetricsFile final : public QObject {
public:
    MetricsFile(service::Services& services, QString path, QObject* parent);
    /// Replaces the file with what is known, and asks the clusters for what is due.
    [[nodiscard]] Result<void> write();

private:
    service::Services& m_services;
    QString m_path;
    service::LastBackups m_backups;
};

} // namespace quorate::ctl
