// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Session.h"
#include "core/service/alert/Attention.h"

/// The alert of an unattended command that did not do its work.
namespace quorate::ctl {

/// Whether this is `patch`, `upgrade` or `cert renew`, with --yes and no dry run.
[[nodiscard]] bool isUnattendedWork(const Arguments& arguments);
/// Without an ID or a cluster. `error` is what the command ended with, if it has one.
[[nodiscard]] service::Need undoneWork(const Arguments& arguments,
                                       const std::optional<Error>& error);
/// The same with them, or nullopt if the cause is a mistake in the arguments.
[[nodiscard]] std::optional<service::Need> undoneWorkOf(Session& session,
                                                        const std::optional<Error>& error);
/// The blocked security fix of a run that `patch --yes` or a `run` command has finished.
[[nodiscard]] std::optional<service::Need> undoneByRun(const Arguments& arguments,
                                                       const run::RunView& run);
/// The IDs of the needs that a good run of the command ends.
[[nodiscard]] QStringList doneWorkOf(Session& session);

} // namespace quorate::ctl
