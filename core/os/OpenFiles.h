// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace quorate::os {

/// Raises the soft limit on open files. Each held SSH connection takes several, and a login starts
/// with 1,024 on Linux and 256 on macOS. Not on Windows, which has no such limit.
void allowManyOpenFiles();

/// Whether about this many more files fit below that limit.
[[nodiscard]] bool canOpenFiles(int count);

} // namespace quorate::os
