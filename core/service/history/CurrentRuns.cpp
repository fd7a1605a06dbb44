// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/history/CurrentRuns.h"

#include "core/service/run/RunService.h"

#include <algorithm>
#include <ranges>

namespace quorate::service {

std::set<RunId> currentRuns(const std::vector<RunSummaryPtr>& newestFirst)
{
    std::set<RunId> kept;
    if (!newestFirst.empty()) {
        kept.insert(newestFirst.front()->id);
    }
    // It may have left its lease.
    if (const auto begun = std::ranges::find_if(
            newestFirst, [](const RunSummaryPtr& each) { return each->stepNumber > 0; });
        begun != newestFirst.end()) {
        kept.insert((*begun)->id);
    }
    // The oldest first, because a run that is kept can only need newer ones.
    for (auto each = newestFirst.rbegin(); each != newestFirst.rend(); ++each) {
        const run::RunSummary& earlier = **each;
        const std::ranges::subrange newer(std::next(each), newestFirst.rend());
        std::vector<RunId> settlers;
        bool isNeeded = kept.contains(earlier.id) || kept.contains(earlier.rollsBack);
        const auto lookFor = [&](const auto& settlesIt) {
            const auto found = std::ranges::find_if(newer, settlesIt);
            if (found == newer.end()) {
                isNeeded = true;
            } else {
                settlers.push_back((*found)->id);
            }
        };
        for (const run::ObligationView& task : earlier.obligations) {
            if (task.isOpen()) {
                lookFor([&](const RunSummaryPtr& later) { return settles(*later, earlier, task); });
            }
        }
        if (earlier.nodeOut) {
            lookFor([node = *earlier.nodeOut](const RunSummaryPtr& later) {
                return std::ranges::contains(later->order, node);
            });
        }
        if (isNeeded) {
            kept.insert(earlier.id);
            kept.insert(settlers.begin(), settlers.end());
        }
    }
    return kept;
}

} // namespace quorate::service
