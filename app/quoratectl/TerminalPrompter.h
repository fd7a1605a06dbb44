// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Prompt.h"

namespace quorate::ctl {

class Session;

/// Answers the questions of SSH and sudo: passwords from --password-stdin if that is given, and
/// everything else on the terminal. Polling goes on while the operator types. A signal
/// declines the open question and all later ones.
[[nodiscard]] Prompter terminalPrompter(Session& session);

} // namespace quorate::ctl
