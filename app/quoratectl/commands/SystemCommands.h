// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Session.h"

namespace quorate::ctl {

void listSystems(Session& session);
void newSystem(Session& session);
void checkSystem(Session& session);
void trySystem(Session& session);

/// Whether the arguments of `connect` are meant as hosts over SSH.
[[nodiscard]] bool namesHosts(const Arguments& arguments);
[[nodiscard]] Result<ClusterFile> clusterOfArguments(Session& session);

/// Prints the commands of a definition that is not accepted yet. With --accept-system it is then
/// accepted; otherwise this fails.
[[nodiscard]] Result<void> acceptSystem(Session& session, const QString& id);
/// The same for the known cluster that the command is about, if it needs that definition.
[[nodiscard]] Result<void> acceptKnownSystem(Session& session);

} // namespace quorate::ctl
