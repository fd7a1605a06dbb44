// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/commands/RunListCommand.h"

#include "app/quoratectl/Json.h"
#include "app/quoratectl/commands/RunChoice.h"
#include "app/quoratectl/commands/meter/MeterOptions.h"
#include "app/quoratectl/commands/team/OtherRunCommands.h"
#include "core/service/history/RunMatch.h"

#include <QDateTime>

namespace quorate::ctl {
namespace {

/// With the offset, since --from and --to are local times.
QString localIso(TimePoint time)
{
    const auto local = QDateTime::fromMSecsSinceEpoch(time.time_since_epoch().count());
    return local.toOffsetFromUtc(local.offsetFromUtc()).toString(Qt::ISODate);
}

/// Builds only the form that is printed, since there may be thousands of runs.
class RunListing {
public:
    explicit RunListing(bool isJson)
        : m_isJson(isJson)
    {}

    void addOwn(const service::ListedRun& listed)
    {
        run::RunSummary run = *listed.run;
        run.cluster.name = listed.cluster.name;
        run.cluster.environment = listed.cluster.environment;
        const bool blocksCluster = run.isDamaged && !listed.waitsFor.isEmpty();
        if (blocksCluster) {
            run.sentence = Text::tr("%1. To abandon the run: quoratectl run cancel %2")
                               .arg(run.sentence, run.id.value);
        }
        if (m_isJson) {
            addJson(summaryOf(run), run, listed.ticket, listed.cluster.isRemoved);
            return;
        }
        const Text outcome = run.rolledBackBy.isEmpty() ? run.outcome.title : Text();
        addRow(run, listed.ticket, run.result(),
               blocksCluster
                   ? run.sentence
                   : Text::join({run::shortTitle(run.title), outcome, run.quorumNotice}, " · "));
    }
    void addOther(const service::OtherRun& other, const run::RunSummary& run)
    {
        m_isJson ? addJson(summaryOf(other, run.cluster), run, other.record.ticket, false)
                 : addRow(run, other.record.ticket, other.stateText(), other.headline());
    }
    void print(const QStringList& silent) const
    {
        m_isJson
            ? printJson({{QStringLiteral("runs"), m_list},
                         {QStringLiteral("silentClusters"), QJsonArray::fromStringList(silent)}})
            : printTable({Text::tr("RUN"), Text::tr("CLUSTER"), Text::tr("STATE"), Text::tr("STEP"),
                          Text::tr("STARTED"), Text::tr("TICKET"), Text::tr("OPERATOR"),
                          Text::tr("TITLE")},
                         m_rows);
    }

private:
    void addJson(QJsonObject object, const run::RunSummary& run, const QString& ticket,
                 bool isRemoved)
    {
        object[u"ticket"] = ticket;
        object[u"environment"] = toString(run.cluster.environment);
        object[u"clusterRemoved"] = isRemoved;
        m_list.append(object);
    }
    void addRow(const run::RunSummary& run, const QString& ticket, const Text& state,
                const Text& title)
    {
        const QString none = QStringLiteral("-");
        m_rows.push_back(
            {run.id.value, run.cluster.name, state,
             run.isDamaged ? none : QStringLiteral("%1/%2").arg(run.stepNumber).arg(run.stepCount),
             run.startedAt && !run.scheduledFor ? localIso(*run.startedAt) : none,
             ticket.isEmpty() ? none : ticket, run.startedBy, title});
    }

    bool m_isJson;
    QJsonArray m_list;
    std::vector<TextList> m_rows;
};

void printRunList(Session& session, const run::RunQuery& query, const std::vector<FoundRun>& others)
{
    const service::RunService& runs = session.services().runs();
    const auto own = runs.find(query);
    if (!own) {
        session.endWith(own.error());
        return;
    }
    RunListing listing(session.arguments().json());
    for (const service::ListedRun& each : own->runs) {
        listing.addOwn(each);
    }
    for (const FoundRun& other : others) {
        const run::RunView view = other.run->view(other.cluster->status()->identity);
        // One of ours is among them if it was discarded, or is being taken over.
        if (!runs.view(view.id) && service::fitsRunQuery(query, view, other.run->record.ticket)) {
            listing.addOther(*other.run, view);
        }
    }
    listing.print(session.arguments().has("--local") ? QStringList() : silentClusters(session));
    session.end(kDone);
}

} // namespace

Result<run::RunQuery> runQueryOf(Session& session)
{
    const Arguments& arguments = session.arguments();
    for (const char* option : {"--ticket", "--operator"}) {
        if (arguments.has(option) && arguments.value(option).trimmed().isEmpty()) {
            return fail(usage(Text::tr("%1 needs a value").arg(QLatin1String(option))));
        }
    }
    const auto clusters = chosenClusters(session);
    if (!clusters) {
        return fail(clusters.error());
    }
    const Result<LocalPeriod> period = localPeriodOf(arguments);
    if (!period) {
        return fail(period.error());
    }
    return run::RunQuery{.clusters = *clusters,
                         .ticket = arguments.value("--ticket").trimmed(),
                         .person = arguments.value("--operator").trimmed(),
                         .from = period->from,
                         .until = period->until};
}

std::vector<OptionSpec> runListOptions()
{
    return {{"--ticket", "ID", Text::tr("only the runs with this ticket")},
            {"--operator", "NAME", Text::tr("only the runs that this person started")},
            {"--environment", "NAME", Text::tr("only the clusters of this environment")},
            {"--from", "TIME",
             Text::tr("only runs started since this local time, such as 2024-03-01 or "
                      "2024-03-01T18:00")},
            {"--to", "TIME",
             Text::tr("only runs started before this local time; a date includes that whole day")},
            {"--local", "", Text::tr("ask no host, and so leave out other operators' runs")}};
}

void sayRunList(Session& session)
{
    const auto query = runQueryOf(session);
    if (!query) {
        session.endWith(query.error());
        return;
    }
    if (session.arguments().has("--local")) {
        printRunList(session, *query, {});
        return;
    }
    afterLeases(session, query->clusters.value_or(session.services().clusters().clusters()),
                [&session, query = *query] {
                    withOtherRuns(session, std::bind_front(printRunList, std::ref(session), query));
                });
}

} // namespace quorate::ctl
