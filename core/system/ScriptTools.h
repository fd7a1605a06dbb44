// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Command.h"

namespace quorate::systems {

/// The programs that a script calls, directly or through its functions. Left out are those in a
/// branch, those that it looks for first, and those whose failure it tolerates.
struct ScriptTools {
    QStringList certain{};
    QStringList possible{};   ///< called unless the script ends early
    bool runsPackage = false; ///< it executes a staged file
};

[[nodiscard]] ScriptTools toolsOf(const QString& linkedScript, const Variables& variables);

} // namespace quorate::systems
