// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Clock.h"
#include "core/base/Result.h"

#include <QStringList>

namespace quorate::service {

/// "quorate-support-20260314-093000.zip", in UTC.
[[nodiscard]] QString supportBundleName(TimePoint now);

/// Writes the logs, versions and redacted settings of `home` to a ZIP file at `path`, and returns
/// the names of the files in it. It needs no Services and works even if the store cannot be opened.
/// It blocks for up to a few seconds, and may be called on any thread.
[[nodiscard]] Result<QStringList> writeSupportBundle(const QString& home, const QString& path,
                                                     const Clock& clock);

} // namespace quorate::service
