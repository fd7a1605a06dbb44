// SPDX-License-Identifier: GPL-3.0-or-later
// The options from which a plan is requested or read.
#include "app/quoratectl/commands/PackageOptions.h"
#include "app/quoratectl/commands/PlanFile.h"
#include "core/service/plan/SavedPlan.h"

#include <QDateTime>
#include <QRegularExpression>

#include <algorithm>

#include <set>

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

/// Whether the local clock shows this time twice, or skips it.
bool isUnclearLocalTime(const QString& text)
{
    const QDateTime shown = QDateTime::fromString(text + u'Z', Qt::ISODate);
    std::set<int> offsets;
    for (const int days : {-1, 1}) {
        const int offset = shown.addDays(days).toLocalTime().offsetFromUtc();
        if (shown.addSecs(-offset).toLocalTime().offsetFromUtc() == offset) {
            offsets.insert(offset);
        }
    }
    return shown.isValid() && offsets.size() != 1;
}

/// A time without a zone is local time.
Result<std::optional<TimePoint>> windowEndOf(const Arguments& arguments, const char* option)
{
    if (!arguments.has(option)) {
        return std::nullopt;
    }
    const QString text = arguments.value(option).trimmed();
    const QDateTime at = QDateTime::fromString(text, Qt::ISODate);
    if (at.timeSpec() == Qt::LocalTime && isUnclearLocalTime(text)) {
        return fail(usage(Text::tr("The clocks change at \"%1\", so that time occurs twice or not "
                                   "at all")
                              .arg(text),
                          Text::tr("Add its offset from UTC, as in 2027-10-31T02:30+02:00")));
    }
    if (!at.isValid() || !text.contains(u':')) {
        return fail(usage(
            Text::tr("%1 needs a date and a time, not \"%2\"").arg(QLatin1String(option), text),
            Text::tr(
                "For example, \"2027-03-31 22:00\" for local time or 2027-03-31T22:00Z for UTC")));
    }
    return TimePoint(Millis(at.toMSecsSinceEpoch()));
}

Result<void> checkExclusions(const Arguments& arguments)
{
    static const QRegularExpression pattern(QStringLiteral(R"(\A[\w*?[][\w.+*?[\]!-]*\z)"));
    for (const QString& given : arguments.values("--exclude")) {
        if (!given.contains(pattern)) {
            return fail(usage(
                Text::tr("--exclude needs one package name or pattern, not \"%1\"").arg(given)));
        }
    }
    return {};
}

} // namespace

Result<service::PlanRequest> planRequestOf(const Arguments& arguments)
{
    if (const auto usable = checkExclusions(arguments); !usable) {
        return fail(usable.error());
    }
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
    request.securityOnly = arguments.has("--security-only");
    request.excluded = arguments.values("--exclude");
    return ticketOf(arguments).map([&request](const QString& ticket) {
        request.ticket = ticket;
        return request;
    });
}

Result<service::PlanRequest> upgradeRequestOf(const Arguments& arguments)
{
    if (arguments.has("--to")
        && (arguments.value("--to").trimmed().isEmpty() || arguments.has("--package"))) {
        return fail(usage(
            Text::tr("--to needs a version or \"latest\", and cannot be combined with --package")));
    }
    if (arguments.has("--component") && (!arguments.has("--to") || arguments.has("--procedure"))) {
        return fail(
            usage(Text::tr("--component needs --to, and cannot be combined with --procedure")));
    }
    return planRequestOf(arguments).map([&arguments](service::PlanRequest request) {
        request.to = arguments.value("--to").trimmed();
        request.component = arguments.value("--component");
        request.rehearses = arguments.has("--rehearse");
        return request;
    });
}

std::vector<OptionSpec> planOptions()
{
    return {{"--procedure", "ID", Text::tr("the procedure to use (see: quoratectl procedures)")},
            kTicketOption,
            {"--reserve", "N",
             Text::tr("voters that must stay ready in addition to the quorum (default 0)")},
            {"--backup-folder", "DIR", Text::tr("the folder to download backups to")},
            kParameterOption,
            {"--earliest-start", "TIME",
             Text::tr("start of the maintenance window; the run waits until then")},
            {"--latest-end", "TIME",
             Text::tr("end of the maintenance window; no node is started that would finish later")},
            {"--pause-at-no-return", "",
             Text::tr("pause before the first step that cannot be rolled back")},
            {"--nodes", "A,B", Text::tr("only these nodes (not for an upgrade)")}};
}

std::vector<OptionSpec> upgradeOptions()
{
    return {{"--to", "VERSION",
             Text::tr("a version in the hosts' repositories, or latest for the newest of the "
                      "installed series that their pins and priorities allow")},
            {"--component", "NAME",
             Text::tr("the component that --to is for (see: quoratectl updates)")},
            kPackageOption,
            kSha256Option,
            kKeyringOption,
            kPackageVersionOption};
}

std::vector<OptionSpec> patchOptions()
{
    return {{"--security-only", "",
             Text::tr("only security updates (exit code 3 if a repository does not mark them)")},
            {"--exclude", "PATTERN",
             Text::tr("hold back the packages with such names (may be repeated)")}};
}

std::vector<OptionSpec> joinedOptions(std::initializer_list<std::vector<OptionSpec>> groups)
{
    std::vector<OptionSpec> all;
    for (const std::vector<OptionSpec>& group : groups) {
        std::ranges::copy(group, std::back_inserter(all));
    }
    return all;
}

void withPlanRequest(Session& session, const std::function<void(const service::PlanRequest&)>& next,
                     RequestReader read)
{
    session.withCluster([&session, next, read](service::ClusterService& cluster) {
        const ClusterId id = cluster.status()->identity.id;
        const auto finish = [&session, next, read, id](std::optional<Package> package) {
            auto request = read(session.arguments());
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

} // namespace quorate::ctl
