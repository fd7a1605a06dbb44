// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/Usage.h"

#include <algorithm>

// A silence is a period inside a file on which it says nothing. For tables, see Strays.h.

namespace quorate::metering {

/// Adds one wherever more than kQuietMs lie between two of the moments that the file reports on.
inline void addSilences(Reading& reading, std::vector<qint64> moments)
{
    std::ranges::sort(moments);
    for (std::size_t at = 1; at < moments.size(); ++at) {
        if (moments[at] - moments[at - 1] > kQuietMs) {
            reading.caveats.push_back(
                {.kind = Caveat::Kind::Silence, .from = moments[at - 1], .until = moments[at]});
        }
    }
}

/// The parts of `whole` outside the reading's silences, in order.
[[nodiscard]] inline std::vector<Span> withoutSilences(Span whole, const Reading& reading)
{
    std::vector<Span> parts{whole};
    for (const Caveat& caveat : reading.caveats) {
        if (caveat.kind == Caveat::Kind::Silence && caveat.from >= parts.back().from
            && caveat.until <= whole.until) {
            parts.back().until = caveat.from;
            parts.push_back({caveat.until, whole.until});
        }
    }
    return parts;
}

} // namespace quorate::metering
