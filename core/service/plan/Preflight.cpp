// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/plan/Preflight.h"

#include "core/platform/feature/Inspections.h"
#include "core/procedure/Paths.h"
#include "core/procedure/load/LoaderChecks.h"
#include "core/procedure/plan/Revisions.h"
#include "core/run/HostChecks.h"
#include "core/service/plan/PlanNow.h"
#include "core/service/plan/RepositoryUpgrade.h"

#include <algorithm>

namespace quorate::service {
namespace {

/// The version that the procedure's parameter pins, where it installs no file.
Result<Version> pinnedVersion(const procedure::Procedure& procedure, const PlanRequest& request)
{
    const auto given = request.parameters.find(procedure.targetFrom);
    const auto spec = std::ranges::find(procedure.parameters, procedure.targetFrom,
                                        &procedure::ParameterSpec::id);
    const QString fallback = spec == procedure.parameters.end() ? QString() : spec->defaultValue;
    return procedure::runningVersionOf(given == request.parameters.end() ? fallback : given->second,
                                       procedure.runningVersion);
}

CheckResults clusterChecks(const procedure::Procedure& procedure, const PlanRequest& request,
                           const ClusterStatus& status, TimePoint now)
{
    procedure::CheckContext context;
    context.now = now;
    context.policy.reserve = request.reserve;
    context.policy.repairs = procedure.repairs;
    if (const auto pinned = pinnedVersion(procedure, request)) { // planning reports a bad value
        context.targetVersion = *pinned;
    }
    if (request.package) {
        context.package = request.package->id();
        context.packageSha256 = request.package->sha256;
        context.packageBytes = request.package->sizeBytes;
        context.targetVersion = request.package->manifest.version;
        context.behindInRevision = procedure::nodesBehind(*request.package, *status.snapshot);
    }
    return procedure::runChecks(procedure.checks, *status.snapshot, context);
}

procedure::CheckResult unplanned(const procedure::Procedure& procedure, const Error& why)
{
    return {procedure.id.value,
            Text::tr("The hosts are ready for \"%1\"").arg(procedure.title),
            Severity::Info,
            procedure::CheckOutcome::NotVerified,
            std::nullopt,
            why.message,
            why.cure};
}

procedure::CheckResult unavailableVersion(const Error& why)
{
    return {QStringLiteral("version-available"),
            Text::tr("Every host can get the new version"),
            Severity::Error,
            procedure::CheckOutcome::Failed,
            std::nullopt,
            why.message,
            why.cure};
}

/// Whether it can be run on any day: it needs no input, and is neither a recovery nor an outage.
bool isRoutine(const procedure::Procedure& procedure)
{
    return procedure.purpose == procedure::Purpose::Maintenance && !procedure.needsPackage
           && procedure.targetFrom.isEmpty() && !procedure.cutsUsersOff
           && std::ranges::none_of(procedure.parameters, &QString::isEmpty,
                                   &procedure::ParameterSpec::defaultValue);
}

/// Checks every host for a reboot, a backup and the steps of the routine procedures.
Async<CheckResults> routinePreflight(Context& context, const ProcedureLibrary& library,
                                     ClusterService& cluster, PlanRequest request)
{
    const StatusPtr status = cluster.status();
    procedure::Procedure general;
    general.checks = procedure::detail::generalChecks();
    CheckResults results = clusterChecks(general, request, *status, context.clock->now());
    if (!cluster.platform().offered<platform::Inspections>()) {
        return ready<CheckResults>(results);
    }
    std::vector<procedure::InspectionRequest> hosts;
    const bool takesBackups = cluster.platform().capabilities().can(act::TakeBackup{});
    for (const ClusterFileNode& node : cluster.clusterFile().nodes) {
        hosts.push_back({.node = node.id});
        if (kindOf(status->assessment.kinds, node.id).isUpgraded && takesBackups) {
            hosts.back().acts.emplace_back(act::TakeBackup{});
        }
    }
    for (const procedure::Procedure& each : library.procedures) {
        if (each.system != status->identity.system || !isRoutine(each)) {
            continue;
        }
        request.procedure = each.id;
        const auto plan = planNow(context, library, cluster, request);
        if (!plan) {
            results.push_back(unplanned(each, plan.error()));
            continue;
        }
        for (procedure::InspectionRequest& host : hosts) {
            std::ranges::copy(run::inspectionRequest(*plan, host.node).acts,
                              std::back_inserter(host.acts));
        }
    }
    for (procedure::InspectionRequest& host : hosts) {
        host.acts.emplace_back(act::Reboot{});
    }
    return inspectAll(context, cluster, hosts, results);
}

Async<CheckResults> procedurePreflight(Context& context, const ProcedureLibrary& library,
                                       ClusterService& cluster, const PlanRequest& request)
{
    const auto usable =
        library.usable(fittedRequest(request, library, *cluster.status()->snapshot).procedure);
    if (!usable) {
        return ready<CheckResults>(fail(usable.error()));
    }
    CheckResults results =
        clusterChecks(**usable, request, *cluster.status(), context.clock->now());
    if (cluster.platform().offered<platform::Inspections>()) {
        const auto plan = planNow(context, library, cluster, request);
        if (plan) {
            return inspectPlan(context, cluster, *plan, results);
        }
        results.push_back(unplanned(**usable, plan.error()));
    }
    return ready<CheckResults>(results);
}

} // namespace

Async<CheckResults> preflight(Context& context, const ProcedureLibrary& library,
                              ClusterService& cluster, const PlanRequest& request)
{
    if (request.procedure.isEmpty()) {
        return routinePreflight(context, library, cluster, request);
    }
    const Resolver<CheckResults> out;
    deliver(resolveVersion(context, library, cluster, request), &cluster,
            [=, &context, &cluster](const Result<ResolvedRequest>& resolved) {
                deliver(procedurePreflight(context, library, cluster,
                                           resolved ? resolved->request : request),
                        &cluster, [out, resolved](Result<CheckResults> results) {
                            if (results && !resolved) {
                                results->insert(results->begin(),
                                                unavailableVersion(resolved.error()));
                            }
                            out.resolve(results);
                        });
            });
    return out.future();
}

} // namespace quorate::service
