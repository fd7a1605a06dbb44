// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/product/UpdateBoard.h"

#include "core/product/PendingFixes.h"
#include "core/product/RepositoryState.h"
#include "core/product/VersionOffers.h"

#include <algorithm>
#include <set>

namespace quorate::product {
namespace {

TextList offerSentences(const UpdateSurvey& hosts)
{
    TextList parts;
    std::ranges::transform(versionOffers(hosts), std::back_inserter(parts),
                           &VersionOffer::sentence);
    parts.removeAll(Text());
    return parts;
}

} // namespace

Text doubtAbout(const HostUpdates& host, TimePoint now)
{
    if (!host.problem.isEmpty()) {
        return host.problem;
    }
    if (!host.indexedAt) {
        return Text::tr("The age of the package index is unknown. Refresh it");
    }
    const auto age = std::chrono::floor<std::chrono::days>(now - *host.indexedAt);
    return age < kIndexAgeMax
               ? Text()
               : Text::tr("The package index is %1 days old. Refresh it").arg(age.count());
}

TextList doubtsAbout(const UpdateSurvey& hosts, TimePoint now)
{
    TextList lines;
    for (const HostUpdates& host : hosts) {
        if (const Text doubt = doubtAbout(host, now); !doubt.isEmpty()) {
            lines.append(Text::layout("%1: %2").arg(host.node.value, Text::sentences({doubt})));
        }
    }
    return lines;
}

Text updatesSentence(const UpdateSurvey& hosts, TimePoint now)
{
    const auto unknown = doubtsAbout(hosts, now).size();
    const auto pending =
        std::ranges::count_if(hosts, [](const HostUpdates& host) { return !host.updates.empty(); });
    const auto reboots = std::ranges::count_if(hosts, &HostUpdates::needsReboot);
    const bool hasSecurity = std::ranges::any_of(hosts, [](const HostUpdates& host) {
        return std::ranges::any_of(host.updates, &PackageUpdate::isSecurity);
    });
    TextList parts = offerSentences(hosts);
    if (unknown > 0) {
        parts.append(Text::tr("The updates of %n hosts are not known",
                              "The updates of %n host are not known", unknown));
    }
    if (pending > 0) {
        parts.append(hasSecurity ? Text::tr(
                         "%n hosts have pending updates, including security updates",
                         "%n host has pending updates, including security updates", pending)
                                 : Text::tr("%n hosts have pending updates",
                                            "%n host has pending updates", pending));
    }
    std::set<QString> unclassified;
    for (const HostUpdates& host : hosts) {
        unclassified.insert(host.unclassified.begin(), host.unclassified.end());
    }
    if (!unclassified.empty()) {
        parts.append(unclassifiedText(std::ssize(unclassified)));
    }
    if (const Text blocked = blockedFixesText(hosts); !blocked.isEmpty()) {
        parts.append(blocked);
    }
    if (reboots > 0) {
        parts.append(Text::tr("%n hosts need a reboot", "%n host needs a reboot", reboots));
    }
    return Text::sentences(parts.isEmpty() ? TextList{Text::tr("All hosts are up to date")}
                                           : parts);
}

TextList PatchNews::parts() const
{
    TextList all;
    if (securityUpdates > 0) {
        all.append(Text::tr("%n security updates are pending", "%n security update is pending",
                            securityUpdates));
    }
    if (reboots > 0) {
        all.append(Text::tr("%n hosts need a reboot", "%n host needs a reboot", reboots));
    }
    if (unknownHosts > 0) {
        all.append(Text::tr("The updates of %n hosts are not known",
                            "The updates of %n host are not known", unknownHosts));
    }
    return all;
}

Text PatchNews::ageText(TimePoint now) const
{
    if (!indexedAt) {
        return {};
    }
    const auto age = std::chrono::floor<std::chrono::minutes>(now - *indexedAt);
    return age.count() < 2 ? Text::tr("The package index is fresh")
                           : Text::tr("The package index is %1 old").arg(toDurationText(age));
}

PatchNews patchNews(const UpdateSurvey& hosts, TimePoint now)
{
    PatchNews news{.reboots = std::ranges::count_if(hosts, &HostUpdates::needsReboot),
                   .unknownHosts = doubtsAbout(hosts, now).size()};
    std::set<QString> names;
    for (const HostUpdates& host : hosts) {
        for (const PackageUpdate& update : host.updates) {
            news.securityUpdates += update.isSecurity && names.insert(update.name).second ? 1 : 0;
        }
        if (host.indexedAt) {
            news.indexedAt = std::min(*host.indexedAt, news.indexedAt.value_or(TimePoint::max()));
        }
    }
    return news;
}

TextList updateNews(const UpdateSurvey& hosts, TimePoint now)
{
    return offerSentences(hosts) + patchNews(hosts, now).parts();
}

Text pendingText(const HostUpdates& host, TimePoint now)
{
    const bool isCertain = doubtAbout(host, now).isEmpty();
    if (host.updates.empty()) {
        return isCertain ? Text::tr("None") : Text::tr("Unknown");
    }
    const Text count =
        (isCertain ? Text::layout("%1") : Text::tr("At least %1")).arg(host.updates.size());
    const auto security = std::ranges::count_if(host.updates, &PackageUpdate::isSecurity);
    return security == 0 ? count : Text::tr("%1 (%2 security)").arg(count, security);
}

Text rebootText(const HostUpdates& host)
{
    return !host.rebootReason   ? Text::tr("Unknown")
           : host.needsReboot() ? Text::tr("Needed")
                                : Text::tr("Not needed");
}

bool needsPatching(const HostUpdates& host)
{
    return host.needsReboot() || !host.withState(PackageUpdate::State::Ready).empty();
}

UpdatesByNode pendingUpdates(const UpdateSurvey& hosts)
{
    UpdatesByNode all;
    for (const HostUpdates& host : hosts) {
        all[host.node] = host.updates;
    }
    return all;
}

Text VersionDifference::text() const
{
    TextList parts;
    for (auto version = nodes.begin(); version != nodes.end(); ++version) {
        parts.append(Text::tr("%1 on %2").arg(version.key(), Text::list(version.value())));
    }
    return Text::layout("%1: %2").arg(subject, Text::join(parts, "; "));
}

std::vector<VersionDifference> differencesBetween(const UpdateSurvey& hosts)
{
    std::vector<VersionDifference> all;
    for (const auto& [subject, field] : {std::pair{Text::tr("Product"), &HostUpdates::product},
                                         {Text::tr("Operating system"), &HostUpdates::os},
                                         {Text::tr("Kernel"), &HostUpdates::kernel}}) {
        all.push_back({subject});
        for (const HostUpdates& host : hosts) {
            all.back().nodes[host.*field].append(host.node.value);
        }
        all.back().nodes.remove({});
    }
    std::map<std::pair<QString, QString>, QMap<QString, QStringList>> packages;
    for (const HostUpdates& host : hosts) {
        for (auto package = host.installed.begin(); package != host.installed.end(); ++package) {
            packages[{package.key(), host.os}][package.value()].append(host.node.value);
        }
    }
    std::ranges::transform(packages, std::back_inserter(all), [](const auto& entry) {
        return VersionDifference{entry.first.first, entry.second};
    });
    std::erase_if(all, [](const VersionDifference& one) { return one.nodes.size() < 2; });
    return all;
}

} // namespace quorate::product
