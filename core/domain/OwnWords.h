// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Components.h"

namespace quorate {

// A poll's `words` change only what is shown. They are kept among a node's facts.
inline constexpr QLatin1String kWordPrefix("word:");
inline constexpr QLatin1String kServingWords("word:serving"); ///< "Accepting writes on {nodes}"
inline constexpr QLatin1String kOwnName("word:name");         ///< of the cluster

} // namespace quorate
