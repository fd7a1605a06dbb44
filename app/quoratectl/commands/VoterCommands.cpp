// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/commands/VoterCommands.h"

#include "app/quoratectl/Commands.h"
#include "core/service/connection/ConfirmedVoters.h"

#include <QJsonArray>

namespace quorate::ctl {
namespace {

void showVoters(Session& session, const service::ClusterStatus& status)
{
    QStringList names;
    for (const quorum::VoterVerdict& verdict : status.assessment.verdicts) {
        names.append(verdict.name);
    }
    const Text confirmed = service::assumedVoters(*status.snapshot).confirmed;
    const bool isKnown = status.assessment.oldestInput && status.assessment.proofMissing.isEmpty();
    const QString source = !confirmed.isEmpty() ? QStringLiteral("confirmed")
                           : isKnown            ? QStringLiteral("reported")
                                                : QStringLiteral("assumed");
    const QString list = names.join(QStringLiteral(", "));
    if (session.arguments().json()) {
        printJson({{QStringLiteral("cluster"), status.identity.name},
                   {QStringLiteral("voters"), QJsonArray::fromStringList(names)},
                   {QStringLiteral("source"), source}});
    } else if (!confirmed.isEmpty()) {
        print(Text::layout("%1 (%2)").arg(list, confirmed));
    } else if (isKnown) {
        print(Text::tr("%1 (reported by the cluster)").arg(list));
    } else {
        print(Text::tr("%1 (assumed; there may be more)").arg(list));
        if (const Text hint = votersHint(status); !hint.isEmpty()) {
            print(hint);
        }
    }
    session.end(kDone);
}

void clusterVoters(Session& session)
{
    const bool withdraws = session.arguments().has("--withdraw");
    if (withdraws && !session.arguments().positionals().isEmpty()) {
        session.endWith(usage(Text::tr("Specify either nodes or --withdraw, not both")));
        return;
    }
    session.withCluster([&session, withdraws](service::ClusterService& cluster) {
        if (const auto kept = withdraws ? cluster.confirmVoters({}) : Result<void>(); !kept) {
            session.endWith(kept.error());
            return;
        }
        confirmVotersThen(session, cluster, session.arguments().positionals(), [&] {
            session.whenReady<service::StatusPtr>(
                cluster.refresh(),
                [&session](const service::StatusPtr& status) { showVoters(session, *status); });
        });
    });
}

} // namespace

void confirmVotersThen(Session& session, service::ClusterService& cluster, const QStringList& names,
                       const std::function<void()>& then)
{
    const QStringList each = names.join(u' ').replace(u',', u' ').split(u' ', Qt::SkipEmptyParts);
    if (each.isEmpty()) {
        then();
        return;
    }
    session.whenReady<service::StatusPtr>(
        cluster.refresh(), [&session, &cluster, each, then](const service::StatusPtr&) {
            if (const auto kept = cluster.confirmVoters(each); !kept) {
                session.endWith(kept.error());
                return;
            }
            then();
        });
}

Text votersHint(const service::ClusterStatus& status)
{
    const service::VoterList voters = service::assumedVoters(*status.snapshot);
    return voters.needsConfirmation()
               ? Text::tr("If you are sure that etcd has no other members, confirm the voters: "
                          "quoratectl --cluster %1 cluster voters %2")
                     .arg(status.identity.id.value, voters.names.join(u' '))
               : Text();
}

Commands voterCommands()
{
    return {{"cluster voters",
             "[NODE...]",
             Text::tr("Show the voters, or confirm that these nodes are the only voters"),
             {{"--withdraw", "", Text::tr("withdraw the confirmation")}},
             inSession(clusterVoters)}};
}

} // namespace quorate::ctl
