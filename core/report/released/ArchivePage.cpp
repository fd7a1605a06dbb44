// SPDX-License-Identifier: GPL-3.0-or-later
// A file format: no word or tag in here may change. See README.md.
#include "core/report/released/ArchivePage.h"

#include "core/report/ReportText.h"

#include <QJsonArray>

#include <algorithm>
#include <map>
#include <span>

namespace quorate::report::released {
namespace {

using detail::escaped;
using detail::fact;
using detail::heading;
using detail::row;
using detail::table;
using detail::timeText;

// Dark on light, for printing. The policy blocks all fetches, even if a name is malicious.
constexpr auto kHead = R"(<!DOCTYPE html>
<html lang="en"><head><meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width">
<style>
:root{color-scheme:light}
body{font:14px/1.45 sans-serif;color:#1c2128;background:#fff;max-width:960px;margin:32px auto;padding:0 24px}
h1{font-size:22px;margin:0 0 4px}h2{font-size:15px;margin:28px 0 8px}
p{margin:4px 0}.result{font-size:16px;%1
dl{display:grid;grid-template-columns:max-content 1fr;gap:2px 16px;margin:0}dt{color:#59636e}dd{margin:0;overflow-wrap:anywhere}
table{border-collapse:collapse;width:100%;font-size:13px}
th{text-align:left;color:#59636e;font-weight:600}
th,td{padding:4px 10px 4px 0;border-bottom:1px solid #d8dee4;vertical-align:top;overflow-wrap:%2}
tr{break-inside:avoid}tr.failed td{font-weight:600}tr.skipped td%3{color:#59636e}
svg{width:100%;max-width:720px;font:11px sans-serif}svg text{fill:#59636e}
.grid{stroke:#e6eaef}.majority{stroke:#b3261e;stroke-dasharray:5 4}
.ready{fill:none;stroke:#0b6e4f;stroke-width:2}
@media print{body{margin:0;max-width:none;padding:0}h2{break-after:avoid}}
</style>
)";

constexpr auto kResultBox =
    "margin:12px 0;padding:10px 14px;border-left:4px solid #9a6700;background:#fff8e1}\n"
    ".result.succeeded{border-color:#0b6e4f;background:#e9f6f0}"
    ".result.failed{border-color:#b3261e;background:#fdeceb}";

/// Stands for a sentence that report.json lacks. `escaped` never emits it.
constexpr char16_t kAnySentence = u'\1';

QString paragraph(const QString& text) { return u"<p>%1</p>\n"_s.arg(escaped(text)); }

QString remark(const QString& label, const QString& text)
{
    return text.isEmpty() ? text : u"<p><b>%1:</b> %2</p>\n"_s.arg(label, escaped(text));
}

QString tableOr(const QString& heads, const QString& rows)
{
    return rows.isEmpty() ? paragraph(u"None."_s) : table(heads.split(u','), rows);
}

QString orDash(const QString& text) { return text.isEmpty() ? u"\u2013"_s : text; }

QString capitalized(const QString& code) { return code.left(1).toUpper() + code.mid(1); }

QString sha256(const QByteArray& hash) { return u"SHA-256 "_s + QString::fromLatin1(hash.toHex()); }

QString duration(Millis time)
{
    const qint64 seconds = std::chrono::floor<Seconds>(std::max(time, Millis(0))).count();
    const qint64 minutes = seconds / 60;
    const qint64 hours = minutes / 60;
    return minutes < 2  ? u"%1 s"_s.arg(seconds)
           : hours < 2  ? u"%1 min"_s.arg(minutes)
           : hours < 48 ? u"%1 h %2 min"_s.arg(hours).arg(minutes % 60, 2, 10, QChar(u'0'))
                        : u"%1 d"_s.arg(hours / 24);
}

QString systemName(const SystemKind& system)
{
    return system == SystemKind::Mss       ? u"MSS appliance"_s
           : system == SystemKind::Cm      ? u"CipherTrust Manager"_s
           : system == SystemKind::Generic ? u"Cluster"_s
                                           : system.id;
}

QString decision(const QString& command)
{
    static const std::map<QString, QString> sentences{
        {u"resume"_s, u"The operator asked the run to continue."_s},
        {u"pause"_s, u"The operator asked the run to pause."_s},
        {u"cancel"_s, u"The operator asked to end the run."_s},
        {u"retry-step"_s, u"The operator asked to retry the step."_s},
        {u"skip-step"_s, u"The operator skipped the step or overrode its check."_s},
        {u"confirm-done"_s, u"The operator marked the step as done."_s},
        {u"confirm-not-done"_s, u"The operator marked the step as not done."_s}};
    return sentences.contains(command) ? sentences.at(command) : command;
}

/// How long too few nodes were known to be ready.
QString shortfall(std::span<const run::VotersPoint> points, int majority)
{
    Millis total{0};
    for (std::size_t at = 1; at < points.size(); ++at) {
        const run::VotersPoint& before = points[at - 1];
        total += before.known && before.ready < majority ? points[at].at - before.at : Millis(0);
    }
    return total < Seconds(1)
               ? QString()
               : u" In total, too few were ready for at least %1."_s.arg(duration(total));
}

/// The first loss of quorum before any planned outage, or else the first second without an answer.
QString quorumWarning(const run::RunView& view)
{
    const std::optional<TimePoint> outage = run::outageStart(view);
    const TimePoint until = outage.value_or(view.endedAt.value_or(TimePoint::max()));
    const bool hasVoters = countsVoters(view.cluster.rules);
    const auto end = std::ranges::find_if(view.votersSeen, [&](const run::VotersPoint& point) {
        return outage && point.at >= *outage;
    });
    QString gap;
    for (auto point = std::ranges::find_if(view.votersSeen.begin(), end, &run::VotersPoint::known);
         point != end; ++point) {
        const QString when = u" during this run: at %1, "_s.arg(timeText(point->at));
        if (point->known && point->ready < view.majority) {
            return (hasVoters ? u"Quorum was lost%1the number of ready voters fell to %2 of %3."_s
                              : u"The availability rules were not met%1the number of ready nodes "
                                "fell to %2 of %3."_s)
                       .arg(when)
                       .arg(point->ready)
                       .arg(point->voters)
                   + shortfall({point, end}, view.majority);
        }
        const auto next = std::next(point);
        if (!point->known && gap.isEmpty()
            && (next == end ? until : next->at) >= point->at + Seconds(1)) {
            gap = (hasVoters ? u"Quorum may have been lost"_s
                             : u"The availability rules may not have been met"_s)
                  + when + u"too few nodes responded."_s;
        }
    }
    return gap;
}

class Page {
public:
    Page(Layout layout, const Replayed& run, const procedure::Plan& plan, TimePoint madeAt,
         const QJsonObject& report)
        : m_layout(layout)
        , m_view(run.view)
        , m_history(run.history)
        , m_plan(plan)
        , m_madeAt(madeAt)
        , m_report(report)
    {}

    [[nodiscard]] QString html() const
    {
        const QString top = pageHead(m_layout)
                            + u"<title>%1</title></head><body>\n<h1>%1</h1>\n"_s.arg(
                                escaped(m_report[u"title"].toString()));
        const QString body =
            isFirst() ? u"<p class=\"result\">%1: %2</p>\n"_s.arg(
                            run::toString(m_view.phase), escaped(m_report[u"sentence"].toString()))
                            + facts() + attention() + versions() + chart() + steps() + cleanup()
                            + warnings() + people()
                      : result() + attention() + facts() + versions() + chart() + cleanup()
                            + warnings() + interventions() + steps() + actions();
        return top + body + u"</body></html>\n"_s;
    }

private:
    [[nodiscard]] bool isFirst() const { return m_layout == Layout::First; }
    [[nodiscard]] QString word(const char* first, const char* second) const
    {
        return QString::fromLatin1(isFirst() ? first : second);
    }
    [[nodiscard]] QString momentText(qsizetype at) const
    {
        return m_report[u"moments"][at][u"text"].toString();
    }

    [[nodiscard]] QString causes() const
    {
        QStringList causes;
        QStringList stops;
        for (qsizetype at = 0; const Moment& moment : m_history.moments) {
            if (moment.kind == u"attention") {
                (moment.isCause ? causes : stops).append(momentText(at));
            }
            ++at;
        }
        std::ranges::reverse(causes);
        stops.removeDuplicates();
        const QString cause = causes.join(u". Before that: ");
        QString out = remark(u"Cause"_s, cause);
        for (const QString& stop : std::as_const(stops)) {
            if (!cause.isEmpty() && !cause.contains(stop)) {
                out += remark(u"Another stop"_s, stop);
            }
        }
        return out;
    }

    [[nodiscard]] QString result() const
    {
        const QString warning = quorumWarning(m_view);
        const QString phase = run::toString(m_view.phase);
        const bool isSuccess = m_view.phase == run::RunPhase::Succeeded;
        const bool isUnverified = isSuccess && m_view.isUnverified;
        const bool isAbandoned = !m_view.rolledBackBy.isEmpty();
        const QString name = m_view.isRolledBack ? u"Rolled back"_s
                             : isAbandoned       ? u"Rollback not finished"_s
                             : isUnverified && m_report.contains(u"unverified")
                                 ? u"Finished, not verified"_s
                             : m_view.phase == run::RunPhase::Ready ? u"Not started"_s
                                                                    : capitalized(phase);
        return u"<div class=\"result %1\"><p><b>%2</b></p>"_s.arg(
                   isAbandoned || isUnverified || (isSuccess && !warning.isEmpty()) ? u"doubtful"_s
                                                                                    : phase,
                   name)
               + paragraph(m_report[u"sentence"].toString()) + causes()
               + remark(u"Warning"_s, warning) + u"</div>\n"_s;
    }

    [[nodiscard]] QString attention() const
    {
        if (!m_view.attention) {
            return {};
        }
        QString out = heading(word("Waits for a person", "Action required"));
        for (const QStringView field : {u"title", u"unharmed", u"next"}) {
            const QString line = m_report[u"attention"][field].toString();
            out += paragraph(isFirst() ? line : Text::sentences({line}).english());
        }
        return out;
    }

    [[nodiscard]] QString package() const
    {
        if (!m_plan.package) {
            return {};
        }
        const procedure::PlanPackage& package = *m_plan.package;
        const QString title = package.name + u' ' + package.version.toString();
        if (package.files.empty()) {
            return fact(u"Package"_s, u"%1, signed by %2, %3"_s.arg(title, package.signedBy,
                                                                    sha256(package.sha256)));
        }
        QString out = fact(u"Package"_s, title);
        for (const VendorFile& file : package.files) {
            out += fact(u"File"_s, u"%1, %2"_s.arg(file.name, sha256(file.sha256)));
        }
        return out + fact(u"Verified by"_s, package.signedBy);
    }

    [[nodiscard]] QString facts() const
    {
        const ClusterIdentity& cluster = m_view.cluster;
        QString out =
            u"<dl>\n"_s
            + fact(u"Cluster"_s,
                   u"%1 (%2, %3)"_s.arg(cluster.name, systemName(cluster.system), cluster.address))
            + fact(u"Procedure"_s,
                   u"%1 (%2)"_s.arg(m_plan.procedureTitle.english(), m_plan.procedure.value));
        if (!cluster.rules.empty()) {
            out += fact(u"System definition"_s, sha256(cluster.definitionSha256));
        }
        for (const AvailabilityRule& rule : cluster.rules) {
            out += fact(u"Availability rule"_s, rule.toString());
        }
        out += package() + fact(u"Started by"_s, m_view.startedBy)
               + fact(u"Started"_s, timeText(m_view.startedAt))
               + fact(word("Ended", "Finished"),
                      m_view.endedAt ? timeText(m_view.endedAt) : word("not yet", "Not yet"));
        if (m_view.startedAt && m_view.endedAt) {
            out += fact(word("Took", "Duration"), duration(*m_view.endedAt - *m_view.startedAt));
        }
        return out + fact(u"Run"_s, m_view.id.value)
               + fact(u"Plan"_s, u"SHA-256 "_s + m_view.planHash)
               + fact(word("This report", "Report created"), timeText(m_madeAt)) + u"</dl>\n"_s;
    }

    [[nodiscard]] QString versions() const
    {
        QString rows;
        for (const detail::NodeLine& node : detail::nodeLines(m_plan, m_history)) {
            rows += row({node.id.value, node.before.toString(),
                         node.after ? node.after->toString() : word("not seen", "Not observed"),
                         timeText(node.seenAt),
                         node.isUpgraded ? QString()
                                         : word("not part of this run", "Not part of this run")});
        }
        return heading(u"Versions"_s)
               + table(word("Node,Before,After,Last seen,", "Node,Before,After,Last observed,")
                           .split(u','),
                       rows);
    }

    [[nodiscard]] QString chart() const
    {
        const bool hasVoters = countsVoters(m_view.cluster.rules);
        const QString title = heading(hasVoters ? u"Voters ready"_s : u"Nodes ready"_s);
        if (m_view.votersSeen.empty()) {
            return title
                   + u"<p>The %1 were not observed.</p>"_s.arg(hasVoters ? u"voters"_s
                                                                         : u"nodes"_s);
        }
        QString seen = word("not known", "unknown");
        if (const run::VotersPoint* lowest = detail::lowestKnown(m_view)) {
            seen = u"at least %1 of %2"_s.arg(lowest->ready).arg(lowest->voters);
            if (!std::ranges::all_of(m_view.votersSeen, &run::VotersPoint::known)) {
                seen += word(" while it was known, for some time it was not",
                             " (excluding periods without data)");
            }
        }
        const QString caption =
            hasVoters
                ? word("Ready voters over the run: %1; %2 are a majority",
                       "Ready voters during the run: %1. Quorum needs %2")
                : u"Ready nodes during the run: %1. The availability rules need at least %2"_s;
        return title
               + detail::votersFigure(m_view, m_madeAt, caption.arg(seen).arg(m_view.majority),
                                      hasVoters ? word("majority", "quorum") : u"minimum"_s);
    }

    [[nodiscard]] QString stepRow(const run::StepView& step, const QJsonValue& said) const
    {
        const QString state = run::toString(step.state);
        const QString name = step.state == run::StepState::Next ? u"Up next"_s : capitalized(state);
        const QString result = said[u"result"].toString();
        const QString outcome = result.isEmpty() ? said[u"waitingFor"].toString() : result;
        QString line =
            row({step.id.value, step.title.english(), orDash(step.node.value_or(NodeId{}).value),
                 isFirst() ? state : name, timeText(step.startedAt),
                 orDash(step.startedAt ? duration(step.endedAt.value_or(m_madeAt) - *step.startedAt)
                                       : QString()),
                 outcome});
        if (outcome.isEmpty() && !step.waitingFor.isEmpty()) {
            line.insert(line.lastIndexOf(u"</td>"), QChar(kAnySentence));
        }
        return line.replace(u"<tr>"_s, u"<tr class=\"%1\">"_s.arg(state));
    }

    [[nodiscard]] QString steps() const
    {
        QString rows;
        int notRun = 0;
        for (qsizetype at = 0; const run::StepView& step : m_view.steps) {
            if (!isFirst() && step.state == run::StepState::Planned) {
                ++notRun;
            } else {
                rows += stepRow(step, m_report[u"steps"][at]);
            }
            ++at;
        }
        const QString heads = word("Step,What,Node,State,Since,Took,Result",
                                   "Step,Action,Node,State,Started,Duration,Result");
        return heading(u"Steps"_s) + table(heads.split(u','), rows)
               + (notRun == 0
                      ? QString()
                      : paragraph(u"Planned steps that were not run: %1 of %2."_s.arg(notRun).arg(
                          m_view.steps.size())));
    }

    [[nodiscard]] QString cleanup() const
    {
        QString rows;
        for (const run::ObligationView& task : m_view.obligations) {
            if (task.openedAt) {
                const QString title = task.title.english();
                const QString node = task.node.value_or(NodeId{}).value;
                rows += row({title.contains(node) ? title : u"%1 (%2)"_s.arg(title, node),
                             timeText(task.openedAt),
                             task.closedAt ? timeText(task.closedAt)
                                           : word("still open", "Still pending")});
            }
        }
        return heading(word("What had to be undone", "Cleanup tasks"))
               + tableOr(word("To be undone,Since,Undone", "Temporary change,Made,Reverted"), rows);
    }

    [[nodiscard]] QString warnings() const
    {
        QString items;
        for (const QString& id : m_view.acceptedWarnings) {
            const auto warning =
                std::ranges::find(m_plan.warnings, id, &procedure::PlanWarning::id);
            const auto check = std::ranges::find(m_plan.checks, id, &procedure::CheckSpec::id);
            const QString text = warning != m_plan.warnings.end() ? warning->text.english()
                                 : check != m_plan.checks.end() && !isFirst()
                                     ? u"Not confirmed by Quorate: "_s + check->title.english()
                                     : QString();
            items +=
                u"<li>%1</li>\n"_s.arg(escaped(text.isEmpty() ? id : u"%1 (%2)"_s.arg(text, id)));
        }
        return heading(word("Warnings that were accepted", "Accepted warnings"))
               + (items.isEmpty() ? paragraph(u"None."_s) : u"<ul>\n%1</ul>\n"_s.arg(items));
    }

    [[nodiscard]] QString people() const
    {
        QString rows;
        for (const auto& moment : m_report[u"moments"].toArray()) {
            const QJsonValue said = moment;
            rows += row({timeText(fromIso(said[u"at"].toString()).value_or(TimePoint())),
                         said[u"kind"].toString(), said[u"text"].toString(),
                         orDash(said[u"by"].toString())});
        }
        return heading(u"People"_s)
               + (rows.isEmpty() ? paragraph(u"Nobody was needed, and nobody interfered."_s)
                                 : table(u"When,Kind,What,By"_s.split(u','), rows));
    }

    [[nodiscard]] QString interventions() const
    {
        QString rows;
        for (qsizetype at = 0; const Moment& moment : m_history.moments) {
            const QString event = moment.kind == u"command" ? decision(moment.text)
                                  : moment.kind == u"attention"
                                      ? u"Stopped: "_s + momentText(at)
                                      : u"Resumed after an interruption"_s;
            rows += row({timeText(moment.at), event, orDash(moment.by)});
            ++at;
        }
        return heading(u"Operator interventions"_s) + tableOr(u"Time,Event,Operator"_s, rows);
    }

    [[nodiscard]] QString actions() const
    {
        const QString list = detail::actionsList(
            m_view, m_plan, {u"Node"_s, u"Variables"_s, u"Command"_s, u"Check"_s, u"Output"_s});
        return list.isEmpty() ? list : heading(u"Commands and their output"_s) + list;
    }

    Layout m_layout;
    const run::RunView& m_view;
    const History& m_history;
    const procedure::Plan& m_plan;
    TimePoint m_madeAt;
    const QJsonObject& m_report;
};

} // namespace

QString archivePage(Layout layout, const Replayed& run, const procedure::Plan& plan,
                    TimePoint madeAt, const QJsonObject& report)
{
    return Page(layout, run, plan, madeAt, report).html();
}

bool isSamePage(const QByteArray& page, const QString& rendered)
{
    const QByteArray expected = rendered.toUtf8();
    const qsizetype gap = expected.indexOf(char(kAnySentence));
    if (gap < 0) {
        return page == expected;
    }
    return page.startsWith(expected.left(gap))
           && page.mid(std::max(page.indexOf('<', gap), gap)) == expected.mid(gap + 1);
}

QString pageHead(Layout layout)
{
    const QString head = QString::fromLatin1(kHead);
    return layout == Layout::First
               ? head.arg(u"font-weight:600;margin:12px 0}", u"anywhere", u",tr.planned td")
               : head.arg(QLatin1String(kResultBox), u"break-word", u"");
}

} // namespace quorate::report::released
