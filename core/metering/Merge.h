// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/Sessions.h"

#include <map>
#include <vector>

namespace quorate::metering {

struct MergeCounts {
    qint64 added = 0;
    qint64 known = 0; ///< were there already, or stood twice in the file
    qint64 ended = 0; ///< were known and had not ended yet
    MergeCounts& operator+=(const MergeCounts& other);
    bool operator==(const MergeCounts&) const = default;
};

/// Sorted by start, names and end; how they are kept.
[[nodiscard]] Sessions sorted(const Sessions& sessions);

/// Those that ended later than `time`, or have not ended.
[[nodiscard]] Sessions endingAfter(const Sessions& sessions, qint64 time);

/// Adds what came to what is there, both of one day and with the same names; `stored` is sorted,
/// and so is the result. A session is the same when its start and all its names are. The same one
/// twice counts once; one that had not ended yet takes the end that came, and an older file, in
/// which it had not, takes nothing back.
[[nodiscard]] Sessions merged(const Sessions& stored, const Sessions& incoming,
                              MergeCounts& counts);

/// Gives sessions that have come again under another number of their pool that one: `pools` has
/// what the former numbers are now. Nothing when there are none.
[[nodiscard]] std::optional<Sessions> moved(const Sessions& stored, const Sessions& incoming,
                                            const std::map<quint32, quint32>& pools);

/// Each of `returns` ends the oldest open session of its user, machine and product, unless one has
/// ended at that moment already. `days` are by their number; returns those that have changed.
[[nodiscard]] std::map<qint64, Sessions> returned(const std::map<qint64, Sessions>& days,
                                                  const Sessions& returns, MergeCounts& counts);

/// All that was in use at a moment, of some products or pools.
struct UseList {
    qint64 seenAt = 0;
    int field = metering::field::Product;
    std::vector<bool> names{}; ///< of that field, by number: those that it is about
    /// Those of other hosts than these stay: another server has given them. Empty: of all.
    std::vector<quint32> hosts{};
};
/// Ends, at that moment, the sessions that are open in `stored` and not in `incoming`: the list
/// names them no more.
[[nodiscard]] Sessions closed(const Sessions& stored, const Sessions& incoming, const UseList& list,
                              MergeCounts& counts);

} // namespace quorate::metering
