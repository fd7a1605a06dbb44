// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/certificate/LastKnown.h"

#include "core/base/Time.h"

#include <QDateTime>

#include <algorithm>
#include <iterator>

namespace quorate::certificate {
namespace {

constexpr QLatin1String kLastKnownCode("last-known");

/// Roles are not compared, because a cluster that does not respond cannot name them.
bool isSameEndpoint(const BoardRow& one, const BoardRow& other)
{
    return one.place.clusterId == other.place.clusterId
           && one.place.endpoint == other.place.endpoint;
}

bool isFailedCheckOf(const BoardRow& fresh, const BoardRow& old)
{
    return fresh.chain.empty() && isSameEndpoint(fresh, old) && (old.isSecond || !fresh.isSecond)
           && (fresh.address.isEmpty() || fresh.address == old.address);
}

/// The row that explains why `old` was not seen again; null if its endpoint is gone or pending.
const BoardRow* failureOf(const BoardRow& old, const std::vector<BoardRow>& rows,
                          const std::vector<BoardRow>& earlier)
{
    auto found = std::ranges::find_if(
        rows, [&old](const BoardRow& row) { return isFailedCheckOf(row, old); });
    if (found == rows.end()) {
        // A gap that was already there when the endpoint was listed does not hide it.
        found = std::ranges::find_if(rows, [&](const BoardRow& row) {
            return !row.place.unlisted.isEmpty() && row.place.clusterId == old.place.clusterId
                   && (lastKnownOf(old) != nullptr
                       || std::ranges::count(earlier, row.id, &BoardRow::id) == 0);
        });
    }
    return found == rows.end() ? nullptr : &*found;
}

} // namespace

const Problem* lastKnownOf(const BoardRow& row)
{
    const auto found = std::ranges::find(row.problems, kLastKnownCode, &Problem::code);
    return found == row.problems.end() ? nullptr : &*found;
}

std::vector<BoardRow> withLastKnown(std::vector<BoardRow> rows, bool isPartial,
                                    const std::vector<BoardRow>& earlier, TimePoint earlierAt)
{
    const QString seenAt =
        QDateTime::fromMSecsSinceEpoch(earlierAt.time_since_epoch().count(), kUtc)
            .toString(QStringLiteral("yyyy-MM-dd HH:mm 'UTC'"));
    std::vector<BoardRow> kept;
    for (const BoardRow& old : earlier) {
        const auto isSeenAgain = [&old](const BoardRow& row) {
            return !row.chain.empty() && isSameEndpoint(row, old) && row.address == old.address
                   && row.isSecond == old.isSecond;
        };
        if (old.chain.empty() || std::ranges::any_of(rows, isSeenAgain)) {
            continue;
        }
        const BoardRow* failure = failureOf(old, rows, earlier);
        const bool needsAttention = old.urgency != Urgency::Fine || refusalOf(old) != nullptr;
        if (failure == nullptr && !(isPartial && needsAttention)) {
            continue;
        }
        BoardRow& row = kept.emplace_back(old);
        if (lastKnownOf(row) == nullptr) {
            row.problems.push_back({.code = kLastKnownCode,
                                    .text = Text::tr("Last seen at %1").arg(seenAt),
                                    .cure = {},
                                    .isGap = true});
        }
        row.problems.back().cure =
            failure != nullptr && failure->error ? failure->error->message : Text();
    }
    std::erase_if(rows, [&kept](const BoardRow& row) {
        return std::ranges::any_of(
            kept, [&row](const BoardRow& old) { return isFailedCheckOf(row, old); });
    });
    std::ranges::move(kept, std::back_inserter(rows));
    return rows;
}

} // namespace quorate::certificate
