// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"

#include "app/quoratectl/TerminalPrompter.h"
#include "app/quoratectl/commands/SystemCommands.h"

namespace quorate::ctl {
namespace {

using Start = std::function<void(Session&)>;

Start node(const Act& act)
{
    return [act](Session& session) { actOnNode(session, act); };
}

Start runCommand(run::RunCommand command)
{
    return [command](Session& session) { commandRun(session, command); };
}

const QHash<QString, Start> kStarts{
    {QStringLiteral("clusters"), listClusters},
    {QStringLiteral("clusters remove"), removeCluster},
    {QStringLiteral("connect"), connectCluster},
    {QStringLiteral("system list"), listSystems},
    {QStringLiteral("system new"), newSystem},
    {QStringLiteral("system check"), checkSystem},
    {QStringLiteral("system try"), trySystem},
    {QStringLiteral("status"), showStatus},
    {QStringLiteral("nodes"), listNodes},
    {QStringLiteral("cluster read-only"), setReadOnly},
    {QStringLiteral("cluster environment"), environment},
    {QStringLiteral("cluster lease-namespace"), leaseNamespace},
    {QStringLiteral("node cordon"), node(act::Cordon{})},
    {QStringLiteral("node uncordon"), node(act::Resume{})},
    {QStringLiteral("node drain"), drainNode},
    {QStringLiteral("node resume"), node(act::Resume{})},
    {QStringLiteral("node reboot"), node(act::Reboot{})},
    {QStringLiteral("node shutdown"), node(act::Shutdown{})},
    {QStringLiteral("node clear-logs"), node(act::ClearLogs{})},
    {QStringLiteral("services"), listServices},
    {QStringLiteral("redeploy"), redeploy},
    {QStringLiteral("product list"), listProducts},
    {QStringLiteral("product add"), addProducts},
    {QStringLiteral("product remove"), removeProduct},
    {QStringLiteral("product parity"), compareProducts},
    {QStringLiteral("service list"), listServices},
    {QStringLiteral("service properties"), showProperties},
    {QStringLiteral("service set"), setProperties},
    {QStringLiteral("service front"), setWebServer},
    {QStringLiteral("service redeploy"), redeployService},
    {QStringLiteral("service logs"), showLogs},
    {QStringLiteral("backup list"), listBackups},
    {QStringLiteral("backup take"), takeBackup},
    {QStringLiteral("backup prune"), pruneBackups},
    {QStringLiteral("replication show"), showReplication},
    {QStringLiteral("replication set-up"), setUpReplication},
    {QStringLiteral("replication take-apart"), takeReplicationApart},
    {QStringLiteral("member list"), listMembers},
    {QStringLiteral("member join"), joinMember},
    {QStringLiteral("member remove"), removeMember},
    {QStringLiteral("member replace"), replaceMember},
    {QStringLiteral("package inspect"), inspectPackage},
    {QStringLiteral("package stage"), stagePackage},
    {QStringLiteral("package list"), listPackages},
    {QStringLiteral("procedures"), listProcedures},
    {QStringLiteral("plan"), makePlan},
    {QStringLiteral("simulate"), simulatePlan},
    {QStringLiteral("upgrade"), startUpgrade},
    {QStringLiteral("run list"), listRuns},
    {QStringLiteral("run show"), showRun},
    {QStringLiteral("run resume"), runCommand(run::RunCommand::Resume)},
    {QStringLiteral("run pause"), runCommand(run::RunCommand::Pause)},
    {QStringLiteral("run cancel"), runCommand(run::RunCommand::Cancel)},
    {QStringLiteral("run retry"), runCommand(run::RunCommand::RetryStep)},
    {QStringLiteral("run skip"), runCommand(run::RunCommand::SkipStep)},
    {QStringLiteral("run confirm"), runCommand(run::RunCommand::ConfirmDone)},
    {QStringLiteral("run deny"), runCommand(run::RunCommand::ConfirmNotDone)},
    {QStringLiteral("run restored"), restoredRun},
    {QStringLiteral("run report"), reportRun},
    {QStringLiteral("cert board"), showCertificateBoard},
    {QStringLiteral("cert check"), checkCertificate},
    {QStringLiteral("cert apply"), applyCertificate},
    {QStringLiteral("cert restore"), restoreCertificate},
    {QStringLiteral("cert request"), requestCertificate},
    {QStringLiteral("cert requests"), listRequests},
    {QStringLiteral("verify"), verifyEvidence},
};

} // namespace

void startCommand(Session& session)
{
    const auto found = kStarts.constFind(session.arguments().command());
    if (found == kStarts.constEnd()) {
        session.endWith(makeError(ErrorKind::Internal, QStringLiteral("no-command"),
                                  QStringLiteral("This command does nothing")));
        return;
    }
    session.services().setPrompter(terminalPrompter(session.arguments(), &session));
    if (const auto accepted = acceptKnownSystem(session); !accepted) {
        session.endWith(accepted.error());
        return;
    }
    (*found)(session);
}

} // namespace quorate::ctl
