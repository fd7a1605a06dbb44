// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Session.h"
#include "app/quoratectl/commands/Follow.h"
#include "core/procedure/Plan.h"

namespace quorate::ctl {

inline const OptionSpec kTicketOption{"--ticket", "ID",
                                      Text::tr("the ticket of this change, for example CHG-7")};
inline const OptionSpec kStartOption{
    "--earliest-start", "TIME",
    Text::tr("when the run starts, within the plan's window; does not change the hash")};

/// Reads a plan that `quoratectl plan` or the wizard wrote, and applies the two options above.
[[nodiscard]] Result<procedure::Plan> readPlan(const QString& path, const Arguments& arguments);

/// The plan's check that the operator has taken snapshots; null if it has none.
[[nodiscard]] const procedure::CheckSpec* snapshotCheckOf(const procedure::Plan& plan);

void printPlanWarnings(const procedure::Plan& plan);

/// Summarises the plan, and asks unless --yes is given. Ends the session if it returns false.
[[nodiscard]] bool isPlanConfirmed(Session& session, const procedure::Plan& plan);
/// Starts and follows its run.
void startPlan(Session& session, const procedure::Plan& plan, const Sequel& sequel = {});
/// Both of these.
void confirmPlan(Session& session, const procedure::Plan& plan);

/// The values of --param.
[[nodiscard]] Result<std::map<QString, QString>> parametersOf(const Arguments& arguments);
/// With what the options confirm, accept and override.
[[nodiscard]] service::StartRequest startRequestOf(Session& session, const procedure::Plan& plan);

} // namespace quorate::ctl
