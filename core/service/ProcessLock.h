// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QLockFile>

#include <memory>

namespace quorate::service {

/// A lock, not yet taken, that lasts as long as its process. A lock file from another machine came
/// with a copy of the folder and would never go stale, so it is removed.
[[nodiscard]] std::unique_ptr<QLockFile> processLock(const QString& path);

} // namespace quorate::service
