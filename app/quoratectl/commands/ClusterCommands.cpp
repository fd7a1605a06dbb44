// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"
#include "app/quoratectl/commands/HostText.h"
#include "app/quoratectl/commands/SystemCommands.h"
#include "app/quoratectl/commands/VoterCommands.h"
#include "app/quoratectl/commands/estate/AllClusters.h"
#include "app/quoratectl/commands/estate/ShareCommands.h"
#include "core/service/plan/PlanExclusions.h"

#include <QJsonArray>

namespace quorate::ctl {

namespace {

void listClusters(Session& session)
{
    const auto profiles = session.services().store().clusters().profiles();
    if (!profiles) {
        session.endWith(profiles.error());
        return;
    }
    QJsonArray list;
    std::vector<TextList> rows;
    for (const store::ClusterProfile& profile : *profiles) {
        list.append(QJsonObject{{QStringLiteral("id"), profile.id.value},
                                {QStringLiteral("name"), profile.file.name},
                                {QStringLiteral("system"), toString(profile.file.system)},
                                {QStringLiteral("platform"), profile.file.platform},
                                {QStringLiteral("environment"), toString(profile.file.environment)},
                                {QStringLiteral("nodes"), int(profile.file.nodes.size())},
                                {QStringLiteral("user"), profile.user},
                                {QStringLiteral("readOnly"), profile.readOnly},
                                {QStringLiteral("leaseNamespace"), profile.leaseNamespace},
                                {QStringLiteral("asksEtcd"), profile.keepsEtcd}});
        rows.push_back({profile.id.value, profile.file.name, displayName(profile.file.system),
                        toString(profile.file.environment),
                        QString::number(profile.file.nodes.size()), profile.user});
    }
    if (session.arguments().json()) {
        printJson({{QStringLiteral("clusters"), list}});
    } else if (rows.empty()) {
        print(Text::tr(
            "No clusters are connected yet. To connect to one, run: quoratectl connect FILE"));
    } else {
        printTable({Text::tr("ID"), Text::tr("NAME"), Text::tr("SYSTEM"), Text::tr("ENVIRONMENT"),
                    Text::tr("NODES"), Text::tr("USER")},
                   rows);
    }
    session.end(kDone);
}

void removeCluster(Session& session)
{
    const QString reference = session.arguments().positional(0);
    const auto named = session.known(reference);
    if (!named) {
        session.endWith(named.error());
    } else if (!*named) {
        session.endWith(makeError(ErrorKind::NotFound, QStringLiteral("cluster-unknown"),
                                  Text::tr("There is no cluster named \"%1\"").arg(reference)));
    } else if (auto removed = session.services().clusters().remove((*named)->id); !removed) {
        session.endWith(removed.error());
    } else {
        if (const Text notice = service::lostExclusionsNotice((*named)->file); !notice.isEmpty()) {
            printError(notice);
        }
        session.end(kDone);
    }
}

void renameCluster(Session& session)
{
    session.withCluster([&session](service::ClusterService& cluster) {
        const QString before = cluster.clusterFile().name;
        if (auto kept = cluster.rename(session.arguments().positional(0)); !kept) {
            session.endWith(kept.error());
            return;
        }
        const QString after = cluster.clusterFile().name;
        if (session.arguments().json()) {
            printJson({{QStringLiteral("cluster"), after}});
        } else {
            print(Text::tr("Cluster renamed from %1 to %2").arg(before, after));
        }
        session.end(kDone);
    });
}

void setReadOnly(Session& session)
{
    const QString wanted = session.arguments().positional(0);
    if (wanted != QLatin1String("on") && wanted != QLatin1String("off")) {
        session.endWith(usage(Text::tr("Expected on or off, not \"%1\"").arg(wanted)));
        return;
    }
    session.withCluster(
        [&session, on = wanted == QLatin1String("on")](service::ClusterService& cluster) {
            if (auto kept = cluster.setReadOnly(on); !kept) {
                session.endWith(kept.error());
                return;
            }
            const QString name = cluster.status()->identity.name;
            if (session.arguments().json()) {
                printJson({{QStringLiteral("cluster"), name}, {QStringLiteral("readOnly"), on}});
            } else {
                print(on ? Text::tr("%1 is read-only").arg(name)
                         : Text::tr("Changes to %1 are allowed").arg(name));
                if (on && session.services().runs().activeRun(cluster.status()->identity.id)) {
                    print(Text::tr("The active run will finish the current node, then pause."));
                }
            }
            session.end(kDone);
        });
}

/// Returns nullopt for an empty word, and the Validation error "usage" for an unknown one.
Result<std::optional<Environment>> environmentIn(const QString& word)
{
    if (word.isEmpty()) {
        return std::nullopt;
    }
    return environmentNamed(word);
}

/// Explains that an untagged cluster counts as production. Empty for other clusters.
Text environmentHint(const ClusterIdentity& identity)
{
    return identity.environment != Environment::Untagged
               ? Text()
               : Text::tr("No environment is set for %1, so it is treated as production. To set "
                          "one, run: quoratectl --cluster %2 cluster environment NAME")
                     .arg(identity.name, identity.id.value);
}

void showEnvironment(Session& session, const ClusterIdentity& identity)
{
    const QString word = toString(identity.environment);
    const Text hint = environmentHint(identity);
    if (session.arguments().json()) {
        printJson(
            {{QStringLiteral("cluster"), identity.name}, {QStringLiteral("environment"), word}});
    } else {
        print(hint.isEmpty() ? Text::layout("%1: %2").arg(identity.name, word) : hint);
    }
    session.end(kDone);
}

void environment(Session& session)
{
    const auto wanted = environmentIn(session.arguments().positional(0));
    if (!wanted) {
        session.endWith(wanted.error());
        return;
    }
    session.withCluster([&session, wanted = *wanted](service::ClusterService& cluster) {
        if (auto kept = wanted ? cluster.setEnvironment(*wanted) : Result<void>(); !kept) {
            session.endWith(kept.error());
            return;
        }
        ClusterIdentity identity = cluster.status()->identity;
        identity.environment = wanted.value_or(identity.environment);
        showEnvironment(session, identity);
    });
}

void showLease(Session& session, const service::ClusterStatus& status,
               const std::optional<platform::Lease>& lease)
{
    const QString& place = status.leaseNamespace;
    if (session.arguments().json()) {
        QJsonValue held = QJsonValue::Null;
        if (lease) {
            held = QJsonObject{{QStringLiteral("owner"), lease->owner},
                               {QStringLiteral("acquiredAt"), toIso(lease->acquiredAt)},
                               {QStringLiteral("expiresAt"), toIso(lease->expiresAt)},
                               {QStringLiteral("note"), lease->note}};
        }
        printJson({{QStringLiteral("cluster"), status.identity.name},
                   {QStringLiteral("leaseNamespace"), place},
                   {QStringLiteral("lease"), held}});
    } else {
        print(lease
                  ? Text::tr(
                        "The maintenance lease of %1 is in the namespace %2. %3 has held it for %4")
                        .arg(status.identity.name, place, lease->owner,
                             toDurationText(session.now() - lease->acquiredAt))
                  : Text::tr("The maintenance lease of %1 is in the namespace %2. It is not held")
                        .arg(status.identity.name, place));
    }
    session.end(kDone);
}

void leaseNamespace(Session& session)
{
    const QString wanted = session.arguments().positional(0);
    session.withCluster([&session, wanted](service::ClusterService& cluster) {
        // A move may be refused: the service checks who holds the lease in the current namespace.
        auto moved = wanted.isEmpty() ? ready<bool>(true) : cluster.setLeaseNamespace(wanted);
        session.whenReady<bool>(std::move(moved), [&session, &cluster](bool) {
            session.whenReady<service::StatusPtr>(
                cluster.refresh(), [&session, &cluster](const service::StatusPtr& status) {
                    session.whenReady<std::optional<platform::Lease>>(
                        cluster.platform().readLease({}),
                        [&session, status](const std::optional<platform::Lease>& lease) {
                            showLease(session, *status, lease);
                        });
                });
        });
    });
}

void sayConnected(Session& session, const ClusterIdentity& identity)
{
    service::ClusterService& cluster = *session.services().clusters().service(identity.id);
    const std::vector<service::HostReport>& hosts = session.hostReports();
    const systems::DefinitionPtr definition =
        hosts.empty() ? nullptr : cluster.platform().capabilities().definition;
    if (session.arguments().json()) {
        printJson({{QStringLiteral("hosts"),
                    definition ? hostReportsJson(*definition, cluster.clusterFile(), hosts)
                               : QJsonArray()},
                   {QStringLiteral("cluster"),
                    QJsonObject{{QStringLiteral("id"), identity.id.value},
                                {QStringLiteral("name"), identity.name},
                                {QStringLiteral("environment"), toString(identity.environment)}}}});
    } else {
        print(Text::tr("Connected to %1 (%2)").arg(identity.name, identity.id.value));
        if (definition) {
            printHostReports(*definition, cluster.clusterFile(), hosts, DefaultSettings::Hidden);
        }
        if (const Text hint = environmentHint(identity); !hint.isEmpty()) {
            print(hint);
        }
    }
    session.end(kDone);
}

void connectCluster(Session& session)
{
    if (namesFolder(session)) {
        connectFolder(session);
        return;
    }
    const auto wanted = environmentIn(session.arguments().value("--environment"));
    if (!wanted) {
        session.endWith(wanted.error());
        return;
    }
    session.connectReference(
        session.arguments().positional(0), [&session, wanted = *wanted](const ClusterId& id) {
            auto* cluster = session.services().clusters().service(id);
            if (auto kept = wanted ? cluster->setEnvironment(*wanted) : Result<void>(); !kept) {
                session.endWith(kept.error());
                return;
            }
            ClusterIdentity identity = cluster->status()->identity;
            identity.environment = wanted.value_or(identity.environment);
            sayIfUntested(session, *cluster);
            confirmVotersThen(session, *cluster, {session.arguments().value("--voters")},
                              [&session, identity] { sayConnected(session, identity); });
        });
}

} // namespace

Commands clusterCommands()
{
    return {
        {"clusters", "", Text::tr("List the connected clusters"), {}, inSession(listClusters)},
        {"clusters export",
         "",
         Text::tr("Write the clusters to a folder, without secrets, for colleagues to connect"),
         {kFolderOption},
         inSession(exportClusters)},
        {"clusters remove",
         "CLUSTER",
         Text::tr("Remove a cluster from Quorate, with its trusted certificates and password"),
         {},
         inSession(removeCluster)},
        {"connect",
         "[FILE|DIR|ADDRESS|HOST...]",
         Text::tr("Connect to a cluster and save it. Give --system and the hosts, as "
                  "[KIND=][USER@]HOST[:PORT], or a cluster file, a folder of them, or a practice "
                  "node's address"),
         {{"--environment", "NAME",
           Text::tr("the environment: production, staging, test or practice")},
          {"--voters", "NODE,...",
           Text::tr("confirm that these are all the voters (see: cluster voters)")},
          {"--system", "ID",
           Text::tr("the system that the hosts run (see: discover, system list)")},
          kSshConfigOption,
          kSettingOption,
          kHostsCaOption,
          {"--name", "NAME",
           Text::tr("the cluster's name (default: the system and the first host)")}},
         inSession(connectCluster)},
        {"cluster rename",
         "NAME",
         Text::tr("Change the cluster's name on this computer"),
         {},
         inSession(renameCluster)},
        {"cluster read-only",
         "on|off",
         Text::tr("Block or allow changes to the cluster"),
         {},
         inSession(setReadOnly)},
        {"cluster environment",
         "[NAME]",
         Text::tr("Show or set the cluster's environment: production, staging, test or practice"),
         {},
         inSession(environment)},
        {"cluster lease-namespace",
         "[NAME]",
         Text::tr(
             "Show the namespace and holder of the maintenance lease, or change the namespace"),
         {},
         inSession(leaseNamespace)},
    };
}

} // namespace quorate::ctl
