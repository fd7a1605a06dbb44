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

QString paragraph(const QString& text) { return u"<p>%1</p>\n"_qs.arg(escaped(text)); }

QString remark(const QString& label, const QString& text)
{
    return text.isEmpty() ? text : u"<p><b>%1:</b> %2</p>\n"_qs.arg(label, escaped(text));
}

QString tableOr(const QString& heads, const QString& rows)
{
    return rows.isEmpty() ? paragraph(u"None."_qs) : table(heads.split(u','), rows);
}

QString orDash(const QString& text) { return text.isEmpty() ? u"\u2013"_qs : text; }

QString capitalized(const QString& code) { return code.left(1).toUpper() + code.mid(1); }

QString sha256(const QByteArray& hash)
{
    return u"SHA-256 "_qs + QString::fromLatin1(hash.toHex());
}

QString duration(Millis time)
{
    const qint64 seconds = std::chrono::floor<Seconds>(std::max(time, Millis(0))).count();
    const qint64 minutes = seconds / 60;
    const qint64 hours = minutes / 60;
    return minutes < 2  ? u"%1 s"_qs.arg(seconds)
           : hours < 2  ? u"%1 min"_qs.arg(minutes)
           : hours < 48 ? u"%1 h %2 min"_qs.arg(hours).arg(minutes % 60, 2, 10, QChar(u'0'))
                        : u"%1 d"_qs.arg(hours / 24);
}

QString systemName(const SystemKind& system)
{
    return system == SystemKind::Mss       ? u"MSS appliance"_qs
           : system == SystemKind::Cm      ? u"CipherTrust Manager"_qs
           : system == SystemKind::Generic ? u"Cluster"_qs
                                           : system.id;
}

