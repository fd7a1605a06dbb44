// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/Servers.h"

#include "core/metering/Loopback.h"
#include "core/metering/Merge.h"
#include "core/metering/Settle.h"

#include <algorithm>
#include <ranges>

namespace quorate::metering {
namespace {

/// The clocks of lmstat and of the server may differ by this much. Our own limit.
constexpr qint64 kServerSkewMs = 180'000;

using CheckoutKey =
    std::tuple<qint64, quint32, quint32, quint32>; ///< start, user, machine, product

/// What the lists under one name say.
struct ServerEvidence {
    QString name{};
    std::set<quint32> keys{};
    std::map<quint32, std::map<qint64, quint32>> lists{}; ///< licences, by product and time
    std::map<CheckoutKey, qint64> lastSeen{};
    std::set<std::pair<CheckoutKey, quint32>> handles{};
};

QString machineOfList(const QString& servers)
{
    return servers.section(u',', 0, 0).section(u'@', -1).trimmed().toLower();
}

void addEvidence(ServerEvidence& server, const Session& mark)
{
    if (mark.origin.kind == Origin::Kind::Listing) {
        server.lists[mark.names[field::Product]].emplace(mark.start, mark.count);
        server.keys.insert(mark.origin.tag);
        return;
    }
    const CheckoutKey key{mark.start, mark.names[field::User], mark.names[field::Machine],
                          mark.names[field::Product]};
    server.lastSeen[key] = std::max(server.lastSeen[key], mark.end);
    server.keys.insert(mark.origin.server);
    if (mark.origin.tag != 0) { // releases up to 0.6 kept no handle
        server.handles.emplace(key, mark.origin.tag);
    }
}

std::vector<ServerEvidence> evidenceIn(const Days& marks, const Names& names)
{
    std::map<quint32, ServerEvidence> byHost;
    for (const auto& [number, day] : marks) {
        for (std::size_t at = 0; at < day.size(); ++at) {
            const Session mark = day.at(at);
            if (mark.origin.kind == Origin::Kind::Listing
                || mark.origin.kind == Origin::Kind::Seen) {
                addEvidence(byHost[mark.names[field::Host]], mark);
            }
        }
    }
    std::vector<ServerEvidence> all;
    for (auto& [host, server] : byHost) {
        server.name = names.text(field::Host, host);
        for (const QString& member : server.name.split(u',')) {
            server.keys.insert(serverKey(member));
        }
        server.keys.erase(0);
        server.keys.erase(kAskedLocally);
        all.push_back(std::move(server));
    }
    return all;
}

template <typename Set>
qint64 countCommon(const Set& one, const Set& other)
{
    return std::ranges::count_if(one, [&other](const auto& each) { return other.contains(each); });
}

/// How many check-outs of `one` are missing from a list that `other` made while they lasted.
qint64 countLacking(const ServerEvidence& one, const ServerEvidence& other)
{
    return std::ranges::count_if(one.lastSeen, [&other](const auto& seen) {
        const auto lists = other.lists.find(std::get<3>(seen.first));
        if (lists == other.lists.end() || other.lastSeen.contains(seen.first)) {
            return false;
        }
        const auto next = lists->second.upper_bound(std::get<0>(seen.first) + kServerSkewMs);
        return next != lists->second.end() && next->first <= seen.second;
    });
}

/// How many lists of `one` have other licences than `other` had both before and after them.
qint64 countOtherSizes(const ServerEvidence& one, const ServerEvidence& other)
{
    qint64 count = 0;
    for (const auto& [product, own] : one.lists) {
        const auto lists = other.lists.find(product);
        if (lists == other.lists.end()) {
            continue;
        }
        count += std::ranges::count_if(own, [&sizes = lists->second](const auto& list) {
            const auto next = sizes.lower_bound(list.first);
            const auto later = sizes.upper_bound(list.first);
            if (next == sizes.end() || later == sizes.begin()) {
                return false;
            }
            const auto last = std::prev(later);
            return next->first - last->first <= kDayMs && next->second == last->second
                   && next->second != list.second;
        });
    }
    return count;
}

/// "lic.eu.example.com" and "lic.us.example.com"
bool areNamesakes(const QString& one, const QString& other)
{
    return shortHostName(one) == shortHostName(other) && one.contains(u'.') && other.contains(u'.')
           && !one.startsWith(other) && !other.startsWith(one);
}

bool nameOneMachine(const ServerEvidence& one, const ServerEvidence& other)
{
    return countCommon(one.keys, other.keys) > 0
           && !areNamesakes(machineOfList(one.name), machineOfList(other.name));
}

qint64 countContradictions(const ServerEvidence& one, const ServerEvidence& other)
{
    return countLacking(one, other) + countLacking(other, one)
           + std::max(countOtherSizes(one, other), countOtherSizes(other, one));
}

/// Those of `links` that do not join two names of `apart`, not even through a third name.
SameServers withoutBridges(const std::multimap<qint64, SameServers::value_type>& links,
                           const SameServers& apart)
{
    SameServers kept;
    std::map<QString, std::set<QString>> groups;
    for (const auto& [shared, link] : links | std::views::reverse) { // the strongest first
        std::set<QString> joined{link.first, link.second};
        std::ranges::copy(groups[link.first], std::inserter(joined, joined.end()));
        std::ranges::copy(groups[link.second], std::inserter(joined, joined.end()));
        if (std::ranges::any_of(apart, [&joined](const auto& pair) {
                return joined.contains(pair.first) && joined.contains(pair.second);
            })) {
            continue;
        }
        kept.insert(link);
        for (const QString& name : joined) {
            groups[name] = joined;
        }
    }
    return kept;
}

/// The shortest real name comes first.
auto rankOfName(const QString& servers)
{
    const QString machine = machineOfList(servers);
    return std::tuple(serverTag(machine) == 0 || machine.front().isDigit(), servers.size(),
                      servers);
}

/// Maps each host's id to that of its server's best name.
std::vector<quint32> bestNames(const NameTable& hosts, const SameServers& same)
{
    std::map<QString, quint32> ids;
    std::vector<quint32> best(hosts.size());
    for (quint32 id = 0; id < hosts.size(); ++id) {
        ids.emplace(hosts.text(id), id);
        best[id] = id;
    }
    for (const auto& [one, other] : same) {
        if (ids.contains(one) && ids.contains(other)) {
            const auto [kept, dropped] =
                std::ranges::minmax({best[ids.at(one)], best[ids.at(other)]}, {},
                                    [&hosts](quint32 id) { return rankOfName(hosts.text(id)); });
            std::ranges::replace(best, dropped, kept);
        }
    }
    return best;
}

} // namespace

quint32 serverKey(const QString& server)
{
    const quint32 machine = listServerTag(server);
    return machine == 0 ? 0 : tagOf(server.section(u'@', 0, 0).trimmed().toStdString(), machine);
}

quint32 listServerTag(const QString& servers) { return serverTag(machineOfList(servers)); }

SameServers sameServers(const Days& marks, const Names& names, const SameServers& known)
{
    if (names.tables[field::Host].size() <= 2) { // the first name is empty
        return known;
    }
    std::map<SameServers::value_type, qint64> handles; // in common, of the pairs that are linked
    for (const auto& pair : known) {
        handles.emplace(pair, 0);
    }
    SameServers apart;
    const std::vector<ServerEvidence> all = evidenceIn(marks, names);
    for (const ServerEvidence& one : all) {
        for (const ServerEvidence& other : all) {
            if (one.name >= other.name) {
                continue;
            }
            const qint64 shared = countCommon(one.handles, other.handles);
            // Every server counts its handles from the same number, so a few may be equal by
            // chance.
            if (countContradictions(one, other) >= std::max<qint64>(shared, 1)) {
                apart.emplace(one.name, other.name);
            } else if (shared > 0 || nameOneMachine(one, other)) {
                handles[{one.name, other.name}] = shared;
            }
        }
    }
    std::multimap<qint64, SameServers::value_type> links;
    for (const auto& [pair, shared] : handles) {
        links.emplace(shared, pair);
    }
    return withoutBridges(links, apart);
}

Days withHosts(Days marks, const Names& names, const std::function<quint32(const Session&)>& hostOf)
{
    for (auto& [number, day] : marks) {
        Sessions renamed(day.base());
        for (std::size_t at = 0; at < day.size(); ++at) {
            Session mark = day.at(at);
            const bool isListing = mark.origin.kind == Origin::Kind::Listing;
            const bool isOfList = isListing || mark.origin.kind == Origin::Kind::Seen;
            const quint32 host = isOfList ? hostOf(mark) : mark.names[field::Host];
            if (isListing && host != mark.names[field::Host]) {
                mark.origin.server = listServerTag(names.text(field::Host, host));
            }
            mark.names[field::Host] = host;
            renamed.append(mark);
        }
        day = sorted(renamed);
    }
    return marks;
}

Days underOneName(Days marks, const Names& names, const SameServers& same)
{
    if (same.empty()) {
        return marks;
    }
    const std::vector<quint32> best = bestNames(names.tables[field::Host], same);
    return withHosts(std::move(marks), names,
                     [&best](const Session& mark) { return best[mark.names[field::Host]]; });
}

} // namespace quorate::metering
