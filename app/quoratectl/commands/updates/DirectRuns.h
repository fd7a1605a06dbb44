// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Session.h"

namespace quorate::ctl {

// The commands that plan, confirm and run in one go.
void upgradeDirectly(Session& session); ///< with --to or --package
void patchHosts(Session& session);

void endWithNothingToDo(Session& session, const Text& why);

} // namespace quorate::ctl
