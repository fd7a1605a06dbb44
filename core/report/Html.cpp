// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/ReportText.h"

namespace quorate::report {

using namespace detail;

namespace {

// Dark on light, for printing. The policy blocks all fetches, even if a name is malicious.
constexpr auto kHead = R"(<!DOCTYPE html>
<html lang="en"><head><meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width">
<style>
:root{color-scheme:light}
body{font:14px/1.45 sans-serif;color:#1c2128;background:#fff;max-width:960px;margin:32px auto;padding:0 24px}
h1{font-size:22px;margin:0 0 4px}h2{font-size:15px;margin:28px 0 8px}
p{margin:4px 0}.result{font-size:16px;margin:12px 0;padding:10px 14px;border-left:4px solid #9a6700;background:#fff8e1}
.result.succeeded{border-color:#0b6e4f;background:#e9f6f0}.result.failed{border-color:#b3261e;background:#fdeceb}
dl{display:grid;grid-template-columns:max-content 1fr;gap:2px 16px;margin:0}dt{color:#59636e}dd{margin:0;overflow-wrap:anywhere}
table{border-collapse:collapse;width:100%;font-size:13px}
th{text-align:left;color:#59636e;font-weight:600}
th,td{padding:4px 10px 4px 0;border-bottom:1px solid #d8dee4;vertical-align:top;overflow-wrap:break-word}
tr{break-inside:avoid}tr.failed td{font-weight:600}tr.skipped td{color:#59636e}
svg{width:100%;max-width:720px;font:11px sans-serif}svg text{fill:#59636e}
.grid{stroke:#e6eaef}.majority{stroke:#b3261e;stroke-dasharray:5 4}
.ready{fill:none;stroke:#0b6e4f;stroke-width:2}
@media print{body{margin:0;max-width:none;padding:0}h2{break-after:avoid}}
</style>
)";

QString fact(const QString& name, const QString& value)
{
    return value.isEmpty()
               ? QString()
               : QStringLiteral("<dt>%1</dt><dd>%2</dd>\n").arg(escaped(name), escaped(value));
}

QString hashText(const QByteArray& sha256)
{
    return QStringLiteral("SHA-256 %1").arg(QString::fromLatin1(sha256.toHex()));
}

QString packageFacts(const procedure::PlanPackage& package)
{
    const QString title = package.name + u' ' + package.version.toString();
    if (package.files.empty()) {
        return fact(QStringLiteral("Package"),
                    QStringLiteral("%1, signed by %2, %3")
                        .arg(title, package.signedBy, hashText(package.sha256)));
    }
    QString out = fact(QStringLiteral("Package"), title);
    for (const VendorFile& file : package.files) {
        out += fact(QStringLiteral("File"),
                    QStringLiteral("%1, %2").arg(file.name, hashText(file.sha256)));
    }
    return out + fact(QStringLiteral("Verified by"), package.signedBy);
}

QString definitionFacts(const ClusterIdentity& cluster)
{
    QString out = cluster.rules.empty() ? QString()
                                        : fact(QStringLiteral("System definition"),
                                               hashText(cluster.definitionSha256));
    for (const AvailabilityRule& rule : cluster.rules) {
        out += fact(QStringLiteral("Availability rule"), rule.toString());
    }
    return out;
}

QString preformatted(const QString& name, const QString& text)
{
    return text.isEmpty()
               ? QString()
               : QStringLiteral(
                     "<dt>%1</dt><dd><pre style=\"margin:0;white-space:pre-wrap\">%2</pre></dd>\n")
                     .arg(name, escaped(text));
}

/// A success with a reservation is not shown in green.
QString resultClass(const run::RunView& view)
{
    const bool isDoubtful = view.isUnverified || !view.quorumNotice.isEmpty();
    return isDoubtful && view.phase == run::RunPhase::Succeeded ? QStringLiteral("doubtful")
                                                                : run::toString(view.phase);
}

/// The problem after which a run was ended may be a consequence of another.
QString otherStops(const QString& cause, const History& history)
{
    QStringList named;
    QString out;
    for (const Moment& moment : history.moments) {
        if (moment.kind == QLatin1String("attention") && !cause.contains(moment.text)
            && !named.contains(moment.text)) {
            named.append(moment.text);
            out += QStringLiteral("<p><b>Another stop:</b> %1</p>\n").arg(escaped(moment.text));
        }
    }
    return out;
}

QString attentionText(const run::RunView& view)
{
    if (!view.attention) {
        return {};
    }
    const run::Attention& attention = *view.attention;
    QString out = heading(QStringLiteral("Action required"));
    for (const Text& line : {attention.title, attention.unharmed, attention.next}) {
        out += QStringLiteral("<p>%1</p>\n").arg(escaped(Text::sentences({line}).english()));
    }
    return out;
}

QString warningsList(const run::RunView& view, const procedure::Plan& plan)
{
    const auto accepted = acceptedWarnings(plan, view);
    if (accepted.empty()) {
        return QStringLiteral("<p>None.</p>\n");
    }
    QString out = QStringLiteral("<ul>\n");
    for (const auto& [id, text] : accepted) {
        out += QStringLiteral("<li>%1</li>\n")
                   .arg(escaped(text.isEmpty() ? id : QStringLiteral("%1 (%2)").arg(text, id)));
    }
    return out + QStringLiteral("</ul>\n");
}

} // namespace

QString detail::pageHead() { return QString::fromLatin1(kHead); }

QString detail::quorumParagraph(const run::RunView& view)
{
    const Text& notice = view.quorumNotice;
    return notice.isEmpty()
               ? QString()
               : QStringLiteral("<p><b>Warning:</b> %1</p>\n").arg(escaped(notice.english()));
}

QString detail::heading(const QString& text)
{
    return QStringLiteral("<h2>%1</h2>\n").arg(escaped(text));
}

QString detail::actionsList(const run::RunView& view, const procedure::Plan& plan)
{
    QString out;
    for (const run::StepView& step : view.steps) {
        const auto planned = std::ranges::find(plan.steps, step.id, &procedure::PlanStep::id);
        const act::Command* command =
            planned == plan.steps.end() ? nullptr : commandIn(planned->act);
        if (command == nullptr || step.attempts == 0) {
            continue;
        }
        QStringList variables;
        for (const auto& [name, value] : command->variables) {
            variables.append(name + u'=' + value);
        }
        out += QStringLiteral("<h3>%1 %2</h3>\n<dl>\n")
                   .arg(escaped(step.id.value), escaped(step.title.english()))
               + fact(QStringLiteral("Node"), step.node.value_or(NodeId{}).value)
               + preformatted(QStringLiteral("Variables"), variables.join(u'\n'))
               + preformatted(QStringLiteral("Command"), command->run.text)
               + preformatted(QStringLiteral("Check"), command->check.text)
               + preformatted(QStringLiteral("Output"), step.output) + QStringLiteral("</dl>\n");
    }
    return out.isEmpty() ? out : heading(QStringLiteral("Commands and their output")) + out;
}

QString detail::factsList(const run::RunView& view, const procedure::Plan& plan, TimePoint now)
{
    QString out = QStringLiteral("<dl>\n");
    out += fact(QStringLiteral("Cluster"),
                QStringLiteral("%1 (%2, %3)")
                    .arg(view.cluster.name, displayName(view.cluster.system).english(),
                         view.cluster.address));
    out += fact(QStringLiteral("Procedure"),
                QStringLiteral("%1 (%2)").arg(plan.procedureTitle.english(), plan.procedure.value));
    out += definitionFacts(plan.cluster);
    out += plan.package ? packageFacts(*plan.package) : QString();
    out += fact(QStringLiteral("Started by"), view.startedBy);
    out += fact(QStringLiteral("Started"), timeText(view.startedAt));
    out += fact(QStringLiteral("Finished"),
                view.endedAt ? timeText(view.endedAt) : QStringLiteral("Not yet"));
    if (view.startedAt && view.endedAt) {
        out += fact(QStringLiteral("Duration"), toDurationText(*view.endedAt - *view.startedAt));
    }
    out += fact(QStringLiteral("Run"), view.id.value);
    out += fact(QStringLiteral("Plan"), QStringLiteral("SHA-256 %1").arg(view.planHash));
    out += fact(QStringLiteral("Report created"), timeText(now));
    return out + QStringLiteral("</dl>\n");
}

QString runHtml(const run::RunView& view, const procedure::Plan& plan, TimePoint now,
                const History& history)
{
    QString out = pageHead();
    out += QStringLiteral("<title>%1</title></head><body>\n<h1>%1</h1>\n")
               .arg(escaped(view.title.english()));
    out += QStringLiteral("<div class=\"result %1\"><p><b>%2</b></p><p>%3</p>\n")
               .arg(resultClass(view), escaped(run::displayName(view.phase).english()),
                    escaped(view.sentence.english()));
    if (!view.cause.isEmpty()) {
        out += QStringLiteral("<p><b>Cause:</b> %1</p>\n").arg(escaped(view.cause.english()));
        out += otherStops(view.cause.english(), history);
    }
    out += quorumParagraph(view) + QStringLiteral("</div>\n") + attentionText(view);
    out += factsList(view, plan, now);
    out += heading(QStringLiteral("Versions")) + nodesTable(nodeLines(plan, history));
    out += heading(countsVoters(plan.cluster.rules) ? QStringLiteral("Voters ready")
                                                    : QStringLiteral("Nodes ready"))
           + votersChart(view, now);
    out += heading(QStringLiteral("Cleanup tasks")) + obligationsTable(view);
    out += heading(QStringLiteral("Accepted warnings")) + warningsList(view, plan);
    out += heading(QStringLiteral("Operator interventions")) + momentsTable(history);
    out += heading(QStringLiteral("Steps")) + stepsTable(view, now);
    out += actionsList(view, plan);
    return out + QStringLiteral("</body></html>\n");
}

} // namespace quorate::report
