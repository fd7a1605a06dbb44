// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"
#include "app/quoratectl/commands/PackageOptions.h"
#include "app/quoratectl/commands/PlanFile.h"
#include "app/quoratectl/commands/updates/UpdatesCommand.h"
#include "core/base/PlainFile.h"
#include "core/procedure/Duration.h"
#include "core/procedure/Words.h"
#include "core/procedure/check/Checks.h"
#include "core/procedure/plan/PlannedUpdates.h"
#include "core/procedure/plan/Planner.h"
#include "core/report/ChangeRequest.h"
#include "core/service/cluster/Systems.h"
#include "core/service/plan/SavedPlan.h"

#include <QDateTime>
#include <QJsonArray>

#include <algorithm>

namespace quorate::ctl {
namespace {

Result<QString> ticketOf(const Arguments& arguments, const QString& fallback = {})
{
    return procedure::checkedTicket(arguments.value("--ticket", fallback))
        .map_error([](const Error& error) { return usage(error.message, error.cure); });
}

Result<int> reserveOf(const Arguments& arguments)
{
    bool isNumber = false;
    const QString text = arguments.value("--reserve", QStringLiteral("0"));
    const int reserve = text.toInt(&isNumber);
    if (!isNumber || reserve < 0) {
        return fail(usage(Text::tr("--reserve needs a number of voters, not \"%1\"").arg(text)));
    }
    return reserve;
}

std::vector<NodeId> nodesOf(const Arguments& arguments)
{
    std::vector<NodeId> nodes;
    for (const QString& list : arguments.values("--nodes")) {
        for (const QString& name : list.split(QLatin1Char(','), Qt::SkipEmptyParts)) {
            nodes.push_back(NodeId{name.trimmed()});
        }
    }
    return nodes;
}

void writePlan(Session& session, const procedure::Plan& plan)
{
    const QByteArray text = procedure::toYaml(plan);
    const QString path = session.arguments().outputFile();
    if (!path.isEmpty()) {
        if (auto saved = savePlainFile(path, text); !saved) {
            session.endWith(saved.error());
            return;
        }
    }
    if (session.arguments().json()) {
        printJson(procedure::toJson(plan));
    } else if (path.isEmpty()) {
        printLines(QString::fromUtf8(text).trimmed());
    } else {
        print(Text::tr("%1: %n steps, about %2, hash %3", "%1: %n step, about %2, hash %3",
                       plan.steps.size())
                  .arg(path, toDurationText(procedure::roundedUp(plan.expectedDuration())),
                       procedure::planHash(plan)));
        printPlanWarnings(plan);
        printUpdates(procedure::plannedUpdates(plan));
    }
    if (const Text advice = procedure::snapshotAdvice(plan); !advice.isEmpty()) {
        printError(advice);
    }
    session.end(kDone);
}

/// A time without a zone is local time.
Result<std::optional<TimePoint>> windowEndOf(const Arguments& arguments, const char* option)
{
    if (!arguments.has(option)) {
        return std::nullopt;
    }
    const QString text = arguments.value(option).trimmed();
    const QDateTime at = QDateTime::fromString(text, Qt::ISODate);
    if (!at.isValid() || !text.contains(u':')) {
        return fail(usage(
            Text::tr("%1 needs a date and a time, not \"%2\"").arg(QLatin1String(option), text),
            Text::tr(
                "For example, \"2027-03-31 22:00\" for local time or 2027-03-31T22:00Z for UTC")));
    }
    return TimePoint(Millis(at.toMSecsSinceEpoch()));
}

Result<service::PlanRequest> planRequestOf(const Arguments& arguments)
{
    auto parameters = parametersOf(arguments);
    const auto reserve = reserveOf(arguments);
    if (!parameters || !reserve) {
        return fail(parameters ? reserve.error() : parameters.error());
    }
    const auto start = windowEndOf(arguments, "--earliest-start");
    const auto end = windowEndOf(arguments, "--latest-end");
    if (!start || !end) {
        return fail(start ? end.error() : start.error());
    }
    service::PlanRequest request;
    request.procedure = ProcedureId{arguments.value("--procedure")};
    request.backupFolder = arguments.value("--backup-folder");
    request.reserve = *reserve;
    request.parameters = *std::move(parameters);
    request.nodes = nodesOf(arguments);
    request.window = {*start, *end};
    request.pausesAtNoReturn = arguments.has("--pause-at-no-return");
    return ticketOf(arguments).map([&request](const QString& ticket) {
        request.ticket = ticket;
        return request;
    });
}

void showMethods(Session& session, const std::vector<procedure::Method>& methods)
{
    const auto word = [](const std::optional<bool>& trait) {
        return !trait ? Text(QStringLiteral("-")) : *trait ? Text::tr("yes") : Text::tr("no");
    };
    const auto flag = [](const std::optional<bool>& trait) {
        return trait ? QJsonValue(*trait) : QJsonValue();
    };
    QJsonArray list;
    std::vector<TextList> rows;
    TextList reasons;
    for (const procedure::Method& each : methods) {
        const std::optional<bool> fits =
            each.needsInput ? std::nullopt : std::optional(each.fits());
        const Text reason = each.refusal ? describe(*each.refusal) : Text();
        list.append(
            QJsonObject{{QStringLiteral("id"), each.id.value},
                        {QStringLiteral("title"), each.title.english()},
                        {QStringLiteral("fits"), flag(fits)},
                        {QStringLiteral("reason"), reason.english()},
                        {QStringLiteral("servesUsers"), each.servesUsers},
                        {QStringLiteral("keepsCluster"), flag(each.keepsCluster)},
                        {QStringLiteral("skipsVersions"), flag(each.skipsVersions)},
                        {QStringLiteral("durationMs"),
                         each.duration ? QJsonValue(double(each.duration->count())) : QJsonValue()},
                        {QStringLiteral("durationMeasured"), each.isMeasured}});
        rows.push_back({each.id.value, word(fits), word(each.servesUsers), word(each.keepsCluster),
                        word(each.skipsVersions),
                        each.duration ? toDurationText(procedure::roundedUp(*each.duration))
                                      : QStringLiteral("-")});
        if (each.refusal) {
            reasons.append(Text::layout("%1: %2").arg(each.id.value, reason));
        }
    }
    if (session.arguments().json()) {
        printJson({{QStringLiteral("methods"), list}});
    } else {
        printTable({Text::tr("ID"), Text::tr("APPLICABLE"), Text::tr("SERVES USERS"),
                    Text::tr("KEEPS CLUSTER"), Text::tr("SKIPS VERSIONS"), Text::tr("DURATION")},
                   rows);
        std::ranges::for_each(reasons, print);
    }
    session.end(kDone);
}

void compareMethods(Session& session)
{
    withPlanRequest(session, [&session](const service::PlanRequest& request) {
        session.whenReady<std::vector<procedure::Method>>(
            session.services().upgrades().compare(request),
            [&session](const auto& methods) { showMethods(session, methods); });
    });
}

QJsonArray parametersJson(const procedure::Procedure& procedure)
{
    QJsonArray list;
    for (const procedure::ParameterSpec& one : procedure.parameters) {
        list.append(
            QJsonObject{{QStringLiteral("id"), one.id},
                        {QStringLiteral("type"), procedure::parameterTypeWords().at(int(one.type))},
                        {QStringLiteral("title"), one.title.english()},
                        {QStringLiteral("default"), one.defaultValue}});
    }
    return list;
}

void showSummary(Session& session, const simulate::Summary& summary, bool isBlocked)
{
    if (session.arguments().json()) {
        QJsonArray violations;
        for (const simulate::Violation& one : summary.violations) {
            violations.append(QJsonObject{{QStringLiteral("invariant"), one.invariant},
                                          {QStringLiteral("seed"), QString::number(one.seed)},
                                          {QStringLiteral("trace"), one.trace},
                                          {QStringLiteral("sentence"), one.sentence.english()}});
        }
        printJson({{QStringLiteral("runs"), summary.runs},
                   {QStringLiteral("succeeded"), summary.succeeded},
                   {QStringLiteral("waitedForPerson"), summary.waitedForPerson},
                   {QStringLiteral("failed"), summary.failed},
                   {QStringLiteral("marginLowest"), summary.marginLowest},
                   {QStringLiteral("marginLowestWithFaults"), summary.marginLowestWithFaults},
                   {QStringLiteral("durationExpectedMs"), double(summary.durationExpected.count())},
                   {QStringLiteral("durationP90Ms"), double(summary.durationP90.count())},
                   {QStringLiteral("violations"), violations},
                   {QStringLiteral("stop"), summary.stop.english()},
                   {QStringLiteral("sentence"), summary.sentence.english()}});
    } else {
        print(summary.sentence);
        print(Text::tr("Succeeded: %1. Needed an operator: %2. Failed: %3. Duration: about %4 "
                       "(90th percentile: %5)")
                  .arg(summary.succeeded)
                  .arg(summary.waitedForPerson)
                  .arg(summary.failed)
                  .arg(toDurationText(summary.durationExpected),
                       toDurationText(summary.durationP90)));
        if (!summary.stop.isEmpty()) {
            print(Text::sentences({summary.stop}));
        }
        for (const simulate::Violation& one : summary.violations) {
            print(Text::sentences({one.sentence}));
            printLines(Text::tr("VIOLATION %1 (seed %2)\n%3")
                           .arg(one.invariant)
                           .arg(one.seed)
                           .arg(one.trace));
        }
    }
    session.end(summary.violations.empty() && !summary.cannotSucceed && !isBlocked ? kDone
                                                                                   : kRefused);
}

} // namespace

void withPlanRequest(Session& session, const std::function<void(const service::PlanRequest&)>& next)
{
    session.withCluster([&session, next](service::ClusterService& cluster) {
        const ClusterId id = cluster.status()->identity.id;
        const auto finish = [&session, next, id](std::optional<Package> package) {
            auto request = planRequestOf(session.arguments());
            if (!request) {
                session.endWith(request.error());
                return;
            }
            request->cluster = id;
            request->package = std::move(package);
            next(*request);
        };
        if (session.arguments().has("--package")) {
            session.whenReady<Package>(
                inspectGiven(session, session.arguments().values("--package"), id), finish);
        } else {
            finish(std::nullopt);
        }
    });
}

const procedure::CheckSpec* snapshotCheckOf(const procedure::Plan& plan)
{
    const auto found =
        std::ranges::find(plan.checks, QLatin1String("snapshot-taken"), &procedure::CheckSpec::id);
    return found == plan.checks.end() ? nullptr : &*found;
}

Result<procedure::Plan> readPlan(const QString& path, const Arguments& arguments)
{
    auto plan = service::readPlan(path);
    if (!plan) {
        return plan;
    }
    const auto ticket = ticketOf(arguments, plan->ticket);
    const auto start = windowEndOf(arguments, "--earliest-start");
    if (!ticket || !start) {
        return fail(ticket ? start.error() : ticket.error());
    }
    plan->ticket = *ticket;
    return start->has_value() ? procedure::withStart(*plan, *start, SystemClock().now()) : plan;
}

namespace {

int writeChangeRequest(const Arguments& arguments)
{
    const auto refuse = [&arguments](const Error& error) {
        sayError(error, arguments.json());
        return exitCodeOf(error, arguments.command());
    };
    const QString path = arguments.outputFile();
    if (path.isEmpty()) {
        return refuse(usage(Text::tr("change-request needs -o FILE"),
                            Text::tr("Use a name that ends in .pdf or .html")));
    }
    const auto plan = readPlan(arguments.positional(0), arguments);
    if (!plan) {
        return refuse(plan.error());
    }
    if (const auto saved = report::saveChangeRequest(path, *plan, SystemClock().now()); !saved) {
        const Error& error = saved.error();
        return refuse(error.code == u"unknown-format" ? usage(error.message, error.cure) : error);
    }
    const QString hash = procedure::planHash(*plan);
    if (arguments.json()) {
        printJson({{QStringLiteral("file"), path},
                   {QStringLiteral("planHash"), hash},
                   {QStringLiteral("ticket"), plan->ticket}});
    } else {
        print(Text::tr("%1: change request for the plan with hash %2").arg(path, hash));
    }
    return kDone;
}

void listProcedures(Session& session)
{
    const auto show = [&session](const std::vector<SystemKind>& systems) {
        QJsonArray list;
        std::vector<TextList> rows;
        for (const SystemKind& system : systems) {
            for (const procedure::Procedure& one :
                 session.services().upgrades().procedures(system)) {
                list.append(QJsonObject{
                    {QStringLiteral("id"), one.id.value},
                    {QStringLiteral("title"), one.title.english()},
                    {QStringLiteral("system"), toString(one.system)},
                    {QStringLiteral("cutsUsersOff"), one.cutsUsersOff},
                    {QStringLiteral("userImpact"), one.userImpact.english()},
                    {QStringLiteral("needsPackage"), one.needsPackage},
                    {QStringLiteral("parameters"), parametersJson(one)},
                    {QStringLiteral("source"),
                     QStringLiteral("%1, %2").arg(one.sourceDocument, one.sourceSection)}});
                rows.push_back({one.id.value, displayName(one.system), one.title});
            }
        }
        if (session.arguments().json()) {
            printJson({{QStringLiteral("procedures"), list}});
        } else {
            printTable({Text::tr("ID"), Text::tr("SYSTEM"), Text::tr("TITLE")}, rows);
        }
        for (const Error& error : session.services().upgrades().procedureErrors()) {
            reportError(error, QStringLiteral("quoratectl: "));
        }
        session.end(session.services().upgrades().procedureErrors().empty() ? kDone : kRefused);
    };
    if (session.arguments().has("--cluster")) {
        session.withCluster([show](service::ClusterService& cluster) {
            show({cluster.status()->identity.system});
        });
    } else {
        std::vector all{SystemKind::Mss, SystemKind::Cm, SystemKind::Generic};
        for (const auto& entry : session.services().systems().list()) {
            all.push_back({entry.id});
        }
        show(all);
    }
}

void makePlan(Session& session)
{
    if (!session.arguments().has("--procedure")) {
        session.endWith(usage(Text::tr("plan needs --procedure ID")));
        return;
    }
    withPlanRequest(session, [&session](const service::PlanRequest& request) {
        session.whenReady<procedure::Plan>(
            session.services().upgrades().plan(request),
            [&session](const procedure::Plan& plan) { writePlan(session, plan); });
    });
}

void simulatePlan(Session& session)
{
    auto plan = service::readPlan(session.arguments().positional(0));
    if (!plan) {
        session.endWith(plan.error());
        return;
    }
    simulate::Options options;
    bool runsGood = true;
    bool seedGood = true;
    options.runs =
        session.arguments().value("--runs", QString::number(options.runs)).toInt(&runsGood);
    options.seed =
        session.arguments().value("--seed", QString::number(options.seed)).toULongLong(&seedGood);
    if (!runsGood || !seedGood || options.runs < 1) {
        session.endWith(usage(
            Text::tr("--runs and --seed must be whole numbers, and --runs must be at least 1")));
        return;
    }
    const std::vector<Error> blockers = service::admissionOf(*plan).blockers;
    session.whenReady<simulate::Summary>(
        session.services().upgrades().simulate(*std::move(plan), options, {}),
        [&session, blockers](const simulate::Summary& summary) {
            for (const Error& blocker : blockers) {
                reportError(blocker, QStringLiteral("quoratectl: "));
            }
            showSummary(session, summary, !blockers.empty());
        });
}

} // namespace

Result<std::map<QString, QString>> parametersOf(const Arguments& arguments)
{
    std::map<QString, QString> parameters;
    for (const QString& given : arguments.values("--param")) {
        const qsizetype equals = given.indexOf(QLatin1Char('='));
        if (equals < 1) {
            return fail(usage(Text::tr("--param needs NAME=VALUE, not \"%1\"").arg(given)));
        }
        if (!parameters.try_emplace(given.left(equals), given.mid(equals + 1)).second) {
            return fail(
                usage(Text::tr("--param %1 is specified more than once").arg(given.left(equals))));
        }
    }
    return parameters;
}

Commands planCommands()
{
    const OptionSpec parameterOption{"--param", "NAME=VALUE",
                                     Text::tr("set a procedure parameter (may be repeated)")};
    return {
        {"procedures",
         "",
         Text::tr("List all procedures, or those for one cluster"),
         {},
         inSession(listProcedures)},
        {"methods",
         "",
         Text::tr("Compare the cluster's procedures and show which ones apply"),
         {kPackageOption, parameterOption, kSha256Option, kKeyringOption, kPackageVersionOption},
         inSession(compareMethods)},
        {"plan",
         "",
         Text::tr("Create a plan"),
         {{"--procedure", "ID", Text::tr("the procedure to use (see: quoratectl procedures)")},
          kPackageOption,
          kOutputOption,
          kTicketOption,
          {"--reserve", "N",
           Text::tr("voters that must stay ready in addition to the quorum (default 0)")},
          {"--backup-folder", "DIR", Text::tr("the folder to download backups to")},
          parameterOption,
          {"--earliest-start", "TIME",
           Text::tr("start of the maintenance window; the run waits until then")},
          {"--latest-end", "TIME",
           Text::tr("end of the maintenance window; no node is started that would finish later")},
          {"--pause-at-no-return", "",
           Text::tr("pause before the first step that cannot be rolled back")},
          {"--nodes", "A,B", Text::tr("only these nodes (for procedures that install nothing)")},
          kSha256Option,
          kKeyringOption,
          kPackageVersionOption},
         inSession(makePlan)},
        {"change-request",
         "PLAN",
         Text::tr("Write a plan's summary and runbook for a change board"),
         {{"-o", "FILE", Text::tr("the .pdf or .html file to write"), Value::OutputFile},
          kTicketOption,
          kStartOption},
         writeChangeRequest,
         Home::Unused},
        {"simulate",
         "PLAN",
         Text::tr("Simulate a plan on a model cluster with random faults"),
         {{"--runs", "N", Text::tr("number of simulated runs (default 200)")},
          {"--seed", "S", Text::tr("random seed for the faults (default 1)")}},
         inSession(simulatePlan)},
    };
}

} // namespace quorate::ctl
