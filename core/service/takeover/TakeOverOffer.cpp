// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/takeover/TakeOverOffer.h"

#include "core/domain/FindStaged.h"
#include "core/run/Checkpoint.h"
#include "core/service/change/BackupChanges.h"
#include "core/service/change/Obstacle.h"
#include "core/service/cluster/StatusWords.h"
#include "core/service/plan/PlanNow.h"
#include "core/service/plan/SavedPlan.h"

namespace quorate::service {
namespace {

constexpr qsizetype kAcceptedDigestDigits = 20;

/// The plan's commands and the keys of its jobs contain the first operator's names for the hosts.
Result<void> checkSameHostNames(const OtherRun& other)
{
    TextList renamed;
    for (const auto& [theirs, ours] : other.names) {
        if (theirs != ours) {
            renamed.append(Text::tr("%1 instead of %2").arg(theirs.value, ours.value));
        }
    }
    if (renamed.isEmpty()) {
        return {};
    }
    return fail(
        ErrorKind::Precondition, QStringLiteral("other-host-names"),
        Text::tr("Run %1 uses other names for the hosts: %2")
            .arg(other.id().value, Text::list(renamed)),
        Text::tr("Connect with those names, adding them to your SSH configuration if necessary"));
}

/// A host must not choose which files are read or written here.
procedure::Plan withLocalPaths(procedure::Plan plan, const QString& home)
{
    procedure::setBackupFolder(plan, backupFolder(home, plan.cluster));
    if (plan.package) {
        plan.package->path.clear();
        for (VendorFile& file : plan.package->files) {
            file.path.clear();
        }
    }
    return plan;
}

Text stagedPackageNotice(const procedure::Plan& plan, const ClusterSnapshot& snapshot)
{
    QStringList lacking;
    for (const NodeId& id : plan.order) {
        const NodeRecord& node = *snapshot.node(id);
        if (node.isReachable() && node.last->self.version != plan.targetVersion
            && findStaged(node.last->self.stagedPackages, plan.package->id, plan.package->sha256)
                   == nullptr) {
            lacking.append(id.value);
        }
    }
    return (lacking.isEmpty()
                ? Text::tr("The run uses the package %1 that is staged on the hosts (SHA-256 %2)")
                : Text::tr("%1 no longer has the package %2 (SHA-256 %3). The run will stop there "
                           "until you stage it again")
                      .arg(Text::list(lacking)))
        .arg(plan.package->id.value,
             QString::fromLatin1(plan.package->sha256.toHex().left(kAcceptedDigestDigits)));
}

void addTakeOverNotices(TakeOverOffer& offer, const ClusterSnapshot& snapshot, TimePoint now)
{
    const OtherRun& other = *offer.run;
    for (const NodeRecord& node : snapshot.nodes) {
        if (node.error && !node.isUnknown() && node.id != offer.silentPeer) {
            offer.notices.append(Text::tr("%1 cannot be reached").arg(node.name));
        }
    }
    if (offer.differences.empty()) {
        offer.notices.append(
            Text::tr("The plan's commands and checks match the definition on this computer"));
    }
    if (offer.plan.package) {
        offer.notices.append(stagedPackageNotice(offer.plan, snapshot));
    }
    if (const QStringList checks = run::overridesIn(other.record.checkpoint); !checks.isEmpty()) {
        offer.notices.append(Text::tr("%1 had overridden these checks, which now apply again: %2")
                                 .arg(other.record.epoch.by,
                                      checks.join(QStringLiteral(", ")).left(kRecordTextMax)));
    }
    if (other.leaseUntil > now) {
        offer.notices.append(
            Text::tr("Quorate first waits about %1 for the lease to expire")
                .arg(toDurationText(std::chrono::ceil<Seconds>(*other.leaseUntil - now))));
    }
    offer.notices.append(Text::tr("After the take-over, the hosts refuse all commands of run %1. "
                                  "Completed steps are not repeated")
                             .arg(other.id().value));
}

} // namespace

Result<void> TakeOverOffer::allows(const TakeOverRequest& request) const
{
    if (!differences.empty() && !request.accepted.contains(differencesId)) {
        return fail(
            ErrorKind::Precondition, QStringLiteral("plan-differs"),
            Text::tr("The plan on the hosts differs from the definition on this computer"),
            Text::tr("Review the differences with %1, and accept them only if you trust them")
                .arg(run->record.epoch.by));
    }
    if (!silentPeer.isEmpty() && !request.hostsOff.contains(silentPeer.value)) {
        return fail(
            ErrorKind::Precondition, QStringLiteral("peer-not-confirmed"),
            Text::tr(
                "%1 does not respond, so the previous coordinator may still be able to change it")
                .arg(silentPeer.value),
            Text::tr("Restore the connection to it, or turn it off and confirm that it is off"));
    }
    return {};
}

Result<OtherRunPtr> runToTakeOver(const Context& context, const ClusterStatus& status,
                                  const RunId& id)
{
    const OtherRunPtr other = id.isEmpty() ? otherRunOf(status) : otherRunOf(status, id);
    if (auto obstacle =
            obstacleTo(status, ownRunOf(context, status.identity.id), {.other = true})) {
        return fail(*std::move(obstacle));
    }
    if (!other) {
        return fail(ErrorKind::NotFound, QStringLiteral("run-unknown"),
                    id.isEmpty()
                        ? Text::tr("No responding host of %1 has a record of an unfinished run")
                              .arg(status.identity.name)
                        : Text::tr("No responding host of %1 has a record of run %2")
                              .arg(status.identity.name, id.value),
                    Text::tr("Check the cluster's status and its list of runs"));
    }
    if (!other->isUnderWay() || !other->problem.isEmpty()) {
        return fail(ErrorKind::Precondition, QStringLiteral("not-offered"), other->headline(),
                    other->record.scheduledFor
                        ? Text::tr("A run that has not begun cannot be taken over. Discard it, and "
                                   "start or schedule your own")
                        : other->advice());
    }
    return checkSameHostNames(*other).map([&other] { return OtherRunPtr(other); });
}

Result<TakeOverOffer> takeOverOffer(const Context& context, ClusterService& cluster,
                                    const OtherRunPtr& other, const QByteArray& planText)
{
    const auto plan =
        procedure::recordedPlanFrom(planText, QStringLiteral("plan.yaml"))
            .map_error([](Error error) {
                error.message =
                    Text::tr("The plan on the hosts cannot be read: %1").arg(error.message);
                error.cure = Text::tr("Use the same version of Quorate as your colleague, or "
                                      "discard the run and plan again");
                return error;
            })
            .and_then([&](const procedure::Plan& read) {
                return adoptPlan(read, cluster, context.home);
            });
    if (!plan) {
        return fail(plan.error());
    }
    TakeOverOffer offer{.run = other, .plan = withLocalPaths(*plan, context.home)};
    const auto differences = differencesNow(context, cluster, offer.plan);
    if (!differences) {
        return fail(differences.error());
    }
    offer.differences = *differences;
    const QString digest = procedure::planHash(offer.plan);
    if (digest != other->record.planHash) {
        offer.differences.push_back(
            {Text::tr("The plan was edited after the run began, so its hash has changed"),
             {QLatin1String("- ") + other->record.planHash, QLatin1String("+ ") + digest}});
    }
    offer.differencesId = QLatin1String("plan-") + digest.left(kAcceptedDigestDigits);
    const SnapshotPtr snapshot = cluster.status()->snapshot;
    const ClusterFile file = cluster.clusterFile();
    for (const NodeRecord& node : snapshot->nodes) {
        if (file.nodes.size() == 2 && !node.address.isEmpty() && node.error && !node.isUnknown()
            && (node.error->kind == ErrorKind::Transport
                || node.error->kind == ErrorKind::Timeout)) {
            offer.silentPeer = node.id;
        }
    }
    addTakeOverNotices(offer, *snapshot, context.clock->now());
    return offer;
}

} // namespace quorate::service
