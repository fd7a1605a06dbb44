// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Arguments.h"
#include "core/base/Prompt.h"

class QObject;

namespace quorate::ctl {

/// Answers the questions of SSH and sudo: passwords from --password-stdin if that is given, and
/// everything else on the terminal. Polling goes on while the operator types.
[[nodiscard]] Prompter terminalPrompter(const Arguments& arguments, QObject* owner);

} // namespace quorate::ctl
