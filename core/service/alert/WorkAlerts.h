// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Updates.h"
#include "core/run/RunView.h"
#include "core/service/alert/Attention.h"

/// The alert that unattended work was left undone, and what resolves it.
namespace quorate::service {

class Alerts;

/// `status` is null if the cluster is not known.
[[nodiscard]] Need undoneWorkNeed(const procedure::Work& work, const Text& why,
                                  const ClusterStatus* status);
/// The IDs of those needs that this work ends once it is done. With an empty `cluster`,
/// that of a command which failed before it knew its cluster.
[[nodiscard]] QStringList needsEndedBy(const ClusterId& cluster, const procedure::Work& work);

/// What a run has done; nullopt unless it has succeeded in full. `updates` are those before it.
[[nodiscard]] std::optional<procedure::Work>
workDoneBy(const run::RunView& run, const ClusterStatus& status, const UpdateSurvey& updates);

/// As a WorkReport: raises or resolves the alert. A mistake in the request does neither.
void reportWork(Alerts& alerts, const ClusterStatus* status, const procedure::Work& work,
                const std::optional<Error>& whyUndone);
[[nodiscard]] bool isMistakeInRequest(const Error& error);

} // namespace quorate::service
