// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Command.h"

#include <optional>

namespace quorate::systems {

/// An answer with `from` runs nothing. Its script is this comment and a name, which is also what
/// the reviewer of a definition sees.
inline constexpr QLatin1String kPrintedBy("#printed-by-answer: ");

/// The name of the answer whose script prints this one.
[[nodiscard]] inline std::optional<QString> sourceOf(const Instruction& answer)
{
    return answer.text.startsWith(kPrintedBy) ? std::optional(answer.text.mid(kPrintedBy.size()))
                                              : std::nullopt;
}

} // namespace quorate::systems
