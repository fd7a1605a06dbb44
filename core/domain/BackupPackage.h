// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace quorate {

/// A backup reaches the nodes as a package, whose name is the system's ID with this ending. No ID
/// contains a full stop.
inline constexpr QLatin1String kBackupPackageSuffix(".backup");

/// The action that starts such a backup apart from the cluster.
inline constexpr QLatin1String kTestRestore("test-restore");

[[nodiscard]] inline bool isBackupPackage(const QString& name)
{
    return name.endsWith(kBackupPackageSuffix);
}

} // namespace quorate
