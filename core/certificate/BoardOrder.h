// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/certificate/Board.h"

#include <algorithm>

namespace quorate::certificate {

/// Most urgent first.
inline void sortRows(std::vector<BoardRow>& rows)
{
    std::ranges::stable_sort(rows, std::less{}, [](const BoardRow& row) {
        const bool isUrgent = row.urgency == Urgency::Ended || row.urgency == Urgency::Soon
                              || refusalOf(row) != nullptr;
        return std::tuple(!isUrgent, !isUrgent && row.urgency != Urgency::Unknown, row.endsAt,
                          row.place.cluster, row.place.endpoint, row.address);
    });
}

} // namespace quorate::certificate
