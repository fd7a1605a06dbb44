// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/commands/updates/DirectRuns.h"

#include "app/quoratectl/commands/PackageOptions.h"
#include "app/quoratectl/commands/PlanFile.h"
#include "core/service/cluster/StatusWords.h"
#include "core/service/plan/Patching.h"
#include "core/service/team/OtherRuns.h"

#include <algorithm>

namespace quorate::ctl {
namespace {

using procedure::Plan;
using procedure::Procedure;
using StagedFiles = std::vector<StagedPackage>;

service::StatusPtr statusFor(Session& session, const service::PlanRequest& request)
{
    return session.services().clusters().service(request.cluster)->status();
}

bool hasNothingToDo(const Error& refusal, const service::PlanRequest& request,
                    const ClusterSnapshot& snapshot)
{
    if (refusal.code != u"package-not-newer" || !request.package) {
        return refusal.code == u"up-to-date";
    }
    return std::ranges::none_of(
        snapshot.nodes, [&target = request.package->manifest.version](const NodeRecord& node) {
            return node.last && node.last->self.version > target;
        });
}

/// "Nothing to do" would be no answer while a run has stopped half-way.
std::optional<Error> obstacleTo(Session& session, const service::PlanRequest& request)
{
    if (const auto active = session.services().runs().activeRun(request.cluster)) {
        return makeError(ErrorKind::Precondition, QStringLiteral("run-active"),
                         Text::tr("Run %1 is still active on this cluster").arg(active->value),
                         Text::tr("Resume or cancel that run first"));
    }
    const service::StatusPtr status = statusFor(session, request);
    return status->readOnly ? service::readOnlyError()
                            : service::otherRunRefusal(*status, otherRunOf(*status));
}

void runPlanned(Session& session, const service::PlanRequest& request, const Plan& plan)
{
    if (!isPlanConfirmed(session, plan)) {
        return;
    }
    if (std::ranges::count(plan.warnings, service::kUnclassified, &procedure::PlanWarning::id)
        > 0) {
        session.noteDoubt();
    }
    if (!request.package) {
        startPlan(session, plan);
        return;
    }
    session.progress().announce(Text::tr("Staging the package"));
    session.whenReady<StagedFiles>(
        stageEverywhere(session, *statusFor(session, request), *request.package),
        [&session, plan](const StagedFiles&) { startPlan(session, plan); });
}

void planAndRun(Session& session, const service::PlanRequest& request, bool mayRehearse = true);

void rehearseFirst(Session& session, const service::PlanRequest& request)
{
    service::PlanRequest rehearsal = request;
    rehearsal.rehearses = true;
    session.whenReady<Plan>(session.services().upgrades().plan(rehearsal), [&session, request](
                                                                               const Plan& plan) {
        if (isPlanConfirmed(session, plan)) {
            startPlan(session, plan, [&session, request] { planAndRun(session, request, false); });
        }
    });
}

void planAndRun(Session& session, const service::PlanRequest& request, bool mayRehearse)
{
    if (const auto obstacle = obstacleTo(session, request)) {
        session.endWith(*obstacle);
        return;
    }
    deliver(session.services().upgrades().plan(request), &session,
            [&session, request, mayRehearse](const Result<Plan>& plan) {
                if (const auto obstacle =
                        obstacleTo(session, request)) { // the hosts have been asked now
                    session.endWith(*obstacle);
                } else if (plan) {
                    runPlanned(session, request, *plan);
                } else if (mayRehearse && plan.error().code == u"not-rehearsed") {
                    rehearseFirst(session, request);
                } else if (hasNothingToDo(plan.error(), request,
                                          *statusFor(session, request)->snapshot)) {
                    endWithNothingToDo(session, plan.error().message);
                } else {
                    session.endWith(plan.error());
                }
            });
}

/// The system's standard upgrade, or else its only one that takes a package.
Result<ProcedureId> procedureForPackage(const std::vector<Procedure>& all,
                                        const ClusterIdentity& cluster)
{
    QStringList ids;
    for (const Procedure& each : all) {
        if (each.needsPackage && each.purpose == procedure::Purpose::Maintenance
            && !each.isDowngrade
            && (each.platform.isEmpty() || each.platform == cluster.platform)) {
            ids.append(each.id.value);
        }
    }
    const QString standard = cluster.system.id + QLatin1String("-upgrade");
    if (ids.contains(standard) || ids.size() == 1) {
        return ProcedureId{ids.size() == 1 ? ids.first() : standard};
    }
    return fail(
        usage(Text::tr("This system has no standard procedure for that"),
              Text::tr("Choose one with --procedure ID. To compare them, use quoratectl methods")));
}

} // namespace

void endWithNothingToDo(Session& session, const Text& why)
{
    const Text sentence = Text::sentences({Text::tr("Nothing to do"), why});
    if (session.arguments().json()) {
        printJson({{QStringLiteral("result"), QStringLiteral("nothing-to-do")},
                   {QStringLiteral("sentence"), sentence.english()}});
    } else {
        print(sentence);
    }
    session.end(kDone);
}

void upgradeDirectly(Session& session)
{
    const bool usesRepository = session.arguments().has("--to");
    if (!usesRepository && !session.arguments().has("--package")) {
        session.endWith(
            usage(Text::tr("upgrade needs --plan FILE, --to VERSION or --package FILE")));
        return;
    }
    session.progress().announce(
        usesRepository ? Text::tr("Refreshing the package indexes and creating the plan")
                       : Text::tr("Creating the plan"));
    const auto upgrade = [&session](service::PlanRequest request) {
        if (request.package && request.procedure.isEmpty()) {
            const ClusterIdentity cluster = statusFor(session, request)->identity;
            const auto id = procedureForPackage(
                session.services().upgrades().procedures(cluster.system), cluster);
            if (!id) {
                session.endWith(id.error());
                return;
            }
            request.procedure = *id;
        }
        planAndRun(session, request);
    };
    withPlanRequest(session, upgrade, upgradeRequestOf);
}

void patchHosts(Session& session)
{
    session.progress().announce(Text::tr("Refreshing the package indexes and creating the plan"));
    withPlanRequest(session, [&session](service::PlanRequest request) {
        const SystemKind system = statusFor(session, request)->identity.system;
        if (request.procedure.isEmpty()) {
            request.procedure = service::patchProcedureOf(system);
        }
        const QString ifNeeded = QStringLiteral("reboot-if-needed");
        for (const Procedure& each : session.services().upgrades().procedures(system)) {
            if (each.id == request.procedure
                && std::ranges::count(each.parameters, ifNeeded, &procedure::ParameterSpec::id)
                       > 0) {
                request.parameters.try_emplace(ifNeeded, QStringLiteral("true"));
            }
        }
        planAndRun(session, request);
    });
}

} // namespace quorate::ctl
