// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/commands/LogCommands.h"

#include "app/quoratectl/commands/meter/MeterOptions.h"
#include "core/product/LogText.h"
#include "core/service/cluster/LogReading.h"

namespace quorate::ctl {
namespace {

QJsonArray logLinesJson(const std::vector<product::LogLine>& lines)
{
    QJsonArray list;
    for (const product::LogLine& line : lines) {
        list.append(QJsonObject{{QStringLiteral("at"), toIso(line.at)},
                                {QStringLiteral("source"), line.source},
                                {QStringLiteral("text"), line.text},
                                {QStringLiteral("error"), product::isErrorLine(line)}});
    }
    return list;
}

Result<platform::LogQuery> logPeriodOf(const Arguments& arguments)
{
    bool isNumber = false;
    const int minutes = arguments.value("--minutes", QStringLiteral("15")).toInt(&isNumber);
    if (!isNumber || minutes < 1) {
        return fail(usage(Text::tr("--minutes must be a number of at least 1")));
    }
    if (arguments.has("--minutes") && arguments.has("--from")) {
        return fail(usage(Text::tr("Give either --minutes or --from")));
    }
    const Result<LocalPeriod> period = localPeriodOf(arguments);
    if (!period) {
        return fail(period.error());
    }
    platform::LogQuery query{
        .last = std::chrono::minutes(minutes), .from = period->from, .to = period->until};
    if (query.to && !query.from) {
        query.from = *query.to - query.last;
    }
    return query;
}

void printLog(const platform::LogPage& page, bool asJson)
{
    if (asJson) {
        printJson(
            {{QStringLiteral("lines"), logLinesJson(page.lines)},
             {QStringLiteral("cut"), page.isCut},
             {QStringLiteral("problems"), QJsonArray::fromStringList(english(page.problems))}});
        return;
    }
    for (const product::LogLine& line : page.lines) {
        print(product::readableLine(line));
    }
    std::ranges::for_each(page.problems, printError);
    if (page.isCut) {
        printError(Text::tr("The log is cut to its latest lines. Choose a shorter period."));
    } else if (page.lines.empty() && page.problems.isEmpty()) {
        printError(Text::tr("No log entries in this period. Choose a longer one with --minutes."));
    }
}

} // namespace

void showLogs(Session& session, const product::ServiceId& service)
{
    auto query = logPeriodOf(session.arguments());
    if (!query) {
        session.endWith(query.error());
        return;
    }
    query->service = service;
    query->node = NodeId{session.arguments().value("--node")};
    session.withFreshStatus([&session, query = *query](service::ClusterService& cluster,
                                                       const service::StatusPtr& status) {
        platform::LogQuery asked = query;
        const auto& nodes = status->snapshot->nodes;
        if (const auto named = std::ranges::find(nodes, query.node.value, &NodeRecord::name);
            !query.node.isEmpty() && named != nodes.end()) {
            asked.node = named->id;
        }
        session.whenReady<platform::LogPage>(service::readLog(cluster.platform(), asked),
                                             [&session](const platform::LogPage& page) {
                                                 printLog(page, session.arguments().json());
                                                 session.end(kDone);
                                             });
    });
}

Async<NodeFailures> askFailures(service::ClusterService& cluster)
{
    std::vector<Async<service::NodeFailure>> asked;
    const service::StatusPtr status = cluster.status();
    for (const NodeRecord& node : status->snapshot->nodes) {
        if (const auto failure = service::failureOf(cluster, node.id)) {
            asked.push_back(service::explainFailure(cluster, *failure));
        }
    }
    if (asked.empty()) {
        return ready<NodeFailures>(NodeFailures());
    }
    return all<service::NodeFailure>(std::move(asked))
        .then([](const std::vector<Result<service::NodeFailure>>& answers) {
            NodeFailures failures;
            for (const auto& answer : answers) {
                if (answer) {
                    failures.push_back(*answer);
                }
            }
            return Result<NodeFailures>(failures);
        });
}

void printFailures(const NodeFailures& failures)
{
    for (const service::NodeFailure& failure : failures) {
        printHead(Text::sentences({failure.title(toIso(failure.since().value_or(TimePoint())))}));
        for (const product::LogLine& line : failure.lines) {
            print(Text::layout("  %1").arg(product::markedLine(line, toIso(line.at))));
        }
        if (const Text note = Text::sentences({failure.problem, failure.clockNote()});
            !note.isEmpty()) {
            print(Text::layout("  %1").arg(note));
        }
    }
}

QJsonArray failuresJson(const NodeFailures& failures)
{
    QJsonArray list;
    for (const service::NodeFailure& failure : failures) {
        const auto since = failure.since();
        list.append(QJsonObject{{QStringLiteral("node"), failure.node.value},
                                {QStringLiteral("service"), failure.service},
                                {QStringLiteral("since"), since ? toIso(*since) : QJsonValue()},
                                {QStringLiteral("lines"), logLinesJson(failure.lines)},
                                {QStringLiteral("problem"), failure.problem.english()}});
    }
    return list;
}

} // namespace quorate::ctl
