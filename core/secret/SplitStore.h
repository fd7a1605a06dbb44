// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/secret/SecretStore.h"

namespace quorate::secret {

/// An entry of the Windows credential store holds 2,560 bytes, including what QtKeychain's
/// encryption adds.
inline constexpr qsizetype kCredentialBytesMax = 2048;

/// Spreads a secret of more than `entryBytesMax` over several entries of `entries`. The entry that
/// names the parts is written last, so an interrupted write leaves the previous secret intact.
[[nodiscard]] std::unique_ptr<SecretStore> makeSplitStore(std::shared_ptr<SecretStore> entries,
                                                          qsizetype entryBytesMax);

} // namespace quorate::secret
