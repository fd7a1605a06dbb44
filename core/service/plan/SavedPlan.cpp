// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/plan/SavedPlan.h"

#include "core/base/PlainFile.h"
#include "core/domain/PlatformFacts.h"
#include "core/procedure/plan/Planner.h"
#include "core/service/change/BackupChanges.h"
#include "core/service/cluster/Account.h"
#include "core/store/Store.h"

#include <QDir>

#include <algorithm>

namespace quorate::service {
namespace {

constexpr qint64 kPlanFileBytesMax = 16LL * 1024 * 1024; ///< docs/limits.md

QStringList plannedHosts(const procedure::Plan& plan)
{
    QStringList names;
    for (const auto& [node, version] : plan.sourceVersions) {
        names.append(node.value);
    }
    return names;
}

/// A cluster's ID comes from the addresses that it was first connected with, and stays when its
/// hosts are edited. So either side may have an older one.
bool isPlannedCluster(const procedure::Plan& plan, const ClusterId& id, const ClusterFile& file)
{
    const ClusterIdentity planned = plan.plannedFor.value_or(plan.cluster);
    if (file.system != planned.system || file.platform != planned.platform) {
        return false;
    }
    if (id == planned.id) {
        return true;
    }
    if (!factsOf(planned.platform).usesSsh) { // such clusters may even share their addresses
        return false;
    }
    QStringList hosts;
    QStringList addresses;
    for (const ClusterFileNode& node : file.nodes) {
        hosts.append(node.id.value);
        addresses.append(addressText(node.address));
    }
    return clusterIdOf(file) == planned.id
           || (std::ranges::is_permutation(hosts, plannedHosts(plan))
               && addresses.contains(planned.address));
}

Text connectAsPlanned(const procedure::Plan& plan)
{
    return Text::tr(
               "Connect to its nodes by the names that the plan uses (%1), or create a new plan")
        .arg(plannedHosts(plan).join(QStringLiteral(", ")));
}

/// Whether the backup folder is the default of another home, or a colleague's that is missing here.
bool hasForeignFolder(const procedure::Plan& plan, const ClusterIdentity& author,
                      const QString& home)
{
    const QString& folder = plan.backupFolder;
    if (plan.plannedFor && !QFileInfo(folder).isWritable()
        && !QFileInfo(QFileInfo(folder).path()).isWritable()) {
        return true;
    }
    const QString inHome = backupFolder({}, author);
    if (!folder.endsWith(inHome)) {
        return false;
    }
    const QDir other(folder.chopped(inHome.size()) + u'/');
    return other != QDir(home)
           && (!other.isReadable() || other.exists(QLatin1String(store::kStoreName)));
}

} // namespace

Result<procedure::Plan> readPlan(const QString& path)
{
    auto plan = readPlainFile(path, kPlanFileBytesMax).and_then([&path](const QByteArray& text) {
        return procedure::planFromYaml(text, path);
    });
    if (plan && plan->package && !checkPresent(*plan->package, {})) {
        procedure::PlanPackage beside = *plan->package;
        relocate(beside, {QFileInfo(path).dir().filePath(QFileInfo(beside.path).fileName())});
        if (checkPresent(beside, {})) {
            plan->package = beside;
        }
    }
    return plan;
}

Result<procedure::Plan> adoptPlan(procedure::Plan plan, ClusterService& cluster,
                                  const QString& home)
{
    const ClusterIdentity author = plan.cluster;
    const ClusterIdentity planned = plan.plannedFor.value_or(author);
    ClusterIdentity here = cluster.status()->identity;
    if (!isPlannedCluster(plan, here.id, cluster.clusterFile())) {
        return fail(ErrorKind::Precondition, QStringLiteral("other-cluster"),
                    Text::tr("The plan is for %1 (%2), not for %3 (%4)")
                        .arg(planned.name, planned.address, here.name, here.address),
                    connectAsPlanned(plan));
    }
    if (here.environment == Environment::Production && planned.environment != here.environment
        && planned.environment != Environment::Untagged) {
        return fail(
            ErrorKind::Precondition, QStringLiteral("other-cluster"),
            Text::tr("The plan is for the environment \"%1\", but %2 is a production cluster")
                .arg(toString(planned.environment), here.name),
            Text::tr("Create a plan for this cluster"));
    }
    here.rules = planned.rules; // admission compares these with the local definition
    here.definitionSha256 = planned.definitionSha256;
    plan.cluster = here;
    plan.plannedFor = here == planned ? std::nullopt : std::optional(planned);
    if (hasForeignFolder(plan, author, home)) {
        procedure::setBackupFolder(plan, backupFolder(home, here));
    }
    return plan;
}

Result<procedure::Plan> adoptPlan(const procedure::Plan& plan, ClusterRegistry& clusters,
                                  const QString& home)
{
    std::vector<ClusterId> ids = clusters.clusters();
    ids.insert(ids.begin(), plan.cluster.id);
    for (const ClusterId& id : ids) {
        if (const store::ClusterProfile* profile = clusters.profile(id);
            profile != nullptr && isPlannedCluster(plan, id, profile->file)) {
            return adoptPlan(plan, *clusters.service(id), home);
        }
    }
    return fail(
        ErrorKind::NotFound, QStringLiteral("cluster-unknown"),
        Text::tr("The plan is for the cluster %1, which is not connected").arg(plan.cluster.name),
        connectAsPlanned(plan));
}

QString reportedIdOf(ClusterService& cluster)
{
    const StatusPtr status = cluster.status();
    QStringList ids{cluster.platform().capabilities().clusterId};
    for (const NodeRecord& node : status->snapshot->nodes) {
        ids.append(node.isReachable() ? node.last->cluster.clusterKey : QString());
    }
    ids.removeAll(QString());
    ids.removeDuplicates();
    return ids.size() == 1 ? ids.first() : QString();
}

Result<void> checkReportedId(const procedure::Plan& plan, ClusterService& cluster)
{
    const QString id = reportedIdOf(cluster);
    if (plan.reportedId.isEmpty() || id.isEmpty() || id == plan.reportedId
        || plan.purpose != procedure::Purpose::Maintenance) {
        return {};
    }
    return fail(ErrorKind::Precondition, QStringLiteral("other-cluster"),
                Text::tr("The plan is for a cluster with the ID %1, but %2 reports %3")
                    .arg(plan.reportedId, plan.cluster.name, id),
                Text::tr("Check that these are the right hosts. If the cluster was rebuilt or "
                         "restored, create a new plan"));
}

Text rewordingNotice(const procedure::Plan& saved, const QString& hash)
{
    const QString approved = procedure::planHash(saved);
    return approved == hash ? Text()
                            : Text::tr("The procedure's instructions have been reworded. The steps "
                                       "are the same, but the run has the hash %1 instead of %2.")
                                  .arg(hash, approved);
}

QStringList pathsOf(const procedure::PlanPackage& package)
{
    QStringList paths;
    std::ranges::transform(package.files, std::back_inserter(paths), &VendorFile::path);
    return paths.isEmpty() ? QStringList(package.path) : paths;
}

void relocate(procedure::PlanPackage& package, const QStringList& paths)
{
    if (paths.isEmpty()) {
        return;
    }
    const QFileInfo first(package.files.empty() ? paths.last() : paths.first());
    for (VendorFile& file : package.files) {
        const auto named = std::ranges::find(
            paths, file.name, [](const QString& path) { return QFileInfo(path).fileName(); });
        file.path = named != paths.end()        ? QFileInfo(*named).absoluteFilePath()
                    : package.files.size() == 1 ? first.absoluteFilePath()
                                                : first.absoluteDir().filePath(file.name);
    }
    package.path = package.files.empty() ? first.absoluteFilePath() : package.files.front().path;
}

Result<void> checkPresent(const procedure::PlanPackage& package, const Text& cure)
{
    for (const QString& path : pathsOf(package)) {
        if (!QFileInfo::exists(path)) {
            return fail(
                ErrorKind::Storage, QStringLiteral("cannot-read"),
                Text::tr("The plan's package file %1 was not found on this computer").arg(path),
                cure);
        }
    }
    return {};
}

} // namespace quorate::service
