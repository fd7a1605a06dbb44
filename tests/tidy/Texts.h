// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/tidy/Tidy.h"

namespace quorate::tidy {

/// The literals of several words that lupdate does not extract, except those known to be for
/// programs or for documents that are always in English.
[[nodiscard]] QStringList untranslatedIn(const SourceText& source);

} // namespace quorate::tidy
