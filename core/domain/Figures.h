// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterSnapshot.h"

namespace quorate {

struct FigureLine {
    Text title{};
    Text values{}; ///< "20 kB of 2.1 GB on a, b · 25 kB of 2.1 GB on c"
};

/// One line for each title, from the nodes that responded to the last poll.
[[nodiscard]] std::vector<FigureLine> figureLines(const ClusterSnapshot& snapshot);

[[nodiscard]] Text figureText(const Figure& figure); ///< "20 kB of 2.1 GB"

/// "count", "bytes", "seconds"
[[nodiscard]] QString toString(Figure::Unit unit);

} // namespace quorate
