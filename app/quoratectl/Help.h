// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Arguments.h"

namespace quorate::ctl {

/// "node drain NODE"
[[nodiscard]] QString synopsis(const CommandSpec& command);
/// Complete command lines. Only the everyday commands have any.
[[nodiscard]] QStringList examplesOf(const CommandSpec& command);
/// Whether it is "all" or a group of commands.
[[nodiscard]] bool isHelpTopic(const QString& word);

/// The help for the command or topic that was named, or else for the everyday commands. It uses
/// the terminal's language; command and option names are not translated.
[[nodiscard]] QString helpText(const Arguments& arguments);

} // namespace quorate::ctl
