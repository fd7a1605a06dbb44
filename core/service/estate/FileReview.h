// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterFile.h"
#include "core/system/Definition.h"

/// A cluster file may come from anyone, and some settings are commands that run as root.
namespace quorate::service {

inline constexpr QLatin1String kSettingsNotAccepted("settings-not-accepted");

/// "ID = VALUE" for each setting of `file` that needs the operator's consent on a host where
/// `known`, the cluster as it is connected, does not have it yet.
[[nodiscard]] QStringList settingsToReview(const systems::Definition& definition,
                                           const ClusterFile& file, const ClusterFile& known);
/// The same, and every other setting that `file` changes or removes on a host of `known`. Any of
/// them may weaken a check, or name the server that gets a saved secret.
[[nodiscard]] QStringList changesToReview(const systems::Definition& definition,
                                          const ClusterFile& file, const ClusterFile& known);
[[nodiscard]] Error settingsNotAccepted();

/// Fills in the values that an export has withheld. Precondition "setting-withheld" if `known`
/// lacks one.
[[nodiscard]] Result<ClusterFile> withWithheldValues(ClusterFile file, const ClusterFile& known);

} // namespace quorate::service
