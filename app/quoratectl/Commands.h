// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Session.h"

namespace quorate::ctl {

/// Starts the session's command, which finishes by calling Session::end.
void startCommand(Session& session);

void listClusters(Session& session);
void removeCluster(Session& session);
void setReadOnly(Session& session);
void environment(Session& session);
void leaseNamespace(Session& session);
void connectCluster(Session& session);
void showStatus(Session& session);
void listNodes(Session& session);
void actOnNode(Session& session, Act act);
void drainNode(Session& session);
void actOnCluster(Session& session, Act act);
void listServices(Session& session);
void redeploy(Session& session);
void inspectPackage(Session& session);

/// Previews the change, asks for confirmation unless --yes is given, runs it and ends the session.
void carryOut(Session& session, service::ClusterService& cluster, const service::Change& change);
void listProducts(Session& session);
void addProducts(Session& session);
void removeProduct(Session& session);
void compareProducts(Session& session);
void showProperties(Session& session);
void setProperties(Session& session);
void setWebServer(Session& session);
void redeployService(Session& session);
void showLogs(Session& session);
void listBackups(Session& session);
void takeBackup(Session& session);
void pruneBackups(Session& session);
void showReplication(Session& session);
void setUpReplication(Session& session);
void takeReplicationApart(Session& session);
void listMembers(Session& session);
void joinMember(Session& session);
void removeMember(Session& session);
void replaceMember(Session& session);

void stagePackage(Session& session);
void listPackages(Session& session);
void showCertificateBoard(Session& session);
void checkCertificate(Session& session);
void applyCertificate(Session& session);
void restoreCertificate(Session& session);
void requestCertificate(Session& session);
void listRequests(Session& session);
void listProcedures(Session& session);
void makePlan(Session& session);
void simulatePlan(Session& session);
void startUpgrade(Session& session);
void listRuns(Session& session);
void showRun(Session& session);
void commandRun(Session& session, run::RunCommand command);
void restoredRun(Session& session);
void reportRun(Session& session);
void verifyEvidence(Session& session);

enum class From { Start, Command }; ///< right after a command, the run may still be paused
/// Shows a run's progress until it ends or waits for the user, then ends the session. Ctrl-C
/// requests a pause; a second Ctrl-C exits (the run can be resumed).
void followRun(Session& session, const RunId& id, From from);
/// For a run driven by another program: waits until that program picks up the answer to the current
/// manual step of `asked`, then ends the session.
void awaitTaken(Session& session, const run::RunView& asked);

} // namespace quorate::ctl
