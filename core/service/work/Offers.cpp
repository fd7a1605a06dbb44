// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/work/Offers.h"

#include "core/domain/Exclusions.h"
#include "core/domain/KeptNode.h"
#include "core/product/RepositoryState.h"
#include "core/product/UpdateBoard.h"
#include "core/product/VersionOffers.h"
#include "core/service/plan/Patching.h"

#include <QSet>

#include <algorithm>

namespace quorate::service {
namespace {

using procedure::Procedure;
using procedure::WorkKind;

bool isSecurityFix(const UpdateSurvey& hosts, const QString& package, const QString& version)
{
    return std::ranges::any_of(hosts, [&](const HostUpdates& host) {
        return std::ranges::any_of(host.updates, [&](const PackageUpdate& update) {
            return update.isSecurity && update.name == package && update.to == version;
        });
    });
}

Text versionChangeText(const product::VersionOffer& offer, const QString& from, const QString& to)
{
    const Text& title = offer.component.title;
    return Text::layout("%1 %2 → %3").arg(title.isEmpty() ? Text(offer.package) : title, from, to);
}

void addVersionOffers(const product::VersionOffer& offer, const QString& component,
                      const UpdateSurvey& hosts, std::vector<WorkOffer>& offers)
{
    const QString beyond = offer.component.otherSeries.isEmpty() ? offer.beyondSeries() : QString();
    for (const QString& version : {offer.latest(), beyond}) {
        if (version.isEmpty()) {
            continue;
        }
        offers.push_back(
            {.work = {WorkKind::Upgrade, component, false, offer.installed, version},
             .procedure = offer.component.procedure,
             .title = versionChangeText(offer, offer.installed.first(), version),
             .detail = version == beyond ? Text::tr("A newer series. Read its release notes first.")
                                         : Text(),
             .tag = isSecurityFix(hosts, offer.package, version) ? Text::tr("security") : Text()});
    }
}

/// The upgrade can be planned only with the result of a rehearsal, which therefore comes first.
void addSeriesOffers(const product::VersionOffer& offer, const Procedure& upgrade,
                     const ClusterSnapshot& snapshot, std::vector<WorkOffer>& offers)
{
    for (const QString& series : offer.installed.isEmpty() ? QStringList() : offer.newerSeries) {
        const QString result = rehearsalResult(snapshot, series);
        const bool isReady = upgrade.rehearsal.isEmpty() || !result.isEmpty();
        const WorkOffer whole{
            .work = {WorkKind::Upgrade, upgrade.work.component, true, offer.installed, series},
            .procedure = upgrade.id,
            .title = versionChangeText(
                offer, seriesOf(offer.installed.first(), offer.component.seriesNumbers), series),
            .detail = result.isEmpty()
                          ? Text::tr("A new major version. A rehearsal shows what would fail and "
                                     "how long the outage would be, and leaves the service alone.")
                          : Text::tr("Rehearsed. Expected outage: %1.").arg(result)};
        if (!upgrade.rehearsal.isEmpty()) {
            WorkOffer& rehearsal = offers.emplace_back(whole);
            rehearsal.work.kind = WorkKind::Rehearse;
            rehearsal.procedure = upgrade.rehearsal;
            rehearsal.isSecondary = isReady;
        }
        if (isReady) {
            offers.push_back(whole);
        }
    }
}

void addEndingOffers(const KeptNode& kept, TimePoint now, std::vector<WorkOffer>& offers)
{
    for (const WorkKind ending : {WorkKind::RollBack, WorkKind::Finish}) {
        offers.insert(offers.begin(),
                      {.work = {.kind = ending, .isMajor = true},
                       .title = kept.sentence(now),
                       .detail = Text::tr("After finishing, you cannot roll back. Rolling back "
                                          "loses every write since the upgrade.")});
    }
}

UpdateSurvey withExcludedHeld(UpdateSurvey hosts, const QStringList& excluded)
{
    for (HostUpdates& host : hosts) {
        for (PackageUpdate& update : host.updates) {
            if (isExcluded(update.name, excluded)) {
                update.state = PackageUpdate::State::Held;
            }
        }
    }
    return hosts;
}

void addPatchOffer(const UpdateSurvey& hosts, const ProcedureId& procedure, TimePoint now,
                   std::vector<WorkOffer>& offers)
{
    QSet<QString> packages;
    QSet<QString> fixes;
    WorkOffer offer{.work = {.kind = WorkKind::Patch}, .procedure = procedure};
    for (const HostUpdates& host : hosts) {
        for (const PackageUpdate& update : host.withState(PackageUpdate::State::Ready)) {
            packages.insert(update.name);
            if (update.isSecurity) {
                fixes.insert(update.name);
            }
        }
        if (product::needsPatching(host) || !product::doubtAbout(host, now).isEmpty()) {
            offer.work.nodes.push_back(host.node);
        }
    }
    const auto reboots = std::ranges::count_if(hosts, &HostUpdates::needsReboot);
    offer.title =
        Text::tr("%n operating system updates", "%n operating system update", packages.size());
    offer.detail = reboots == 0
                       ? Text()
                       : Text::tr("%n hosts need a reboot", "%n host needs a reboot", reboots);
    offer.tag = fixes.isEmpty() ? Text() : Text::tr("%1 security").arg(fixes.size());
    if (packages.isEmpty()) {
        offer.title = std::exchange(offer.detail, {});
    }
    if (!offer.title.isEmpty()) {
        offers.push_back(offer);
    }
}

} // namespace

std::vector<WorkOffer> offersFor(const ClusterSnapshot& snapshot, const UpdateSurvey& hosts,
                                 const std::vector<Procedure>& procedures, TimePoint now,
                                 const QStringList& excluded)
{
    const std::optional<KeptNode> kept = keptNodeIn(snapshot);
    const std::vector<product::VersionOffer> versions = product::versionOffers(hosts);
    std::vector<WorkOffer> offers;
    for (const product::VersionOffer& offer : versions) {
        const bool isMain = &offer == &versions.front();
        if (!isMain || !kept) { // the main component is upgraded on every node, or on none
            addVersionOffers(offer, isMain ? QString() : offer.component.id, hosts, offers);
        }
    }
    if (const ProcedureId patch = patchProcedureOf(snapshot.identity.system);
        std::ranges::count(procedures, patch, &Procedure::id) > 0) {
        addPatchOffer(withExcludedHeld(hosts, excluded), patch, now, offers);
    }
    std::ranges::stable_sort(offers, {},
                             [](const WorkOffer& offer) { return offer.tag.isEmpty(); });
    if (kept) {
        addEndingOffers(*kept, now, offers);
        return offers;
    }
    for (const product::VersionOffer& offer : versions) {
        const auto upgrade =
            std::ranges::find(procedures, offer.component.seriesProcedure, &Procedure::id);
        if (upgrade != procedures.end()) {
            addSeriesOffers(offer, *upgrade, snapshot, offers);
        }
    }
    return offers;
}

} // namespace quorate::service
