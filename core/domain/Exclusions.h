// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"

#include <QStringList>

namespace quorate {

/// The patterns, sorted and each once. An item may hold several, with spaces or commas between
/// them. Validation error "bad-pattern" for one that no package's name could match.
[[nodiscard]] Result<QStringList> checkedExclusions(const QStringList& typed);

/// "libc6" for "libc6:i386". An exclusion holds for all architectures.
[[nodiscard]] QString withoutArchitecture(const QString& package);

/// Whether one of the shell patterns matches, as `lines_matching` decides it on a host.
[[nodiscard]] bool isExcluded(const QString& package, const QStringList& patterns);

} // namespace quorate
