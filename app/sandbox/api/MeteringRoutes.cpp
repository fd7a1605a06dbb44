// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/api/Routes.h"

#include <algorithm>
#include <set>

// Simulated usage of a practice cluster. Sessions are derived from the time alone, so all nodes
// agree and nothing is stored.

namespace quorate::sandbox {
namespace {

constexpr int kUsers = 60;
constexpr int kLicences = 40;
constexpr int kBusiest = 3;
constexpr Millis kKept = std::chrono::hours(24);
constexpr Millis kSlot = std::chrono::minutes(5); ///< up to kBusiest sessions begin in each
constexpr Millis kBeat = std::chrono::minutes(10);
constexpr Millis kLongest = std::chrono::hours(3);

/// A deterministic pseudo-random value in [0, below).
int spread(qint64 number, int salt, int below)
{
    auto mixed = quint64(number) * 0x9e3779b97f4a7c15U + quint64(salt) * 0xbf58476d1ce4e5b9U;
    mixed ^= mixed >> 31;
    mixed *= 0x94d049bb133111ebU;
    return int((mixed >> 33) % quint64(below));
}

QJsonObject personOf(qint64 number)
{
    const int user = spread(number, 1, kUsers);
    return {{QStringLiteral("user"), QStringLiteral("user%1").arg(user + 1)},
            {QStringLiteral("machine"), QStringLiteral("WS-%1").arg(2000 + user * 3)},
            {QStringLiteral("address"), QStringLiteral("10.30.0.%1").arg(user + 10)},
            {QStringLiteral("host"), QStringLiteral("mainframe-%1").arg(1 + user % 2)},
            {QStringLiteral("product"), QStringLiteral("Terminal emulator")},
            {QStringLiteral("pool"), QStringLiteral("Terminal emulator, practice")}};
}

struct Change {
    TimePoint at{};
    QJsonObject item{};
};

struct LicenceRequest {
    qint64 number = 0;
    TimePoint start{};
    TimePoint end{};
    bool isDenied = false;
};

/// The office is in UTC. Only its mornings ask for more than there is.
int requestsIn(qint64 slot)
{
    const auto hour = slot * kSlot / std::chrono::hours(1) % 24;
    if (hour >= 9 && hour < 12) {
        return kBusiest;
    }
    return hour >= 7 && hour < 17 ? 2 : 1;
}

/// Begins at a midnight. Nobody is denied at night, so every beginning leads to the same result.
std::vector<LicenceRequest> licenceRequests(TimePoint now)
{
    const auto midnight = std::chrono::floor<std::chrono::days>(now - kKept - kLongest);
    std::vector<LicenceRequest> requests;
    for (qint64 slot = midnight.time_since_epoch() / kSlot; slot <= now.time_since_epoch() / kSlot;
         ++slot) {
        for (int each = 0; each < requestsIn(slot); ++each) {
            const qint64 number = slot * kBusiest + each;
            const TimePoint start = TimePoint(slot * kSlot) + Seconds(spread(number, 3, 300));
            requests.push_back({number, start, start + Seconds(600 + spread(number, 4, 9000))});
        }
    }
    std::ranges::stable_sort(requests, {}, &LicenceRequest::start);
    std::multiset<TimePoint> ends;
    for (LicenceRequest& request : requests) {
        ends.erase(ends.begin(), ends.upper_bound(request.start));
        request.isDenied = std::ssize(ends) >= kLicences;
        if (!request.isDenied) {
            ends.insert(request.end);
        }
    }
    return requests;
}

/// All session starts and ends within the retention period, in order.
std::vector<QJsonObject> sessionChanges(TimePoint now, bool openOnly)
{
    std::vector<Change> changes;
    const auto add = [&](TimePoint at, QJsonObject item, qint64 number, const char* what) {
        if (at > now - kKept && at <= now) {
            item.insert(QStringLiteral("id"), QStringLiteral("%1-%2-%3")
                                                  .arg(at.time_since_epoch().count())
                                                  .arg(number)
                                                  .arg(QLatin1String(what)));
            changes.push_back({at, std::move(item)});
        }
    };
    for (const auto& [number, start, end, isDenied] : licenceRequests(now)) {
        if (!isDenied) {
            QJsonObject item = personOf(number);
            item.insert(QStringLiteral("start"), toIso(start));
            item.insert(QStringLiteral("end"), QJsonValue::Null);
            const Millis sinceBeat = (now - start) % kBeat;
            item.insert(QStringLiteral("lastSeen"), toIso(end > now ? now - sinceBeat : end));
            if (!openOnly || (start <= now && end > now)) {
                add(start, item, number, "in");
            }
            item.insert(QStringLiteral("end"), toIso(end));
            if (!openOnly) {
                add(end, item, number, "out");
            }
        }
    }
    std::ranges::stable_sort(changes, {}, &Change::at);
    std::vector<QJsonObject> items;
    for (Change& change : changes) {
        items.push_back(std::move(change.item));
    }
    return items;
}

std::vector<QJsonObject> denials(TimePoint now)
{
    std::vector<QJsonObject> items;
    for (const auto& [number, start, end, isDenied] : licenceRequests(now)) {
        if (!isDenied || start <= now - kKept || start > now) {
            continue;
        }
        QJsonObject item = personOf(number);
        item.insert(QStringLiteral("id"), QString::number(number));
        item.insert(QStringLiteral("start"), toIso(start));
        item.insert(QStringLiteral("reason"), QStringLiteral("all %1 in use").arg(kLicences));
        items.push_back(std::move(item));
    }
    return items;
}

} // namespace

void installMetering(Api& api, Http& server)
{
    server.Get("/api/v1/metering/sessions",
               api.reading([&api](const httplib::Request& in, httplib::Response& out) {
                   const bool openOnly = query(in, "open") == QLatin1String("true");
                   api.answerList(in, out, sessionChanges(api.node().clock().now(), openOnly));
               }));
    server.Get("/api/v1/metering/denials",
               api.reading([&api](const httplib::Request& in, httplib::Response& out) {
                   api.answerList(in, out, denials(api.node().clock().now()));
               }));
    server.Get("/api/v1/metering/pools", api.reading([&api](const httplib::Request& in,
                                                            httplib::Response& out) {
        api.answerList(in, out,
                       {{{QStringLiteral("id"), QStringLiteral("Terminal emulator, practice")},
                         {QStringLiteral("product"), QStringLiteral("Terminal emulator")},
                         {QStringLiteral("licences"), kLicences},
                         {QStringLiteral("type"), QStringLiteral("evaluation")},
                         {QStringLiteral("majorVersion"), 14},
                         {QStringLiteral("enforcement"), QStringLiteral("concurrent")},
                         {QStringLiteral("since"), toIso(TimePoint{})}}});
    }));
}

} // namespace quorate::sandbox
