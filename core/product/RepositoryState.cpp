// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/product/RepositoryState.h"

#include "core/product/UpdateBoard.h"
#include "core/product/VersionOffers.h"

#include <set>

namespace quorate::product {
namespace {

constexpr qsizetype kBlockedFixesNamedMax = 3;

/// An update that is held back or blocked is no offer, but neither is the host up to date.
Text nothingOfferedText(const UpdateSurvey& hosts)
{
    std::set<QString> pending;
    for (const HostUpdates& host : hosts) {
        for (const PackageUpdate& update : host.updates) {
            pending.insert(update.name);
        }
    }
    return pending.empty() ? Text::tr("No upgrade or update is available for all hosts")
                           : Text::tr("%n updates are pending, but cannot be installed from here",
                                      "%n update is pending, but cannot be installed from here",
                                      pending.size());
}

} // namespace

Text blockedFixesText(const UpdateSurvey& hosts)
{
    QStringList names;
    for (const HostUpdates& host : hosts) {
        for (const PackageUpdate& update : host.withState(PackageUpdate::State::Blocked)) {
            if (update.isSecurity && !names.contains(update.name)) {
                names.append(update.name);
            }
        }
    }
    if (names.isEmpty()) {
        return {};
    }
    if (names.size() > kBlockedFixesNamedMax) {
        return Text::tr("%1 security fixes are blocked by their dependencies").arg(names.size());
    }
    return Text::tr("The security fixes for %1 are blocked by their dependencies",
                    "The security fix for %1 is blocked by its dependencies", names.size())
        .arg(Text::list(names));
}

Text repositoryState(const UpdateSurvey& hosts, bool hasOffers, TimePoint now)
{
    if (hosts.empty()) {
        return Text::tr("The hosts' updates have not been read yet.");
    }
    TextList doubts = doubtsAbout(hosts, now);
    TextList passed;
    for (const VersionOffer& offer : versionOffers(hosts)) {
        doubts.append(offer.problem);
        passed.append(offer.passedOverText(offer.latest()));
    }
    doubts.removeAll(Text());
    const Text blocked = blockedFixesText(hosts);
    // Only the first doubt is named, because the page of the hosts has all.
    const bool isSilent = doubts.isEmpty() && blocked.isEmpty() && !hasOffers;
    return Text::sentences({blocked, isSilent ? nothingOfferedText(hosts) : doubts.value(0),
                            Text::sentences(passed), patchNews(hosts, now).ageText(now)});
}

} // namespace quorate::product
