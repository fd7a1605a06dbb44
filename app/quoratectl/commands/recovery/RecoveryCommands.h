// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Session.h"
#include "core/service/recovery/Recovery.h"

#include <QJsonArray>

namespace quorate::ctl {

/// The options that `recover` reads.
[[nodiscard]] std::vector<OptionSpec> recoveryOptions();
/// Shows what will happen, then starts and follows the run if that is confirmed.
void recover(Session& session, service::ClusterService& cluster, service::RecoveryRequest request);

/// What to do about the cluster's trouble, each with the command that does it.
void printWaysOut(Session& session, const ClusterId& cluster);
[[nodiscard]] QJsonArray waysOutJson(Session& session, const ClusterId& cluster);

} // namespace quorate::ctl
