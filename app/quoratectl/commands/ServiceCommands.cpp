// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"
#include "app/quoratectl/Json.h"
#include "app/quoratectl/commands/ChangeCommands.h"
#include "core/domain/PlatformFacts.h"
#include "core/platform/feature/Workloads.h"
#include "core/product/RunningServices.h"
#include "core/service/cluster/StatusWords.h"

#include <QJsonArray>

namespace quorate::ctl {
namespace {

QJsonObject workloadJson(const Workload& workload)
{
    return {{QStringLiteral("kind"), workload.kind},
            {QStringLiteral("namespace"), workload.nameSpace},
            {QStringLiteral("name"), workload.name},
            {QStringLiteral("wanted"), workload.wanted},
            {QStringLiteral("ready"), workload.ready},
            {QStringLiteral("updated"), workload.updated},
            {QStringLiteral("restarts"), workload.restarts < 0 ? QJsonValue() : workload.restarts},
            {QStringLiteral("nodes"), QJsonArray::fromStringList(workload.nodes)},
            {QStringLiteral("images"), QJsonArray::fromStringList(workload.images)},
            {QStringLiteral("progress"), workload.progress.english()},
            {QStringLiteral("since"),
             workload.since ? QJsonValue(toIso(*workload.since)) : QJsonValue(QJsonValue::Null)}};
}

QJsonObject eventJson(const ClusterEvent& event)
{
    return {
        {QStringLiteral("lastAt"), toIso(event.lastAt)}, {QStringLiteral("warning"), event.warning},
        {QStringLiteral("reason"), event.reason},        {QStringLiteral("object"), event.object},
        {QStringLiteral("message"), event.message},      {QStringLiteral("source"), event.source},
        {QStringLiteral("count"), event.count}};
}

void sayInventory(Session& session, const Inventory& inventory, const ClusterSnapshot& snapshot)
{
    const Text sentence = product::sentenceOf(product::summaryOf(inventory, snapshot));
    if (session.arguments().json()) {
        QJsonArray workloads;
        QJsonArray events;
        for (const Workload& workload : inventory.workloads) {
            workloads.append(workloadJson(workload));
        }
        for (const ClusterEvent& event : inventory.events) {
            events.append(eventJson(event));
        }
        printJson({{QStringLiteral("workloads"), workloads},
                   {QStringLiteral("events"), events},
                   {QStringLiteral("sentence"), sentence.english()}});
        session.end(kDone);
        return;
    }
    print(sentence);
    std::vector<TextList> rows;
    for (const Workload& workload : inventory.workloads) {
        rows.push_back(
            {workload.kind,
             workload.nameSpace.isEmpty() ? workload.name
                                          : workload.nameSpace + QLatin1Char('/') + workload.name,
             QStringLiteral("%1/%2").arg(workload.ready).arg(workload.wanted),
             workload.restarts < 0 ? QStringLiteral("-") : QString::number(workload.restarts),
             workload.nodes.join(QStringLiteral(", ")), workload.images.join(QStringLiteral(", ")),
             workload.since ? toIso(*workload.since) : QStringLiteral("-")});
    }
    const bool areServices =
        std::ranges::count(inventory.workloads, QStringLiteral("service"), &Workload::kind) > 0;
    printTable({Text::tr("KIND"), Text::tr("NAME"), Text::tr("READY"), Text::tr("RESTARTS"),
                Text::tr("NODES"), areServices ? Text::tr("VERSION") : Text::tr("IMAGE"),
                Text::tr("LATEST START")},
               rows);
    for (const ClusterEvent& event : inventory.events) {
        if (event.warning) {
            print(QStringLiteral("%1  %2  %3: %4")
                      .arg(toIso(event.lastAt), event.object, event.reason, event.message));
        }
    }
    session.end(kDone);
}

void listServices(Session& session)
{
    session.withFreshStatus(
        [&session](service::ClusterService& cluster, const service::StatusPtr& status) {
            const Text silence = service::silenceText(*status);
            // In text, the first sentence says this.
            if (session.arguments().json() && !silence.isEmpty()
                && !factsOf(status->identity.platform).listsWorkloads) {
                printError(silence);
            }
            session.whenReady<Inventory>(
                platform::askOffered<platform::Workloads>(
                    cluster.platform(), [](platform::Workloads& of) { return of.inventory({}); }),
                [&session, status](const Inventory& inventory) {
                    sayInventory(session, inventory, *status->snapshot);
                });
        });
}

/// "redeploy deployment shop/web"
void redeploy(Session& session)
{
    const QString name = session.arguments().positional(1);
    const qsizetype slash = name.indexOf(QLatin1Char('/'));
    if (slash <= 0 || slash == name.size() - 1) {
        session.endWith(usage(Text::tr("\"%1\" is not in the form NAMESPACE/NAME").arg(name)));
        return;
    }
    actOnCluster(session, act::Redeploy{name.left(slash), session.arguments().positional(0),
                                        name.mid(slash + 1)});
}

} // namespace

Commands serviceCommands()
{
    return {
        {"redeploy",
         "KIND NAMESPACE/NAME",
         Text::tr("Restart every instance of a workload"),
         {kYesOption},
         inSession(redeploy)},
        {"service list",
         "",
         Text::tr("List the services or workloads of a cluster"),
         {},
         inSession(listServices)},
    };
}

} // namespace quorate::ctl
