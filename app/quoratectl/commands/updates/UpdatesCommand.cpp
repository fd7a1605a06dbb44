// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/commands/updates/UpdatesCommand.h"

#include "app/quoratectl/Commands.h"
#include "app/quoratectl/commands/estate/AllClusters.h"
#include "app/quoratectl/commands/updates/PendingUpdates.h"
#include "core/domain/ClusterSize.h"
#include "core/product/PendingFixes.h"
#include "core/product/UpdateBoard.h"
#include "core/product/VersionOffers.h"
#include "core/service/work/Offers.h"

#include <algorithm>

namespace quorate::ctl {
namespace {

QJsonObject hostUpdatesJson(const HostUpdates& host, TimePoint now)
{
    const auto count = [&host](qint64 number) {
        return host.problem.isEmpty() ? QJsonValue(number) : QJsonValue();
    };
    return {{QStringLiteral("node"), host.node.value},
            {QStringLiteral("product"), host.product},
            {QStringLiteral("os"), host.os},
            {QStringLiteral("kernel"), host.kernel},
            {QStringLiteral("pending"), count(std::ssize(host.updates))},
            {QStringLiteral("security"),
             count(std::ranges::count_if(host.updates, &PackageUpdate::isSecurity))},
            {QStringLiteral("unclassified"), count(host.unclassified.size())},
            {QStringLiteral("rebootNeeded"),
             host.rebootReason ? QJsonValue(host.needsReboot()) : QJsonValue()},
            {QStringLiteral("rebootReason"), host.rebootReason.value_or(QString())},
            {QStringLiteral("indexedAt"),
             host.indexedAt ? QJsonValue(toIso(*host.indexedAt)) : QJsonValue()},
            {QStringLiteral("problem"), product::doubtAbout(host, now).english()}};
}

QJsonArray passedOverJson(const product::VersionOffer& offer)
{
    QJsonArray list;
    for (const product::PassedVersion& passed : offer.passedOver) {
        list.append(
            QJsonObject{{QStringLiteral("version"), passed.version},
                        {QStringLiteral("reason"), passed.reason},
                        {QStringLiteral("nodes"), QJsonArray::fromStringList(passed.nodes)}});
    }
    return list;
}

QJsonArray componentsJson(const UpdateSurvey& survey)
{
    QJsonArray list;
    for (const product::VersionOffer& offer : product::versionOffers(survey)) {
        list.append(QJsonObject{
            {QStringLiteral("id"), offer.component.id},
            {QStringLiteral("package"), offer.package},
            {QStringLiteral("installed"), QJsonArray::fromStringList(offer.installed)},
            {QStringLiteral("available"),
             offer.problem.isEmpty() ? QJsonValue(QJsonArray::fromStringList(offer.available))
                                     : QJsonValue()},
            {QStringLiteral("latest"),
             offer.latest().isEmpty() ? QJsonValue() : QJsonValue(offer.latest())},
            {QStringLiteral("passedOver"), passedOverJson(offer)},
            {QStringLiteral("newerSeries"), QJsonArray::fromStringList(offer.newerSeries)},
            {QStringLiteral("problem"), offer.problem.english()}});
    }
    return list;
}

void printVersionOffers(const UpdateSurvey& survey, const std::vector<service::WorkOffer>& work)
{
    std::vector<TextList> rows;
    TextList notes;
    for (const product::VersionOffer& offer : product::versionOffers(survey)) {
        const Text none = offer.problem.isEmpty() ? Text::tr("None") : Text::tr("Unknown");
        rows.push_back(
            {offer.component.id, offer.package, offer.installed.join(QStringLiteral(", ")),
             offer.available.isEmpty() ? none : Text(offer.available.join(QStringLiteral(", ")))});
        notes << offer.problem << offer.passedOverText();
        for (const service::WorkOffer& each : work) {
            if (each.work.kind != procedure::WorkKind::Rehearse
                || !offer.newerSeries.contains(each.work.to)) {
                continue;
            }
            notes.append(Text::tr("%1 %2 is a new major version. To try it: quoratectl upgrade "
                                  "--component %3 --to %2 --rehearse")
                             .arg(offer.component.title, each.work.to, offer.component.id));
        }
        for (const auto& [version, nodes] : offer.lacking) {
            notes.append(Text::tr("The repositories of %1 do not offer %2 %3")
                             .arg(nodeList(nodes), offer.package, version));
        }
    }
    notes.removeAll(Text());
    if (!rows.empty()) {
        print({});
        printTable({Text::tr("COMPONENT"), Text::tr("PACKAGE"), Text::tr("INSTALLED"),
                    Text::tr("AVAILABLE")},
                   rows);
        std::ranges::for_each(notes, print);
    }
}

QJsonObject updateSurveyJson(const UpdateSurvey& survey, TimePoint now)
{
    QJsonArray hosts;
    for (const HostUpdates& host : survey) {
        hosts.append(hostUpdatesJson(host, now));
    }
    QJsonArray differences;
    for (const auto& [subject, nodes] : product::differencesBetween(survey)) {
        QJsonObject versions;
        for (auto version = nodes.begin(); version != nodes.end(); ++version) {
            versions[version.key()] = QJsonArray::fromStringList(version.value());
        }
        differences.append(QJsonObject{{QStringLiteral("name"), subject.english()},
                                       {QStringLiteral("versions"), versions}});
    }
    return {{QStringLiteral("sentence"), product::updatesSentence(survey, now).english()},
            {QStringLiteral("hosts"), hosts},
            {QStringLiteral("components"), componentsJson(survey)},
            {QStringLiteral("updates"), pendingUpdatesJson(survey)},
            {QStringLiteral("differences"), differences}};
}

void printUpdateSurvey(const UpdateSurvey& survey, const std::vector<service::WorkOffer>& work,
                       TimePoint now)
{
    printHead(product::updatesSentence(survey, now));
    std::ranges::for_each(product::doubtsAbout(survey, now), print);
    std::vector<TextList> rows;
    for (const HostUpdates& host : survey) {
        rows.push_back({host.node.value, host.product, host.os, product::pendingText(host, now),
                        product::rebootText(host)});
        if (host.needsReboot()) {
            print(Text::tr("%1 needs a reboot. %2").arg(host.node.value, *host.rebootReason));
        }
    }
    if (const Text age = product::patchNews(survey, now).ageText(now); !age.isEmpty()) {
        print(Text::sentences({age}));
    }
    printVersionOffers(survey, work);
    print({});
    printTable({Text::tr("HOST"), Text::tr("PRODUCT"), Text::tr("OPERATING SYSTEM"),
                Text::tr("UPDATES"), Text::tr("REBOOT")},
               rows);
    printPendingUpdates(survey, now);
    const auto differences = product::differencesBetween(survey);
    if (!differences.empty()) {
        print({});
        printHead(Text::tr("Differences between hosts"));
    }
    std::ranges::for_each(differences, print, &product::VersionDifference::text);
}

ClusterLine lineOfSurvey(const UpdateSurvey& survey, TimePoint now)
{
    const TextList doubts = product::doubtsAbout(survey, now);
    const TextList news = product::updateNews(survey, now);
    const Text overdue = product::overdueText(product::missingFixes(survey), now);
    ClusterLine line{
        Concern::None, doubts.isEmpty() ? kDone : kCouldNotTell, Text::tr("Up to date"),
        Text::sentences({overdue, product::updatesSentence(survey, now), doubts.value(0)}),
        updateSurveyJson(survey, now)};
    if (!overdue.isEmpty()) {
        line.concern = Concern::Failure;
        line.state = Text::tr("Overdue fixes");
    } else if (!doubts.isEmpty()) {
        line.concern = Concern::Unknown;
        line.state = Text::tr("Unknown");
    } else if (product::patchNews(survey, now).securityUpdates > 0) {
        line.concern = Concern::Risk;
        line.state = Text::tr("Security fixes");
    } else if (!news.isEmpty()
               || !std::ranges::all_of(survey, std::ranges::empty, &HostUpdates::updates)) {
        line.concern = Concern::Notice;
        line.state = Text::tr("Updates");
    }
    return line;
}

Async<ClusterLine> updatesLine(Session& session, service::ClusterService& cluster)
{
    const service::StatusPtr status = cluster.status();
    const bool refreshesIndex = session.arguments().has("--refresh") && !status->readOnly;
    return andThen(session.services().upgrades().updates(status->identity.id, refreshesIndex),
                   [&session](const UpdateSurvey& survey) {
                       return Result<ClusterLine>(lineOfSurvey(survey, session.now()));
                   });
}

void listUpdates(Session& session)
{
    session.withCluster([&session](service::ClusterService& cluster) {
        session.whenReady<UpdateSurvey>(
            session.services().upgrades().updates(cluster.status()->identity.id,
                                                  session.arguments().has("--refresh")),
            [&session, &cluster](const UpdateSurvey& survey) {
                const TimePoint now = session.now();
                if (session.arguments().json()) {
                    printJson(updateSurveyJson(survey, now));
                } else {
                    const service::StatusPtr status = cluster.status();
                    const auto procedures =
                        session.services().upgrades().procedures(status->identity.system);
                    printUpdateSurvey(survey,
                                      service::offersFor(*status->snapshot, survey, procedures, now,
                                                         cluster.clusterFile().excludedPackages),
                                      now);
                }
                session.end(product::doubtsAbout(survey, now).isEmpty() ? kDone : kCouldNotTell);
            });
    });
}

} // namespace

void printUpdates(const UpdatesByNode& updates)
{
    std::vector<TextList> rows;
    std::ranges::transform(sharedUpdates(updates), std::back_inserter(rows),
                           [](const SharedUpdate& one) {
                               return TextList{one.update.name, one.update.from, one.update.to,
                                               nodeSequence(one.nodes), kindText(one.update)};
                           });
    if (!rows.empty()) {
        print({});
        printTable({Text::tr("PACKAGE"), Text::tr("INSTALLED"), Text::tr("NEW VERSION"),
                    Text::tr("HOSTS"), Text::tr("NOTE")},
                   rows);
    }
}

Commands updatesCommands()
{
    return {withAllClusters(
        {"updates",
         "",
         Text::tr(
             "List the available versions, each host's pending updates, and their differences"),
         {{"--refresh", "",
           Text::tr("refresh the package indexes first (exit code 3 if that fails on a host)")}},
         inSession(listUpdates)},
        {Text::tr("Every cluster is up to date"), updatesLine})};
}

} // namespace quorate::ctl
