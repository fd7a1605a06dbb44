// SPDX-License-Identifier: GPL-3.0-or-later
// The report.html of earlier versions, which is rendered only to verify their evidence.
#include "core/report/ReportText.h"

#include <QJsonArray>
#include <QRegularExpression>

#include <utility>
#include <vector>

namespace quorate::report::detail {
namespace {

/// Stands for a sentence that is in neither the journal nor report.json. `escaped` never emits it.
constexpr QChar kAnySentence = u'\1';

/// Turns today's markup and labels into the former ones.
QString withFormerLabels(QString html)
{
    static const std::vector<std::pair<const char*, const char*>> labels = {
        {"margin:12px 0;padding:10px 14px;border-left:4px solid #9a6700;background:#fff8e1}\n"
         ".result.succeeded{border-color:#0b6e4f;background:#e9f6f0}"
         ".result.failed{border-color:#b3261e;background:#fdeceb}",
         "font-weight:600;margin:12px 0}"},
        {"overflow-wrap:break-word}\n", "overflow-wrap:anywhere}\n"},
        {"tr.skipped td{", "tr.skipped td,tr.planned td{"},
        {"<dt>Finished<", "<dt>Ended<"},
        {">Not yet<", ">not yet<"},
        {"<dt>Duration<", "<dt>Took<"},
        {"<dt>Report created<", "<dt>This report<"},
        {">Last observed<", ">Last seen<"},
        {">Not observed<", ">not seen<"},
        {">Not part of this run<", ">not part of this run<"},
        {">quorum</text>", ">majority</text>"},
        {" during the run: unknown", " over the run: not known"},
        {" during the run: ", " over the run: "},
        {" (excluding periods without data)", " while it was known, for some time it was not"},
        {". The availability rules need", "; the availability rules need"},
        {">Temporary change</th><th>Made</th><th>Reverted<",
         ">To be undone</th><th>Since</th><th>Undone<"},
        {">Still pending<", ">still open<"}};
    for (const auto& [current, former] : labels) {
        html.replace(QLatin1String(current), QLatin1String(former));
    }
    return html;
}

QString formerSteps(const run::RunView& view, TimePoint now)
{
    QString rows;
    for (const run::StepView& step : view.steps) {
        const QString state = run::toString(step.state);
        QString line =
            row({step.id.value, step.title.english(), step.node ? step.node->value : timeText({}),
                 state, timeText(step.startedAt), took(step, now), step.result.english()});
        if (step.result.isEmpty() && !step.waitingFor.isEmpty()) {
            line.insert(line.lastIndexOf(u"</td>"), kAnySentence);
        }
        rows += line.replace(u"<tr>"_qs, u"<tr class=\"%1\">"_qs.arg(state));
    }
    return table(u"Step,What,Node,State,Since,Took,Result"_qs.split(u','), rows);
}

QString formerAttention(const QJsonObject& attention)
{
    return attention.isEmpty() ? QString()
                               : heading(u"Waits for a person"_qs)
                                     + u"<p>%1</p>\n<p>%2</p>\n<p>%3</p>\n"_qs.arg(
                                         escaped(attention[u"title"].toString()),
                                         escaped(attention[u"unharmed"].toString()),
                                         escaped(attention[u"next"].toString()));
}

QString formerWarnings(const run::RunView& view, const procedure::Plan& plan)
{
    QString items;
    for (const QString& id : view.acceptedWarnings) {
        QString item = id;
        for (const procedure::PlanWarning& warning : plan.warnings) {
            item = warning.id == id ? u"%1 (%2)"_qs.arg(warning.text.english(), id) : item;
        }
        items += u"<li>%1</li>\n"_qs.arg(escaped(item));
    }
    return items.isEmpty() ? u"<p>None.</p>\n"_qs : u"<ul>\n%1</ul>\n"_qs.arg(items);
}

QString formerMoments(const QJsonArray& moments)
{
    QString rows;
    for (const auto& moment : moments) {
        const QString by = moment[u"by"].toString();
        rows += row({timeText(fromIso(moment[u"at"].toString()).value_or(TimePoint())),
                     moment[u"kind"].toString(), moment[u"text"].toString(),
                     by.isEmpty() ? timeText({}) : by});
    }
    return rows.isEmpty() ? u"<p>Nobody was needed, and nobody interfered.</p>\n"_qs
                          : table(u"When,Kind,What,By"_qs.split(u','), rows);
}

bool matchesPattern(QStringView page, const QString& pattern)
{
    const QStringList parts = pattern.split(kAnySentence);
    for (qsizetype at = 0; at + 1 < parts.size(); ++at) {
        const qsizetype end = page.indexOf(u'<', parts[at].size());
        if (!page.startsWith(parts[at]) || end < 0) {
            return false;
        }
        page = page.mid(end);
    }
    return page == parts.last();
}

} // namespace

QString asRenderedBy(const QString& version, QString page, const run::RunView& view)
{
    if (version != u"0.3.0" && version != u"0.3.1" && version != u"0.3.2") {
        return page;
    }
    if (version == u"0.3.0" || (version == u"0.3.1" && run::outageStart(view))) {
        page.remove(quorumParagraph(view));
    }
    static const QRegularExpression duration(
        u" In total, too few were ready for at least [^<]*(?=</p>\n</div>)"_qs);
    static const QRegularExpression onlyNode(
        u"<p>Only ([^<]*) is out of service for this run\\.</p>"_qs);
    static const QRegularExpression pause(
        u"The run will pause when [^<]* is back in service(?=</p>)"_qs);
    static const QRegularExpression otherStop(u"<p><b>Another stop:</b> [^<]*</p>\n"_qs);
    static const QRegularExpression laterCause(u"(?<=<p><b>Cause:</b> )[^<]*?\\. Before that: "_qs);
    page.remove(otherStop).remove(laterCause);
    page.replace(pause,
                 u"The run will pause before "_qs
                     + (view.pauseBefore ? escaped(view.pauseBefore->value) : u"the next step"_qs));
    return page
        .replace(u"<div class=\"result doubtful\">"_qs, u"<div class=\"result succeeded\">"_qs)
        .remove(duration)
        .replace(onlyNode, u"<p>This run is working only on \\1.</p>"_qs);
}

bool isFormerPage(const QString& page, const QJsonObject& report, const Replayed& run,
                  const procedure::Plan& plan, TimePoint madeAt)
{
    run::RunView view = run.view;
    qsizetype at = 0;
    for (run::StepView& step : view.steps) {
        const QJsonValue said = report[u"steps"][at++];
        step.title = said[u"title"].toString();
        step.result = said[u"result"].toString();
    }
    const QString top = withFormerLabels(pageHead())
                        + u"<title>%1</title></head><body>\n<h1>%1</h1>\n"
                          "<p class=\"result\">%2: %3</p>\n"_qs.arg(
                              escaped(report[u"title"].toString()), run::toString(view.phase),
                              escaped(report[u"sentence"].toString()));
    const QString chart = withFormerLabels(votersChart(view, madeAt))
                              .replace(u". Quorum needs %1"_qs.arg(view.majority),
                                       u"; %1 are a majority"_qs.arg(view.majority));
    const QString rest =
        withFormerLabels(factsList(view, plan, madeAt))
        + formerAttention(report[u"attention"].toObject()) + heading(u"Versions"_qs)
        + withFormerLabels(nodesTable(nodeLines(plan, run.history)))
        + heading(countsVoters(plan.cluster.rules) ? u"Voters ready"_qs : u"Nodes ready"_qs) + chart
        + heading(u"Steps"_qs) + formerSteps(view, madeAt) + heading(u"What had to be undone"_qs)
        + withFormerLabels(obligationsTable(view)) + heading(u"Warnings that were accepted"_qs)
        + formerWarnings(view, plan) + heading(u"People"_qs)
        + formerMoments(report[u"moments"].toArray()) + actionsList(view, plan)
        + u"</body></html>\n"_qs;
    // Only 0.2 named the cause of a failed run.
    return matchesPattern(page, top + rest)
           || (!view.cause.isEmpty()
               && matchesPattern(page,
                                 top + u"<p><b>Cause:</b> %1</p>\n"_qs.arg(kAnySentence) + rest));
}

} // namespace quorate::report::detail
