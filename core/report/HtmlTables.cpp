// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/VisibleText.h"
#include "core/procedure/Words.h"
#include "core/report/ReportText.h"
#include "core/run/InspectionText.h"

#include <algorithm>

namespace quorate::report::detail {

QString heading(const QString& text) { return QStringLiteral("<h2>%1</h2>\n").arg(escaped(text)); }

QString fact(const QString& name, const QString& value)
{
    return value.isEmpty()
               ? QString()
               : QStringLiteral("<dt>%1</dt><dd>%2</dd>\n").arg(escaped(name), escaped(value));
}

QString row(const QStringList& cells)
{
    QString out = QStringLiteral("<tr>");
    for (const QString& cell : cells) {
        out += QStringLiteral("<td>%1</td>").arg(escaped(cell));
    }
    return out + QStringLiteral("</tr>\n");
}

QString table(const QStringList& heads, const QString& rows)
{
    QString out = QStringLiteral("<table><thead><tr>");
    for (const QString& head : heads) {
        out += QStringLiteral("<th>%1</th>").arg(escaped(head));
    }
    return out + QStringLiteral("</tr></thead>\n<tbody>\n") + rows
           + QStringLiteral("</tbody></table>\n");
}

namespace {

const QString kNone = QStringLiteral("\u2013");

QString took(const run::StepView& step, TimePoint now)
{
    return step.startedAt ? toDurationText(step.endedAt.value_or(now) - *step.startedAt) : kNone;
}

QString preformatted(const QString& name, const QString& text)
{
    return text.isEmpty()
               ? QString()
               : QStringLiteral(
                     "<dt>%1</dt><dd><pre style=\"margin:0;white-space:pre-wrap\">%2</pre></dd>\n")
                     .arg(name, escaped(text));
}

} // namespace

QString actionsList(const run::RunView& view, const procedure::Plan& plan,
                    const ActionLabels& labels)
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
               + fact(labels.node, step.node.value_or(NodeId{}).value)
               + preformatted(QStringLiteral("Ran on"), command->host)
               + preformatted(labels.variables, variables.join(u'\n'))
               + preformatted(labels.command, command->run.text)
               + preformatted(labels.check, command->check.text)
               + preformatted(labels.output, step.output) + QStringLiteral("</dl>\n");
    }
    return out;
}

QString escaped(const QString& text) { return visibleLines(text).toHtmlEscaped(); }

QString timeText(const std::optional<TimePoint>& time)
{
    if (!time) {
        return kNone;
    }
    const QString iso = toIso(*time);
    return QStringLiteral("%1 %2 UTC").arg(iso.left(10), iso.mid(11, 8));
}

QString stepWordOf(const procedure::Plan& plan, const StepId& step)
{
    const auto planned = std::ranges::find(plan.steps, step, &procedure::PlanStep::id);
    return planned == plan.steps.end() ? QString()
                                       : procedure::stepWord(planned->kind, planned->act);
}

std::vector<std::pair<QString, QString>> acceptedWarnings(const procedure::Plan& plan,
                                                          const run::RunView& view)
{
    std::vector<std::pair<QString, QString>> out;
    for (const QString& id : view.acceptedWarnings) {
        const auto known = std::ranges::find(plan.warnings, id, &procedure::PlanWarning::id);
        const auto check = std::ranges::find(plan.checks, id, &procedure::CheckSpec::id);
        out.emplace_back(id,
                         known != plan.warnings.end() ? known->text.english()
                         : check != plan.checks.end()
                             ? QStringLiteral("Not confirmed by Quorate: ") + check->title.english()
                             : QString());
    }
    return out;
}

std::vector<NodeLine> nodeLines(const procedure::Plan& plan, const History& history)
{
    std::vector<NodeLine> out;
    for (const auto& [id, version] : plan.sourceVersions) {
        NodeLine line;
        line.id = id;
        line.kind = kindOf(plan.kinds, id);
        line.before = version;
        line.isUpgraded = std::ranges::find(plan.order, id) != plan.order.end();
        const NodeRecord* record = history.seen ? history.seen->node(id) : nullptr;
        // A node whose service is down has no running version.
        if (record != nullptr && record->last
            && (plan.cluster.rules.empty() || !line.kind.isUpgraded
                || !record->last->self.version.isNull())) {
            line.after =
                line.kind.isUpgraded ? std::optional(record->last->self.version) : std::nullopt;
            line.seenAt = record->last->observedAt;
        }
        out.push_back(line);
    }
    return out;
}

