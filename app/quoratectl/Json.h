// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/RunView.h"
#include "core/service/cluster/ClusterService.h"

#include <QJsonArray>
#include <QJsonObject>

/// The JSON of the command line: documented in docs/guide/command-line.md and stable. Fields are
/// added, never renamed.
namespace quorate::ctl {

QJsonValue timeOrNull(const std::optional<TimePoint>& time);
QJsonObject toJson(const Error& error);
QJsonObject toJson(const service::ClusterStatus& status, TimePoint now);
QJsonArray nodesJson(const service::ClusterStatus& status, TimePoint now);
QJsonObject toJson(const Package& package);
QJsonObject toJson(const StagedPackage& package);
QJsonObject toJson(const run::RunView& view);
QJsonObject summaryOf(const run::RunSummary& view); ///< without the steps
QJsonObject summaryOf(const service::OtherRun& other, const ClusterIdentity& cluster);
QJsonObject stepLine(const run::RunView& view, TimePoint now); ///< one line of `upgrade --json`

} // namespace quorate::ctl
