// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace quorate::systems::check {

/// Two copies of a script, with spaces in place of the parts that do not matter.
struct ShellText {
    QString expanded{}; ///< where `$name` is a variable
    QString commands{}; ///< also without the text in double quotes and here-documents
};

[[nodiscard]] ShellText scanShell(const QString& script);

} // namespace quorate::systems::check
