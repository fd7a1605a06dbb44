// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"
#include "app/quoratectl/commands/ChangeCommands.h"
#include "app/quoratectl/commands/Follow.h"
#include "app/quoratectl/commands/PackageOptions.h"
#include "app/quoratectl/commands/PlanFile.h"
#include "app/quoratectl/commands/RunChoice.h"
#include "app/quoratectl/commands/updates/DirectRuns.h"
#include "app/quoratectl/commands/updates/UpdatesCommand.h"
#include "core/domain/ClusterSize.h"
#include "core/domain/Hooks.h"
#include "core/procedure/Duration.h"
#include "core/procedure/NodeTargets.h"
#include "core/procedure/plan/PlanSummary.h"
#include "core/procedure/plan/PlannedUpdates.h"
#include "core/procedure/plan/Planner.h"
#include "core/service/cluster/CheckVerdict.h"
#include "core/service/cluster/Environments.h"
#include "core/service/cluster/KnownClusters.h"
#include "core/service/plan/SavedPlan.h"
#include "core/service/run/KeptEndings.h"
#include "core/service/run/Rollback.h"

#include <QDir>

#include <algorithm>

namespace quorate::ctl {
namespace {

/// A failed warning check is only printed, because scripts must keep working.
void sayAdmitted(const service::Admission& admission, const QStringList& known,
                 const std::vector<procedure::CheckSpec>& repeatedLater)
{
    for (const service::Consent& consent : admission.consents) {
        if (consent.kind == service::Consent::Kind::Check && !known.contains(consent.id)) {
            printError(Text::tr("Warning %1: %2").arg(consent.id, consent.text));
            if (std::ranges::count(repeatedLater, consent.id, &procedure::CheckSpec::id) > 0) {
                printError(Text::tr("The run will stop at this warning. Fix its cause before the "
                                    "start, or schedule the run with --accept %1.")
                               .arg(consent.id));
            }
        }
    }
    for (const Text& notice : admission.notices) {
        printError(Text::tr("Note: %1").arg(notice));
    }
}

bool isNameConfirmed(Session& session, const ClusterIdentity& cluster)
{
    const QString typed = session.arguments().value("--confirm");
    const auto* known = session.services().clusters().service(cluster.id);
    return typed == cluster.name
           || (known != nullptr && service::isNameOf(known->clusterFile(), typed));
}

void startAdopted(Session& session, Result<procedure::Plan> plan)
{
    if (!plan) {
        session.endWith(plan.error());
        return;
    }
    const Arguments& arguments = session.arguments();
    if (plan->package) {
        service::relocate(*plan->package, arguments.values("--package"));
        const Text cure = Text::tr("Specify it with --package FILE, or put it next to the plan");
        if (const auto present = service::checkPresent(*plan->package, cure); !present) {
            session.endWith(present.error());
            return;
        }
    }
    if (const QString folder = arguments.value("--backup-folder"); !folder.isEmpty()) {
        procedure::setBackupFolder(*plan, QDir::cleanPath(QDir().absoluteFilePath(folder)));
    }
    if (!arguments.json()) {
        print(Text::tr("Plan hash: %1").arg(procedure::planHash(*plan)));
        if (plan->plannedFor && plan->plannedFor->name != plan->cluster.name) {
            print(Text::tr("The plan's cluster, %1, is connected here as %2.")
                      .arg(plan->plannedFor->name, plan->cluster.name));
        }
    }
    startPlan(session, *plan);
}

void finishUpgrade(Session& session);

void startUpgrade(Session& session)
{
    if (session.arguments().has("--finish")) {
        finishUpgrade(session);
        return;
    }
    if (!session.arguments().has("--plan")) {
        upgradeDirectly(session);
        return;
    }
    if (!session.arguments().has("--yes")) {
        session.endWith(usage(Text::tr("upgrade needs --plan FILE, and --yes to confirm")));
        return;
    }
    for (const char* option : {"--to", "--component", "--sha256", "--keyring", "--package-version",
                               "--procedure", "--reserve", "--param", "--latest-end",
                               "--pause-at-no-return", "--nodes", "--rehearse"}) {
        if (session.arguments().has(option)) {
            session.endWith(
                usage(Text::tr("%1 cannot change a saved plan").arg(QLatin1String(option))));
            return;
        }
    }
    const auto plan = readPlan(session.arguments().value("--plan"), session.arguments());
    if (!plan) {
        session.endWith(plan.error());
        return;
    }
    const QString home = QDir(session.arguments().home()).absolutePath();
    if (!session.arguments().has("--cluster") && session.arguments().access() == nullptr) {
        startAdopted(session, service::adoptPlan(*plan, session.services().clusters(), home));
        return;
    }
    session.withCluster([&session, home, plan = *plan](service::ClusterService& cluster) {
        startAdopted(session, service::adoptPlan(plan, cluster, home));
    });
}

/// The preview has the notes of the checks, such as the files that will be reverted.
void confirmWithNotes(Session& session, const service::PlanRequest& request,
                      const procedure::Plan& plan)
{
    using Checks = std::vector<procedure::CheckResult>;
    if (session.arguments().has("--yes")) {
        confirmPlan(session, plan);
        return;
    }
    deliver(session.services().upgrades().check(request), &session,
            [&session, plan](const Result<Checks>& checks) {
                const auto found =
                    service::checkFindings(checks.value_or(Checks()), Severity::Warning);
                for (const Text& note :
                     checks ? found.risks + found.notices : TextList{checks.error().message}) {
                    printError(Text::tr("Note: %1").arg(note));
                }
                if (checks && !service::checksAllow(*checks)) {
                    printError(service::checksSummary(*checks));
                }
                confirmPlan(session, plan);
            });
}

void finishUpgrade(Session& session)
{
    for (const char* option : {"--to", "--package", "--plan", "--procedure", "--rehearse"}) {
        if (session.arguments().has(option)) {
            session.endWith(
                usage(Text::tr("--finish cannot be combined with %1").arg(QLatin1String(option))));
            return;
        }
    }
    withPlanRequest(session, [&session](service::PlanRequest request) {
        const auto ending = service::endingRequest(
            session.services().runs(), session.services().upgrades(),
            session.services().clusters().service(request.cluster)->status()->identity,
            service::KeptEnding::Finish);
        if (!ending) {
            session.endWith(ending.error());
            return;
        }
        request.procedure = ending->procedure;
        request.ticket = request.ticket.isEmpty() ? ending->ticket : request.ticket;
        session.whenReady<procedure::Plan>(session.services().upgrades().plan(request),
                                           [&session, request](const procedure::Plan& plan) {
                                               confirmWithNotes(session, request, plan);
                                           });
    });
}

void planRollback(Session& session)
{
    const bool isDirect = session.arguments().command() == u"rollback";
    if (const auto last = chosenRun(session);
        isDirect && last && !*last && session.arguments().positionals().isEmpty()) {
        endWithNothingToDo(session, Text::tr("This computer has no run to roll back. A colleague's "
                                             "run must be taken over first."));
        return;
    }
    const auto view = chosenRunOrEnd(session);
    if (!view) {
        return;
    }
    auto request = service::rollbackRequest(session.services().runs(),
                                            session.services().upgrades(), view->id);
    const auto given = planRequestOf(session.arguments());
    if (!request && isDirect && request.error().code == u"nothing-to-roll-back") {
        endWithNothingToDo(session,
                           Text::sentences({request.error().message, request.error().cure}));
        return;
    }
    if (!request || !given) {
        session.endWith(given ? request.error() : given.error());
        return;
    }
    for (const auto& [name, value] : given->parameters) {
        request->parameters[name] = value;
    }
    request->reserve = given->reserve;
    request->window = given->window;
    request->ticket = given->ticket.isEmpty() ? request->ticket : given->ticket;
    session.progress().announce(Text::tr("Creating the plan"));
    const auto plan = [&session, request](std::optional<Package> package) {
        service::PlanRequest asked = *request;
        asked.package = std::move(package);
        session.whenReady<procedure::Plan>(session.services().upgrades().plan(asked),
                                           [&session, asked](const procedure::Plan& made) {
                                               confirmWithNotes(session, asked, made);
                                           });
    };
    if (session.arguments().has("--package")) {
        session.whenReady<Package>(
            inspectGiven(session, session.arguments().values("--package"), request->cluster), plan);
    } else {
        plan(std::nullopt);
    }
}

void rollBackRun(Session& session)
{
    if (session.arguments().access() == nullptr) {
        planRollback(session);
    } else {
        session.withCluster([&session](service::ClusterService&) { planRollback(session); });
    }
}

} // namespace

void startPlan(Session& session, const procedure::Plan& plan, const Sequel& sequel)
{
    if (service::countsAsProduction(plan.cluster.environment)
        && !isNameConfirmed(session, plan.cluster)
        && service::endsKeeping(session.services().upgrades(), plan)) {
        session.endWith(
            usage(Text::tr("In production, this must be confirmed with the cluster's name"),
                  Text::tr("Confirm with --confirm %1").arg(plan.cluster.name)));
        return;
    }
    if (plan.purpose == procedure::Purpose::Restore && !isNameConfirmed(session, plan.cluster)) {
        session.endWith(usage(Text::tr("A restore must be confirmed with the cluster's name"),
                              Text::tr("Confirm with --confirm %1").arg(plan.cluster.name)));
        return;
    }
    if (auto* cluster = session.services().clusters().service(plan.cluster.id)) {
        cluster->setForeground(false); // the run has polls of its own
    }
    session.progress().announce(Text::tr("Checking the cluster and simulating the plan"));
    session.whenReady<RunId>(
        session.services().runs().start(startRequestOf(session, plan)),
        [&session, plan, sequel](const RunId& id) {
            const service::RunViewPtr view = session.services().runs().view(id);
            if (const Text notice = view ? service::rewordingNotice(plan, view->planHash) : Text();
                !notice.isEmpty()) {
                printError(Text::tr("Note: %1").arg(notice));
            }
            followRun(session, id, From::Start, sequel);
        });
}

void printPlanWarnings(const procedure::Plan& plan)
{
    for (const procedure::PlanWarning& warning : plan.warnings) {
        print((warning.severity == Severity::Info ? Text::tr("  note %1: %2")
                                                  : Text::tr("  warning %1: %2"))
                  .arg(warning.id, warning.text));
    }
    QMap<QString, QStringList> hooks;
    for (const procedure::PlanStep& step : plan.steps) {
        if (step.node && isHook(step.act) && hookId(*commandIn(step.act)) != kAllHooks) {
            hooks[hookId(*commandIn(step.act))].append(step.node->value);
        }
    }
    for (auto hook = hooks.begin(); hook != hooks.end(); ++hook) {
        hook->removeDuplicates();
        print(Text::tr("  hook %1: on %2").arg(hook.key(), nodeList(*hook)));
    }
}

bool isPlanConfirmed(Session& session, const procedure::Plan& plan)
{
    session.progress().show({});
    if (!session.arguments().json()) {
        const procedure::PlanSummary summary = procedure::summarise(plan);
        printHead(
            Text::join({summary.title, plan.installs() ? plan.procedureTitle : Text()}, " · "));
        print(Text::tr("Order: %1").arg(summary.order));
        print(Text::tr("Users: %1").arg(summary.users));
        print(Text::tr("If it fails: %1").arg(summary.ifItFails));
        printPlanWarnings(plan);
        printUpdates(procedure::plannedUpdates(plan));
    }
    if (session.arguments().has("--yes")) {
        return true;
    }
    // Scripts may use `run rollback` and `task run` as previews, also on a terminal.
    if (isTerminal() && !session.arguments().json()
        && !session.arguments().command().contains(u' ')) {
        return isTypedYes(session, Text::tr("Start this run on %1").arg(plan.cluster.name));
    }
    session.endWith(
        usage(Text::tr("Nothing was changed"), Text::tr("To start this run, add --yes")));
    return false;
}

void confirmPlan(Session& session, const procedure::Plan& plan)
{
    if (isPlanConfirmed(session, plan)) {
        startPlan(session, plan);
    }
}

service::StartRequest startRequestOf(Session& session, const procedure::Plan& plan)
{
    const QStringList accepted = session.arguments().values("--accept");
    service::StartRequest request;
    request.plan = plan;
    request.consented = session.arguments().has("--yes");
    request.startedBy = session.services().userName();
    request.acceptedWarnings.assign(accepted.begin(), accepted.end());
    if (const auto upgrade = session.services().runs().view(
            plan.rollsBack)) { // they were accepted for the way there
        std::ranges::copy(upgrade->acceptedWarnings, std::back_inserter(request.acceptedWarnings));
    }
    QStringList known = accepted;
    if (const auto* check = snapshotCheckOf(plan);
        check != nullptr && !accepted.contains(check->id)) {
        printError(Text::tr("Warning: you have not confirmed with --accept %1 that snapshots "
                            "exist. Without them, this upgrade cannot be rolled back.")
                       .arg(check->id));
        known.append(check->id);
    }
    const auto later = session.now() < plan.window.earliestStart
                           ? plan.checks
                           : std::vector<procedure::CheckSpec>();
    request.onAdmitted = [known, later](const service::Admission& admission) {
        sayAdmitted(admission, known, later);
    };
    request.overrides = session.arguments().values("--override");
    return request;
}

Commands upgradeCommands()
{
    const std::vector<OptionSpec> starting{kYesOption, kAcceptOption, kOverrideOption,
                                           kReportOption};
    std::vector<OptionSpec> back =
        joinedOptions({starting,
                       planOptions(),
                       {{"--package", "FILE",
                         Text::tr("the staged former package, if the vendor's procedure needs it")},
                        kConfirmOption}});
    std::erase_if(back, [](const OptionSpec& option) { // the upgrade decides these
        return QByteArrayList{"--procedure", "--nodes", "--backup-folder", "--pause-at-no-return"}
            .contains(option.name);
    });
    const Text rollsBack = Text::tr("Roll back an upgrade that has stopped or finished");
    return {
        {"upgrade", "", Text::tr("Upgrade to a version or a package, or run a saved plan"),
         joinedOptions(
             {upgradeOptions(),
              {{"--plan", "FILE", Text::tr("the plan file")},
               {"--rehearse", "", Text::tr("only rehearse the upgrade to a new major version")},
               {"--finish", "",
                Text::tr("finish an upgrade that has kept a node, after which it cannot be rolled "
                         "back")},
               kConfirmOption},
              starting,
              planOptions()}),
         inSession(startUpgrade)},
        {"patch", "",
         Text::tr("Install the hosts' operating system updates, and reboot where needed"),
         joinedOptions({patchOptions(), starting, planOptions()}), inSession(patchHosts)},
        {"rollback", "[RUN]", rollsBack, back, inSession(rollBackRun)},
        {"run rollback", "[RUN]", rollsBack, back, inSession(rollBackRun)},
    };
}

} // namespace quorate::ctl
