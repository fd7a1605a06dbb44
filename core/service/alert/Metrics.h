// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Updates.h"
#include "core/product/Backups.h"
#include "core/service/alert/DeliveryState.h"
#include "core/service/certificate/CertificateService.h"
#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

struct MeasuredCluster {
    QString name{}; ///< unique
    StatusPtr status{};
    UpdateSurvey updates{};
    std::vector<product::Backup> backups{};
};

/// In Prometheus' text format; docs/guide/alerts.md lists the metrics. What is unknown is NaN, or
/// is left out.
[[nodiscard]] QByteArray metricsText(const std::vector<MeasuredCluster>& clusters,
                                     const Board& certificates, TimePoint now,
                                     const DeliveryState& alerts = {});

} // namespace quorate::service
