// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/system/check/Recording.h"

namespace quorate::systems::check {

/// Removes the secrets whose values are known.
using HideSecrets = std::function<QString(const QString&)>;

/// Turns a recording whose answers are as jq received them into one that can be saved.
[[nodiscard]] Recording redacted(Recording recording, const HideSecrets& hide);

} // namespace quorate::systems::check
