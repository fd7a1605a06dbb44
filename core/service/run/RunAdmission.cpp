// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/run/RunAdmission.h"

#include "core/os/Os.h"
#include "core/platform/LeaseRefusal.h"
#include "core/procedure/check/Checks.h"
#include "core/procedure/plan/Planner.h"
#include "core/service/cluster/StatusWords.h"
#include "core/service/run/PlanNow.h"
#include "core/service/run/UpgradeServiceImpl.h"

#include <QDir>

#include <algorithm>

namespace quorate::service {

namespace {

/// Backups are as private as the rest of the home folder.
Result<void> makePrivateFolder(const QString& path)
{
    if (path.isEmpty() || QDir(path).exists()) {
        return {};
    }
    if (!QDir().mkpath(path) || !os::makePrivate(path)) {
        return fail(ErrorKind::Storage, QStringLiteral("cannot-make-folder"),
                    Text::tr("Cannot create the folder %1").arg(path),
                    Text::tr("Choose another folder, or check its permissions"));
    }
    return {};
}

} // namespace

Result<void> RunAdmission::checkNoneActive(const ClusterId& cluster) const
{
    if (const auto active = m_book.activeInStore(cluster)) {
        return fail(ErrorKind::Precondition, QStringLiteral("run-active"),
                    Text::tr("Run %1 is still active on this cluster").arg(active->value),
                    Text::tr("Resume or cancel that run first"));
    }
    return {};
}

Result<void> RunAdmission::judgeRequest(const StartRequest& request)
{
    const procedure::Plan& plan = request.plan;
    ClusterService* service = m_registry.service(plan.cluster.id);
    if (!service) {
        return fail(unknownCluster(plan.cluster.id));
    }
    if (auto none = checkNoneActive(plan.cluster.id); !none) {
        return none;
    }
    if (service->status()->readOnly) {
        return fail(readOnlyError());
    }
    for (const procedure::PlanWarning& warning : plan.warnings) {
        const auto& accepted = request.acceptedWarnings;
        if (warning.severity != Severity::Info
            && std::ranges::find(accepted, warning.id) == accepted.end()) {
            return fail(
                ErrorKind::Precondition, QStringLiteral("warnings-not-accepted"),
                Text::tr("Warning %1 has not been accepted: %2").arg(warning.id, warning.text),
                Text::tr("Accept the warning, or fix its cause"));
        }
    }
    if (plan.cutsUsersOff && !request.consented) {
        return fail(ErrorKind::Precondition, QStringLiteral("no-consent"),
                    Text::tr("This plan disconnects users: %1").arg(plan.userImpact),
                    Text::tr("Confirm that users may be disconnected"));
    }
    return makePrivateFolder(plan.backupFolder);
}

Async<RunId> RunAdmission::start(StartRequest request)
{
    if (auto judged = judgeRequest(request); !judged) {
        return ready<RunId>(fail(std::move(judged).error()));
    }
    Resolver<RunId> out;
    if (request.plan.package) {
        verifyPackage(request, out);
    } else {
        runChecks(request, std::nullopt, out);
    }
    return out.future();
}

void RunAdmission::verifyPackage(const StartRequest& request, const Resolver<RunId>& out)
{
    const procedure::PlanPackage planned = *request.plan.package;
    deliver(inspectPlanned(m_pool, m_context, m_registry, planned, request.plan.cluster.id), this,
            [this, request, out, planned](Result<Package> package) {
                if (!package) {
                    out.resolve(fail(std::move(package).error()));
                } else if (package->sha256 != planned.sha256) {
                    out.resolve(fail(
                        ErrorKind::Precondition, QStringLiteral("package-changed"),
                        Text::tr("%1 has changed since the plan was created").arg(planned.path),
                        Text::tr("Restore the original file, or create a new plan")));
                } else {
                    runChecks(request, *std::move(package), out);
                }
            });
}

void RunAdmission::runChecks(const StartRequest& request, std::optional<Package> package,
                             const Resolver<RunId>& out)
{
    ClusterService* service = m_registry.service(request.plan.cluster.id);
    if (!service) {
        out.resolve(fail(unknownCluster(request.plan.cluster.id)));
        return;
    }
    auto fresh =
        andThen(service->platform().prepare({}), [service](bool) { return service->refresh(); });
    deliver(std::move(fresh), this,
            [this, service, request, package, out](const Result<StatusPtr>& status) {
                if (!status) {
                    out.resolve(fail(status.error()));
                    return;
                }
                if ((*status)->readOnly) { // set by another process
                    out.resolve(fail(readOnlyError()));
                    return;
                }
                if (auto refusal = platform::leaseRefusal(service->platform().capabilities())) {
                    out.resolve(fail(*std::move(refusal)));
                    return;
                }
                procedure::CheckContext context;
                context.now = m_context.clock->now();
                context.targetVersion = request.plan.targetVersion;
                context.policy = request.plan.policy;
                if (package) {
                    context.package = package->id();
                    context.packageSha256 = package->sha256;
                    context.packageBytes = package->sizeBytes;
                }
                TextList blocking;
                for (const auto& result :
                     procedure::runChecks(request.plan.checks, *(*status)->snapshot, context)) {
                    if (result.blocks()) {
                        blocking.append(result.text);
                    }
                }
                if (!blocking.isEmpty()) {
                    out.resolve(fail(
                        ErrorKind::Precondition, QStringLiteral("checks-failed"),
                        Text::join(blocking, "; "),
                        Text::tr("Fix these problems, then start again. No changes were made")));
                    return;
                }
                // After the checks, which explain a silent node better.
                const auto plan =
                    judgePlanNow(readProcedures(m_context), *service, request.plan, package);
                if (!plan) {
                    out.resolve(fail(plan.error()));
                    return;
                }
                StartRequest admitted = request;
                admitted.plan = *plan;
                const auto none = checkNoneActive(request.plan.cluster.id); // the checks took time
                out.resolve(none ? m_begin(admitted, package) : fail(none.error()));
            });
}

} // namespace quorate::service
