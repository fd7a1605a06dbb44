// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"
#include "app/quoratectl/Json.h"
#include "app/quoratectl/commands/ChangeCommands.h"
#include "core/service/certificate/WebServerFront.h"

#include <QJsonArray>

/// `service front`: the web server through which users reach the cluster.
namespace quorate::ctl {
namespace {

void showCurrent(Session& session, service::ClusterService& cluster)
{
    session.whenReady<QString>(service::currentWebServer(cluster), [&session](const QString& url) {
        if (session.arguments().json()) {
            printJson({{QStringLiteral("address"), url}});
        } else {
            print(url.isEmpty() ? Text::tr("Users connect directly to the cluster.")
                                : Text::tr("Users connect through %1.").arg(url));
        }
        session.end(kDone);
    });
}

void showPlan(const Session& session, const service::WebServerFront& front)
{
    QJsonArray services;
    for (const auto& service : front.services) {
        services.append(
            QJsonObject{{QStringLiteral("service"), service.id.name},
                        {QStringLiteral("diff"), product::diffText(service.changes).english()}});
    }
    if (session.arguments().json()) {
        printJson(
            {{QStringLiteral("address"), front.address},
             {QStringLiteral("services"), services},
             {QStringLiteral("fine"), QJsonArray::fromStringList(english(front.fine))},
             {QStringLiteral("warnings"), QJsonArray::fromStringList(english(front.warnings))}});
        return;
    }
    if (front.services.empty()) {
        print(Text::tr("The services already have these settings."));
    }
    for (const auto& service : front.services) {
        printHead(service.id.name, {});
        printLines(product::diffText(service.changes));
    }
    for (const Text& sentence : front.fine + front.warnings) {
        print(sentence);
    }
}

void setWebServer(Session& session)
{
    session.withFreshStatus([&session](service::ClusterService& cluster,
                                       const service::StatusPtr& status) {
        const QString typed = session.arguments().positional(0);
        if (typed.isEmpty()) {
            showCurrent(session, cluster);
            return;
        }
        const QString address = typed == QLatin1String("none") ? QString() : typed;
        session.whenReady<service::WebServerFront>(
            service::lookAtWebServer(cluster, address),
            [&session, &cluster, status](const service::WebServerFront& front) {
                const bool isEnd = front.services.empty() || session.arguments().has("--dry-run");
                if (isEnd || !session.arguments().json()) {
                    showPlan(session, front);
                }
                if (isEnd) {
                    session.end(kDone);
                } else {
                    carryOut(session, cluster, service::changeWebServer(front, *status));
                }
            });
    });
}

} // namespace

Commands webServerCommands()
{
    return {
        {"service front",
         "[URL|none]",
         Text::tr("Show or set the front-end web server of the cluster"),
         {kDryRunOption, kYesOption},
         inSession(setWebServer)},
    };
}

} // namespace quorate::ctl