QString decision(const QString& command)
{
    static const std::map<QString, QString> sentences{
        {u"resume"_qs, u"The operator asked the run to continue."_qs},
        {u"pause"_qs, u"The operator asked the run to pause."_qs},
        {u"cancel"_qs, u"The operator asked to end the run."_qs},
        {u"retry-step"_qs, u"The operator asked to retry the step."_qs},
        {u"skip-step"_qs, u"The operator skipped the step or overrode its check."_qs},
        {u"confirm-done"_qs, u"The operator marked the step as done."_qs},
        {u"confirm-not-done"_qs, u"The operator marked the step as not done."_qs}};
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
               : u" In total, too few were ready for at least %1."_qs.arg(duration(total));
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
        const QString when = u" during this run: at %1, "_qs.arg(timeText(point->at));
        if (point->known && point->ready < view.majority) {
            return (hasVoters ? u"Quorum was lost%1the number of ready voters fell to %2 of %3."_qs
                              : u"The availability rules were not met%1the number of ready nodes "
                                "fell to %2 of %3."_qs)
                       .arg(when)
                       .arg(point->ready)
                       .arg(point->voters)
                   + shortfall({point, end}, view.majority);
        }
        const auto next = std::next(point);
        if (!point->known && gap.isEmpty()
            && (next == end ? until : next->at) >= point->at + Seconds(1)) {
            gap = (hasVoters ? u"Quorum may have been lost"_qs
                             : u"The availability rules may not have been met"_qs)
                  + when + u"too few nodes responded."_qs;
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
                            + u"<title>%1</title></head><body>\n<h1>%1</h1>\n"_qs.arg(
                                escaped(m_report[u"title"].toString()));
        const QString body =
            isFirst() ? u"<p class=\"result\">%1: %2</p>\n"_qs.arg(
                            run::toString(m_view.phase), escaped(m_report[u"sentence"].toString()))
                            + facts() + attention() + versions() + chart() + steps() + cleanup()
                            + warnings() + people()
                      : result() + attention() + facts() + versions() + chart() + cleanup()
                            + warnings() + interventions() + steps() + actions();
        return top + body + u"</body></html>\n"_qs;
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
        QString out = remark(u"Cause"_qs, cause);
        for (const QString& stop : std::as_const(stops)) {
            if (!cause.isEmpty() && !cause.contains(stop)) {
                out += remark(u"Another stop"_qs, stop);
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
        const QString name = m_view.isRolledBack ? u"Rolled back"_qs
                             : isAbandoned       ? u"Rollback not finished"_qs
                             : isUnverified && m_report.contains(u"unverified")
                                 ? u"Finished, not verified"_qs
                             : m_view.phase == run::RunPhase::Ready ? u"Not started"_qs
                                                                    : capitalized(phase);
        return u"<div class=\"result %1\"><p><b>%2</b></p>"_qs.arg(
                   isAbandoned || isUnverified || (isSuccess && !warning.isEmpty()) ? u"doubtful"_qs
                                                                                    : phase,
                   name)
               + paragraph(m_report[u"sentence"].toString()) + causes()
               + remark(u"Warning"_qs, warning) + u"</div>\n"_qs;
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
            return fact(u"Package"_qs, u"%1, signed by %2, %3"_qs.arg(title, package.signedBy,
                                                                      sha256(package.sha256)));
        }
        QString out = fact(u"Package"_qs, title);
        for (const VendorFile& file : package.files) {
            out += fact(u"File"_qs, u"%1, %2"_qs.arg(file.name, sha256(file.sha256)));
        }
        return out + fact(u"Verified by"_qs, package.signedBy);
    }

    [[nodiscard]] QString facts() const
    {
        const ClusterIdentity& cluster = m_view.cluster;
        QString out =
            u"<dl>\n"_qs
            + fact(u"Cluster"_qs,
                   u"%1 (%2, %3)"_qs.arg(cluster.name, systemName(cluster.system), cluster.address))
            + fact(u"Procedure"_qs,
                   u"%1 (%2)"_qs.arg(m_plan.procedureTitle.english(), m_plan.procedure.value));
        if (!cluster.rules.empty()) {
            out += fact(u"System definition"_qs, sha256(cluster.definitionSha256));
        }
        for (const AvailabilityRule& rule : cluster.rules) {
            out += fact(u"Availability rule"_qs, rule.toString());
        }
        out += package() + fact(u"Started by"_qs, m_view.startedBy)
               + fact(u"Started"_qs, timeText(m_view.startedAt))
               + fact(word("Ended", "Finished"),
                      m_view.endedAt ? timeText(m_view.endedAt) : word("not yet", "Not yet"));
        if (m_view.startedAt && m_view.endedAt) {
            out += fact(word("Took", "Duration"), duration(*m_view.endedAt - *m_view.startedAt));
        }
        return out + fact(u"Run"_qs, m_view.id.value)
               + fact(u"Plan"_qs, u"SHA-256 "_qs + m_view.planHash)
               + fact(word("This report", "Report created"), timeText(m_madeAt)) + u"</dl>\n"_qs;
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
        return heading(u"Versions"_qs)
               + table(word("Node,Before,After,Last seen,", "Node,Before,After,Last observed,")
                           .split(u','),
                       rows);
    }

    [[nodiscard]] QString chart() const
    {
        const bool hasVoters = countsVoters(m_view.cluster.rules);
        const QString title = heading(hasVoters ? u"Voters ready"_qs : u"Nodes ready"_qs);
        if (m_view.votersSeen.empty()) {
            return title
                   + u"<p>The %1 were not observed.</p>"_qs.arg(hasVoters ? u"voters"_qs
                                                                          : u"nodes"_qs);
        }
        QString seen = word("not known", "unknown");
        if (const run::VotersPoint* lowest = detail::lowestKnown(m_view)) {
            seen = u"at least %1 of %2"_qs.arg(lowest->ready).arg(lowest->voters);
            if (!std::ranges::all_of(m_view.votersSeen, &run::VotersPoint::known)) {
                seen += word(" while it was known, for some time it was not",
                             " (excluding periods without data)");
            }
        }
        const QString caption =
            hasVoters
                ? word("Ready voters over the run: %1; %2 are a majority",
                       "Ready voters during the run: %1. Quorum needs %2")
                : u"Ready nodes during the run: %1. The availability rules need at least %2"_qs;
        return title
               + detail::votersFigure(m_view, m_madeAt, caption.arg(seen).arg(m_view.majority),
                                      hasVoters ? word("majority", "quorum") : u"minimum"_qs);
    }

    [[nodiscard]] QString stepRow(const run::StepView& step, const QJsonValue& said) const
    {
        const QString state = run::toString(step.state);
        const QString name =
            step.state == run::StepState::Next ? u"Up next"_qs : capitalized(state);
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
        return line.replace(u"<tr>"_qs, u"<tr class=\"%1\">"_qs.arg(state));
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
        return heading(u"Steps"_qs) + table(heads.split(u','), rows)
               + (notRun == 0
                      ? QString()
                      : paragraph(u"Planned steps that were not run: %1 of %2."_qs.arg(notRun).arg(
                          m_view.steps.size())));
    }

    [[nodiscard]] QString cleanup() const
    {
        QString rows;
        for (const run::ObligationView& task : m_view.obligations) {
            if (task.openedAt) {
                const QString title = task.title.english();
                const QString node = task.node.value_or(NodeId{}).value;
                rows += row({title.contains(node) ? title : u"%1 (%2)"_qs.arg(title, node),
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
                                     ? u"Not confirmed by Quorate: "_qs + check->title.english()
                                     : QString();
            items +=
                u"<li>%1</li>\n"_qs.arg(escaped(text.isEmpty() ? id : u"%1 (%2)"_qs.arg(text, id)));
        }
        return heading(word("Warnings that were accepted", "Accepted warnings"))
               + (items.isEmpty() ? paragraph(u"None."_qs) : u"<ul>\n%1</ul>\n"_qs.arg(items));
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
        return heading(u"People"_qs)
               + (rows.isEmpty() ? paragraph(u"Nobody was needed, and nobody interfered."_qs)
                                 : table(u"When,Kind,What,By"_qs.split(u','), rows));
    }

    [[nodiscard]] QString interventions() const
    {
        QString rows;
        for (qsizetype at = 0; const Moment& moment : m_history.moments) {
            const QString event = moment.kind == u"command" ? decision(moment.text)
                                  : moment.kind == u"attention"
                                      ? u"Stopped: "_qs + momentText(at)
                                      : u"Resumed after an interruption"_qs;
            rows += row({timeText(moment.at), event, orDash(moment.by)});
            ++at;
        }
        return heading(u"Operator interventions"_qs) + tableOr(u"Time,Event,Operator"_qs, rows);
    }

    [[nodiscard]] QString actions() const
    {
        const QString list = detail::actionsList(
            m_view, m_plan,
            {u"Node"_qs, u"Variables"_qs, u"Command"_qs, u"Check"_qs, u"Output"_qs});
        return list.isEmpty() ? list : heading(u"Commands and their output"_qs) + list;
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
