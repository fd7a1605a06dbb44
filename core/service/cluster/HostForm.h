// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/HostList.h"
#include "core/service/cluster/HostReport.h"

namespace quorate::service {

/// The hosts in a pasted text, which may have comments.
[[nodiscard]] QStringList hostsIn(const QString& text);

/// Like clusterOfHosts, but also refuses the settings with which no host could be polled.
[[nodiscard]] Result<ClusterFile> checkedCluster(const systems::Definition& definition,
                                                 const HostList& list);
/// The ID of the first setting in the form that checkedCluster refuses; empty if there is none.
[[nodiscard]] QString faultySetting(const systems::Definition& definition, const HostList& list);

/// The answers of the hosts, and what jq made of them.
[[nodiscard]] QString rawAnswersOf(const std::vector<HostReport>& reports);

} // namespace quorate::service
