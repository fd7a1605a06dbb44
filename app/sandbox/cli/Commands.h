// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/sandbox/Settings.h"
#include "app/sandbox/cli/Options.h"

#include <functional>

namespace quorate::sandbox {

/// The whole program without main(). Exit code: 0 done, 1 refused or failed, 2 wrong usage.
int run(const QStringList& arguments);

using Handler = std::function<Result<int>(const Options&)>; ///< returns the exit code
[[nodiscard]] Handler exitingZero(Result<void> (*carryOut)(const Options&));

struct Command {
    const char* name = "";
    const char* help = ""; ///< its lines in --help; empty: for the program's own use
    std::vector<std::string> withValue{};
    std::vector<std::string> flags{};
    int words = 0; ///< how many positional arguments it takes
    Handler run{};
};
using Commands = std::vector<Command>;

[[nodiscard]] Commands upCommands();
[[nodiscard]] Commands controlCommands();
[[nodiscard]] Commands activationCommands();

/// Puts the package of the next minor version into the folder, where Quorate looks for it.
[[nodiscard]] Result<void> offerNextVersion(const Settings& settings);
/// Starts the supervisor of one node.
[[nodiscard]] Result<void> startNode(const Settings& settings, const QString& node, bool fast);
/// Waits until all `nodes` respond and report a leader. The error says which do not.
[[nodiscard]] Result<void> waitForNodes(const Settings& settings, const QStringList& nodes);

} // namespace quorate::sandbox
