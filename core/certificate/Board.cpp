// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/certificate/Board.h"

#include "core/certificate/BoardOrder.h"
#include "core/certificate/ChainVerdict.h"
#include "core/certificate/Revocation.h"
#include "core/certificate/RevocationList.h"

#include <QDateTime>
#include <QHash>
#include <QSet>

#include <algorithm>
#include <functional>

namespace quorate::certificate {
namespace {

using Days = std::chrono::days;

constexpr Days kFullLifetime{90}; ///< the first reminder is due with a third of it left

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
    const QString what =
        row.place.clusterId.isEmpty() ? row.place.endpoint : row.place.role.english();
    return row.place.clusterId + QLatin1Char(row.isSecond ? '\t' : '\n') + what;
}

Problem otherThan(const BoardRow& row, const BoardRow& usual, qsizetype others)
{
    const bool isChain =
        row.chain.front().sha256 == usual.chain.front().sha256 || !row.place.isShared;
    const Text text =
        others == 1 ? (isChain ? Text::tr("This endpoint serves a different chain than %1")
                               : Text::tr("This endpoint serves a different certificate than %1"))
                          .arg(placeText(usual))
        : isChain
            ? Text::tr("This endpoint serves a different chain than %n other endpoints",
                       "This endpoint serves a different chain than %n other endpoint", others)
            : Text::tr("This endpoint serves a different certificate than %n other endpoints",
                       "This endpoint serves a different certificate than %n other endpoint",
                       others);
    return {QStringLiteral("differs"), text,
            Text::tr("Install the same certificate and chain on all endpoints"), false};
}

/// Flags rows that differ from the most common chain in their group.
void compare(std::vector<BoardRow>& rows)
{
    QHash<QString, std::vector<BoardRow*>> groups;
    for (BoardRow& row : rows) {
        // What was read on a host has a label. Each host may have an issuer of its own.
        if (!row.chain.empty() && row.place.label.isEmpty()) {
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

/// Problems that matter even where trust is not checked.
bool concernsValidity(const Problem& problem)
{
    return problem.isGap || problem.code == kNotServed
           || problem.code.startsWith(QLatin1String("revo"))
           || problem.code == QLatin1String("not-yet-valid")
           || problem.code == QLatin1String("unused-certificate");
}

void setExpiry(BoardRow& row, TimePoint now)
{
    const Certificate* first = std::ranges::min(pathOf(row), {}, &Certificate::notAfter);
    row.endsAt = first->notAfter;
    row.endsFirst = first == &row.chain.front() ? QString() : first->name;
    row.urgency = urgencyOf(row, now);
}

/// Clients take a renewed certificate of a CA in place of the former one.
bool isRenewedBeside(const Certificate& own, const ServiceFiles& service, TimePoint now)
{
    return own.isAuthority && std::ranges::any_of(service.beside, [&](const Certificate& other) {
               return other.subject == own.subject && other.publicPart == own.publicPart
                      && other.notBefore <= now && other.notAfter > std::max(now, own.notAfter);
           });
}

Problem unknownTrust(const BoardRow& row)
{
    return {kTrustUnknown,
            Text::tr("Whether clients trust %1 cannot be judged from here")
                .arg(row.root ? row.root->name : row.chain.back().issuerName),
            Text::tr("If that is an intermediate CA, the server must also send its certificate. If "
                     "clients trust the root, add it as a trusted CA")};
}

/// Fills in the row of a certificate.
void judgeCertificate(const Sighting& sighting, const std::vector<Certificate>& authorities,
                      TimePoint now, BoardRow& row)
{
    const Bundle& shown = sighting.shown;
    const bool isPublic = row.place.isPublic;
    const bool isOfService = !isPublic && sighting.service && row.place.isServer;
    const ServiceFiles service = sighting.service.value_or(ServiceFiles());
    // By which names the clients of a service know it cannot be seen from here.
    auto [verdict, isCertain, isIncomplete] =
        judgeChain({.certificates = shown.certificates,
                    .problems = shown.problems,
                    .isServed = true,
                    .revocations = shown.revocations},
                   {now, isPublic ? row.place.host : QString(), authorities, false, true}, service);
    row.isTrusted = (isPublic || isOfService) && verdict.isTrusted;
    row.isBroken = isPublic ? isIncomplete : isOfService && isCertain && !verdict.isTrusted;
    row.problems = std::move(verdict.problems);
    row.chain = std::move(verdict.chain);
    row.root = std::move(verdict.root);
    if (!isPublic) {
        std::erase_if(row.problems, [&](const Problem& problem) {
            const bool hasOwnRow =
                !service.revocations.isEmpty() && problem.code == u"revocation-outdated";
            return hasOwnRow
                   || !(concernsValidity(problem) || (isOfService && isCertain && problem.isError));
        });
    }
    if (isOfService && !isCertain) {
        row.problems.push_back(unknownTrust(row));
    }
    std::ranges::copy_if(shown.certificates, std::back_inserter(row.unused),
                         [&row](const Certificate& one) {
                             return one != row.root && std::ranges::count(row.chain, one) == 0;
                         });
    setExpiry(row, now);
    if (!row.place.isServer && isRenewedBeside(row.chain.front(), service, now)) {
        row.endsAt = kNoEnd;
        row.problems.push_back({QStringLiteral("unused-certificate"),
                                Text::tr("The file also has a renewed certificate of this CA"),
                                {}});
    }
}

/// The row of a further certificate that is sent with that of `server`.
BoardRow issuerRow(const BoardRow& server, const Certificate& issuer, bool isNeeded, TimePoint now)
{
    BoardRow row{.place = server.place, .chain = {issuer}};
    row.place.label = Text::tr("%1 (CA %2)").arg(server.place.label, issuer.name);
    // A cross-signed CA has two certificates of one name, and a row is known by its endpoint.
    row.place.endpoint = Text::tr("%1 (CA %2, serial %3)")
                             .arg(server.place.endpoint, issuer.name, issuer.serial)
                             .english();
    row.place.isServer = false;
    row.id = server.id + u'\n' + fingerprintOf(issuer.sha256);
    row.endsAt = isNeeded ? issuer.notAfter : kNoEnd;
    row.urgency = urgencyOf(row, now);
    if (!isNeeded) {
        row.problems.push_back({QStringLiteral("unused-certificate"),
                                Text::tr("The chain does not need this certificate"),
                                {}});
    }
    return row;
}

/// Sort key: expired, expiring and rejected first, then unknown, then the rest.
} // namespace

int daysUntil(TimePoint end, TimePoint now)
{
    return int(std::chrono::floor<Days>(end - now).count());
}

int spokenDaysUntil(TimePoint end, TimePoint now)
{
    const auto dateOf = [](TimePoint time) {
        return QDateTime::fromMSecsSinceEpoch(time.time_since_epoch().count()).date();
    };
    const int midnights = int(dateOf(now).daysTo(dateOf(end)));
    return midnights <= 2 ? midnights : std::max(2, daysUntil(end, now));
}

Millis reminderLead(int days, Millis lifetime)
{
    // Rounded up to hours, since many 90-day certificates are a second short.
    const auto life = std::chrono::ceil<std::chrono::hours>(
        std::clamp<Millis>(lifetime, Millis(0), kFullLifetime));
    return Millis(life) * days / kFullLifetime.count();
}

std::optional<int> reminderOf(TimePoint end, TimePoint now, Millis lifetime)
{
    if (end <= now) {
        return 0;
    }
    std::optional<int> reached;
    for (const int days : kReminderDays) {
        if (end - now <= reminderLead(days, lifetime)) {
            reached = days;
        }
    }
    return reached;
}

std::optional<int> reminderOf(const BoardRow& row, TimePoint now)
{
    std::optional<int> reached;
    if (row.endsAt == kNoEnd) {
        return reached;
    }
    for (const Certificate* one : pathOf(row)) {
        const bool isDated = one->notAfter > one->notBefore;
        const TimePoint end = one->isList ? row.endsAt : one->notAfter;
        const auto own = isDated ? reminderOf(end, now, one->notAfter - one->notBefore)
                                 : reminderOf(row.endsAt, now);
        if (own && (!reached || *own < *reached)) {
            reached = own;
        }
    }
    return reached;
}

Urgency urgencyOf(const BoardRow& row, TimePoint now)
{
    if (row.chain.empty()) {
        return Urgency::Unknown;
    }
    const auto reminder = reminderOf(row, now);
    if (reminder == 0) {
        return Urgency::Ended;
    }
    // Many lists are reissued daily, and never have that much time left.
    const bool isClose = !row.chain.front().isList && row.endsAt - now < kAlwaysExpiring;
    return reminder || isClose ? Urgency::Soon : Urgency::Fine;
}

TimePoint shownEnd(const BoardRow& row)
{
    return row.endsAt == kNoEnd && !row.chain.empty() ? row.chain.front().notAfter : row.endsAt;
}

std::vector<const Certificate*> pathOf(const BoardRow& row)
{
    std::vector<const Certificate*> path;
    path.reserve(row.chain.size() + 1);
    for (const Certificate& certificate : row.chain) {
        path.push_back(&certificate);
    }
    if (row.root) {
        path.push_back(&*row.root);
    }
    return path;
}

Place labelledPlace(const Text& what, const Text& unlisted)
{
    return {.endpoint = what.english(), .unlisted = unlisted, .label = what};
}

Text placeText(const BoardRow& row)
{
    if (!row.place.label.isEmpty()) {
        return row.place.label;
    }
    QStringList details{row.address};
    if (row.isSecond && !row.chain.empty()) {
        details.append(row.chain.front().key);
    }
    details.removeAll(QString());
    return details.isEmpty() ? row.place.endpoint
                             : QStringLiteral("%1 (%2)").arg(row.place.endpoint,
                                                             details.join(QStringLiteral(", ")));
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
    row.id =
        QStringList{row.place.clusterId, row.place.role.english(), row.place.endpoint, row.address}
            .join(QLatin1Char('\n'));
    row.protocol = sighting.protocol;
    row.asksForCertificate = sighting.asksForCertificate;
    row.error = sighting.error;
    row.isSecond = sighting.isSecond;
    if (row.isSecond) {
        row.id += QLatin1String("\nsecond");
    }
    const Bundle& shown = sighting.shown;
    if (shown.certificates.empty()) {
        if (!row.error) {
            row.error = makeError(ErrorKind::Protocol, QStringLiteral("not-checked"),
                                  Text::tr("The certificate cannot be read"));
        }
        return row;
    }
    if (shown.certificates.front().isList) {
        row.problems = shown.problems;
        judgeList(shown.certificates.front(), sighting.service.value_or(ServiceFiles()), now, row);
    } else {
        judgeCertificate(sighting, authorities, now, row);
    }
    row.urgency = urgencyOf(row, now);
    return row;
}

BoardRow uncheckedRow(Place place, const Text& why, const Text& cure)
{
    return boardRow(
        {.place = std::move(place),
         .error = makeError(ErrorKind::Precondition, QStringLiteral("not-checked"), why, cure)},
        {}, {});
}

std::vector<BoardRow> rowsOf(const Bundle& bundle, TimePoint now)
{
    const detail::Revocations revocations(bundle.revocations);
    std::vector<BoardRow> rows;
    for (const Certificate& certificate : bundle.certificates) {
        BoardRow& row = rows.emplace_back();
        row.place = {.endpoint = certificate.name, .isPublic = false};
        row.chain = {certificate};
        row.problems = revocations.check(certificate, bundle.certificates, now);
        setExpiry(row, now);
    }
    const ServiceFiles together{.authorities = bundle.certificates,
                                .beside = listsIn(bundle.revocations)};
    for (const Certificate& list : together.beside) {
        rows.push_back(boardRow({.place = {.endpoint = titleOf(list).english(), .isPublic = false},
                                 .shown = {.certificates = {list}},
                                 .service = together},
                                {}, now));
    }
    for (const Problem& problem : bundle.problems) {
        if (problem.isGap) {
            rows.push_back(uncheckedRow(labelledPlace(problem.text), problem.text, problem.cure));
        }
    }
    return rows;
}

std::vector<BoardRow> withIssuers(std::vector<BoardRow> rows, TimePoint now)
{
    QSet<QString> listed;
    const auto idOf = [](const BoardRow& row, const Certificate& one) {
        return QStringList{row.place.clusterId, row.place.node, fingerprintOf(one.sha256)}.join(
            u'\n');
    };
    for (const BoardRow& row : rows) {
        if (!row.chain.empty()) {
            listed.insert(idOf(row, row.chain.front()));
        }
    }
    std::vector<BoardRow> issuers;
    const auto add = [&](const BoardRow& row, const Certificate& one, bool isNeeded) {
        if (!row.place.node.isEmpty() && !listed.contains(idOf(row, one))) {
            listed.insert(idOf(row, one));
            issuers.push_back(issuerRow(row, one, isNeeded, now));
        }
    };
    for (const BoardRow& row : rows) {
        for (const Certificate* one : pathOf(row)) {
            add(row, *one, true);
        }
    }
    for (const BoardRow& row : rows) {
        for (const Certificate& one : row.unused) {
            add(row, one, false);
        }
    }
    std::ranges::move(issuers, std::back_inserter(rows));
    return rows;
}

std::vector<BoardRow> arranged(std::vector<BoardRow> rows)
{
    compare(rows);
    sortRows(rows);
    return rows;
}

} // namespace quorate::certificate
