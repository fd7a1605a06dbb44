// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/certificate/Board.h"

/// What an endpoint served before it stopped responding. Pure.
namespace quorate::certificate {

/// The gap that marks a row as left over from an earlier scan: its text says when it was seen, and
/// its cure why it was not seen again. Null for a current row.
[[nodiscard]] const Problem* lastKnownOf(const BoardRow& row);

/// `rows`, followed by the rows of `earlier` that could not be checked again. These are marked, and
/// replace the rows of the failed checks. While the scan `isPartial`, pending rows that need
/// attention stay too.
[[nodiscard]] std::vector<BoardRow> withLastKnown(std::vector<BoardRow> rows, bool isPartial,
                                                  const std::vector<BoardRow>& earlier,
                                                  TimePoint earlierAt);

} // namespace quorate::certificate
