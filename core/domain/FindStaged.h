// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Package.h"

namespace quorate {

/// The package with this id, or null. A node can hold several builds of one version; then the one
/// with this SHA-256 is returned.
[[nodiscard]] inline const StagedPackage* findStaged(const std::vector<StagedPackage>& staged,
                                                     const PackageId& id, const QByteArray& sha256)
{
    const StagedPackage* found = nullptr;
    for (const StagedPackage& each : staged) {
        if (each.id == id && (found == nullptr || each.sha256 == sha256)) {
            found = &each;
        }
    }
    return found;
}

} // namespace quorate
