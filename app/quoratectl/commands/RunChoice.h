// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Session.h"

namespace quorate::ctl {

/// The run that the arguments name, or else the latest one. Null if there is no readable run.
[[nodiscard]] Result<service::RunViewPtr> chosenRun(Session& session);
/// Like chosenRun(), but on failure ends the session with the reason and returns null.
[[nodiscard]] service::RunViewPtr chosenRunOrEnd(Session& session);

} // namespace quorate::ctl
