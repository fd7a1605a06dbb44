// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Session.h"
#include "core/service/estate/ClusterExport.h"

namespace quorate::ctl {

inline const OptionSpec kFolderOption{
    "-o", "DIR", Text::tr("write a cluster file for each cluster into this folder"),
    Value::OutputFile};

void exportClusters(Session& session);
void printExport(const service::ClusterExport& done, const QString& folder);
[[nodiscard]] QJsonObject exportJson(const service::ClusterExport& done, const QString& folder);

/// Whether the argument of `connect` is a folder, and not the name of a cluster or of a host.
[[nodiscard]] bool namesFolder(Session& session);
void connectFolder(Session& session);
/// Reads a cluster file, and applies the options of `connect` to it. Fails if it has settings that
/// need the operator's consent, unless --accept-system gives it.
[[nodiscard]] Result<ClusterFile> reviewedClusterFile(Session& session, const QString& path);

void discoverInventory(Session& session);

} // namespace quorate::ctl
