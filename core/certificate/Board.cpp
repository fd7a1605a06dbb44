// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/certificate/Board.h"

#include <QHash>

#include <algorithm>
#include <functional>

namespace quorate::certificate {
namespace {

using Days = std::chrono::days;

/// What the places of one cluster and role should have in common.
QByteArray commonPart(const BoardRow& row)
{
    if (row.place.isShared) {
        return row.chain.front().sha256;
    }
    QByteArray issuers; // the leaves may differ, but the path to the root must match
    for (std::size_t at = 1; at < row.chain.size(); ++at) {
        issuers += row.chain[at].sha256;
    }
    return issuers + row.chain.front().issuer.toUtf8();
}

QString groupOf(const BoardRow& row)
{
    // For a manually entered endpoint, all addresses of its name form one group.
    const QString what = row.place.clusterId.isEmpty() ? row.place.endpoint : row.place.role;
    return row.place.clusterId + QLatin1Char('\n') + what;
}

Problem otherThan(const BoardRow& row, const BoardRow& usual, qsizetype others)
{
    const QString where = others == 1 ? usual.place.endpoint + QLatin1Char(' ') + usual.address
                                      : QStringLiteral("%1 others").arg(others);
    const bool sameLeaf = row.chain.front().sha256 == usual.chain.front().sha256;
    return {
        QStringLiteral("differs"),
        sameLeaf || !row.place.isShared
            ? QStringLiteral("The chain served here differs from %1").arg(where.trimmed())
            : QStringLiteral("The certificate served here differs from %1").arg(where.trimmed()),
        QStringLiteral("Install the same on all of them"), false};
}

/// Flags rows that differ from the most common chain in their group.
void compare(std::vector<BoardRow>& rows)
{
    QHash<QString, std::vector<BoardRow*>> groups;
    for (BoardRow& row : rows) {
        if (!row.chain.empty()) {
            groups[groupOf(row)].push_back(&row);
        }
    }
    for (const std::vector<BoardRow*>& group : groups) {
        QHash<QByteArray, qsizetype> counts;
        for (const BoardRow* row : group) {
            ++counts[commonPart(*row)];
        }
        if (counts.size() < 2) {
            continue;
        }
        // On a tie, assume that the chain that expires last (the newest) is the right one.
        const BoardRow* usual = *std::ranges::max_element(group, std::less{}, [&](const auto* row) {
            return std::pair(counts[commonPart(*row)], row->endsAt);
        });
        for (BoardRow* row : group) {
            if (commonPart(*row) != commonPart(*usual)) {
                row->problems.push_back(otherThan(*row, *usual, counts[commonPart(*usual)]));
            }
        }
    }
}

Urgency urgencyOf(TimePoint end, TimePoint now)
{
    const auto reminder = reminderOf(end, now);
    return !reminder ? Urgency::Fine : *reminder == 0 ? Urgency::Ended : Urgency::Soon;
}

/// For non-server certificates, where only expiry is checked.
std::vector<Certificate> withoutRoot(const Bundle& bundle)
{
    std::vector<Certificate> chain = bundle.certificates;
    while (chain.size() > 1 && chain.back().isSelfIssued) {
        chain.pop_back();
    }
    return chain;
}

/// Sort key: expired, expiring and rejected first, then unknown, then the rest.
auto orderOf(const BoardRow& row)
{
    const bool isUrgent =
        row.urgency == Urgency::Ended || row.urgency == Urgency::Soon || refusalOf(row) != nullptr;
    const int rank = isUrgent ? 0 : row.urgency == Urgency::Unknown ? 1 : 2;
    return std::tuple(rank, row.endsAt, row.place.cluster, row.place.endpoint, row.address);
}

} // namespace

int daysUntil(TimePoint end, TimePoint now)
{
    return int(std::chrono::floor<Days>(end - now).count());
}

std::optional<int> reminderOf(TimePoint end, TimePoint now)
{
    if (end <= now) {
        return 0;
    }
    std::optional<int> reached;
    for (const int days : kReminderDays) {
        if (end - now <= Days(days)) {
            reached = days;
        }
    }
    return reached;
}

const Problem* refusalOf(const BoardRow& row)
{
    const auto found = std::ranges::find(row.problems, true, &Problem::isError);
    return row.chain.empty() || row.urgency == Urgency::Ended || found == row.problems.end()
               ? nullptr
               : &*found;
}

BoardRow boardRow(const Sighting& sighting, const std::vector<Certificate>& authorities,
                  TimePoint now)
{
    BoardRow row{.place = sighting.place, .address = sighting.address};
    row.id = QStringList{row.place.clusterId, row.place.role, row.place.endpoint, row.address}.join(
        QLatin1Char('\n'));
    row.protocol = sighting.protocol;
    row.asksForCertificate = sighting.asksForCertificate;
    row.error = sighting.error;
    if (sighting.shown.certificates.empty()) {
        return row;
    }
    if (row.place.isPublic) {
        Verdict verdict = judge(sighting.shown, {now, row.place.host, authorities});
        row.isTrusted = verdict.isTrusted;
        row.problems = std::move(verdict.problems);
        row.chain = std::move(verdict.chain);
    } else {
        row.chain = withoutRoot(sighting.shown);
    }
    const auto first = std::ranges::min_element(row.chain, std::less{}, &Certificate::notAfter);
    row.endsAt = first->notAfter;
    row.endsFirst = first == row.chain.begin() ? QString() : first->name;
    row.urgency = urgencyOf(row.endsAt, now);
    return row;
}

std::vector<BoardRow> arranged(std::vector<BoardRow> rows)
{
    compare(rows);
    std::ranges::stable_sort(rows, std::less{}, orderOf);
    return rows;
}

} // namespace quorate::certificate