QString stepsTable(const run::RunView& view, TimePoint now)
{
    QString rows;
    int notRun = 0;
    for (const run::StepView& step : view.steps) {
        if (step.state == run::StepState::Planned) {
            ++notRun;
            continue;
        }
        rows += QStringLiteral("<tr class=\"%1\">").arg(run::toString(step.state))
                + row({step.id.value, step.title.english(), step.node ? step.node->value : kNone,
                       run::displayName(step.state).english(), timeText(step.startedAt),
                       took(step, now),
                       (step.result.isEmpty() ? step.waitingFor : step.result).english()})
                      .mid(QStringLiteral("<tr>").size());
    }
    return table({QStringLiteral("Step"), QStringLiteral("Action"), QStringLiteral("Node"),
                  QStringLiteral("State"), QStringLiteral("Started"), QStringLiteral("Duration"),
                  QStringLiteral("Result")},
                 rows)
           + (notRun == 0 ? QString()
                          : QStringLiteral("<p>Planned steps that were not run: %1 of %2.</p>\n")
                                .arg(notRun)
                                .arg(view.steps.size()));
}

QString nodesTable(const std::vector<NodeLine>& nodes)
{
    QString rows;
    for (const NodeLine& node : nodes) {
        const auto shown = [&node](const QString& version) {
            return node.kind.isUpgraded ? version : QStringLiteral("-");
        };
        rows += row({node.kind == NodeKind{}
                         ? node.id.value
                         : QStringLiteral("%1 (%2)").arg(node.id.value, node.kind.id),
                     shown(node.before.toString()),
                     shown(node.after ? node.after->toString() : QStringLiteral("Not observed")),
                     timeText(node.seenAt),
                     node.isUpgraded ? QString() : QStringLiteral("Not part of this run")});
    }
    return table({QStringLiteral("Node"), QStringLiteral("Before"), QStringLiteral("After"),
                  QStringLiteral("Last observed"), QString()},
                 rows);
}

QString inspectionSections(const run::RunView& view)
{
    QString out;
    QString rows;
    for (const run::OverrideView& given : view.overrides) {
        rows += row({given.check, given.node ? given.node->value : QStringLiteral("All"),
                     timeText(given.at), given.by});
    }
    if (!rows.isEmpty()) {
        out += heading(QStringLiteral("Overridden checks"))
               + table({QStringLiteral("Check"), QStringLiteral("Node"), QStringLiteral("Time"),
                        QStringLiteral("Operator")},
                       rows);
    }
    rows.clear();
    for (const run::InspectionView& seen : view.inspections) {
        for (const procedure::CheckResult& result : seen.checks) {
            rows += row({run::titleOf(seen).english(), result.title.english(),
                         run::outcomeText(view, seen, result).english(), result.text.english()});
        }
    }
    if (!rows.isEmpty()) {
        out += heading(QStringLiteral("Host checks"))
               + table({QStringLiteral("Node"), QStringLiteral("Check"), QStringLiteral("Result"),
                        QStringLiteral("Details")},
                       rows);
    }
    return out;
}

QString obligationsTable(const run::RunView& view)
{
    QString rows;
    for (const run::ObligationView& obligation : view.obligations) {
        if (!obligation.openedAt) {
            continue;
        }
        const bool isOpen = obligation.isOpen();
        rows += row({obligation.text().english(), timeText(obligation.openedAt),
                     isOpen ? QStringLiteral("Still pending") : timeText(obligation.closedAt)});
    }
    if (rows.isEmpty()) {
        return QStringLiteral("<p>None.</p>\n");
    }
    return table(
        {QStringLiteral("Temporary change"), QStringLiteral("Made"), QStringLiteral("Reverted")},
        rows);
}

namespace {

/// Several buttons send the same command, and the journal records only the command.
QString decisionSentence(const QString& command)
{
    using enum run::RunCommand;
    for (const auto& [each, sentence] :
         {std::pair{Resume, "The operator asked the run to continue."},
          {Pause, "The operator asked the run to pause."},
          {Cancel, "The operator asked to end the run."},
          {CancelNow, "The operator ended the run without its cleanup."},
          {Override, "The operator overrode a check."},
          {RetryStep, "The operator asked to retry the step."},
          {SkipStep, "The operator skipped the step or overrode its check."},
          {ConfirmDone, "The operator marked the step as done."},
          {ConfirmNotDone, "The operator marked the step as not done."}}) {
        if (run::toString(each) == command) {
            return QString::fromLatin1(sentence);
        }
    }
    return command;
}

} // namespace

QString momentsTable(const History& history)
{
    if (history.moments.empty()) {
        return QStringLiteral("<p>None.</p>\n");
    }
    QString rows;
    for (const Moment& moment : history.moments) {
        const QString event = moment.kind == QLatin1String("command")
                                  ? decisionSentence(moment.text)
                              : moment.kind == QLatin1String("attention")
                                  ? QStringLiteral("Stopped: %1").arg(moment.text)
                                  : moment.text;
        rows += row({timeText(moment.at), event, moment.by.isEmpty() ? kNone : moment.by});
    }
    return table({QStringLiteral("Time"), QStringLiteral("Event"), QStringLiteral("Operator")},
                 rows);
}

} // namespace quorate::report::detail
