// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/Plan.h"

#include "core/base/VisibleText.h"
#include "core/procedure/Batches.h"
#include "core/procedure/Duration.h"
#include "core/procedure/StepEffects.h"
#include "core/procedure/Words.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QJsonObject>

#include <algorithm>

namespace quorate::procedure {
namespace {

QString localTimeText(TimePoint at)
{
    return QDateTime::fromMSecsSinceEpoch(at.time_since_epoch().count())
        .toString(u"yyyy-MM-dd HH:mm t");
}

/// Rounds after the first are only a fallback, so they add no expected time.
Millis expectedOf(const Plan& plan, const PlanStep& step)
{
    return step.round > 1 || step.when == When::Undoing
                   || runsBesideEarlier(plan, int(&step - plan.steps.data()))
               ? Millis(0)
               : step.expected;
}

/// A later point at the same time replaces the earlier one, and a point that changes nothing is
/// left out.
void add(std::vector<ForecastPoint>& points, ForecastPoint point)
{
    if (points.back().at == point.at) {
        points.pop_back();
    }
    if (points.empty() || points.back().ready != point.ready || points.back().out != point.out) {
        points.push_back(std::move(point));
    }
}

/// Tells manual steps apart. Node names, addresses and versions differ from plan to plan.
QString markOf(const act::Manual& manual, const std::optional<NodeId>& node)
{
    constexpr qsizetype kMarkBytes = 4;
    QString text = manual.instructions.english().remove(node.value_or(NodeId{}).value);
    text.removeIf([](QChar each) { return !each.isLetter(); });
    return QString::fromLatin1(QCryptographicHash::hash(text.toUtf8(), QCryptographicHash::Sha256)
                                   .first(kMarkBytes)
                                   .toHex());
}

/// The step's keyword, and the action, instructions or service that it applies to.
QString workOf(const PlanStep& step)
{
    QString subject;
    if (const act::Command* command = commandIn(step.act)) {
        subject = command->action;
    } else if (step.act) {
        const auto* manual = std::get_if<act::Manual>(&*step.act);
        subject = manual != nullptr ? markOf(*manual, step.node)
                                    : quorate::toJson(*step.act).value(word("service")).toString();
    }
    return stepWord(step.kind, step.act) + (subject.isEmpty() ? subject : u' ' + subject);
}

} // namespace

bool Plan::installs() const
{
    return (package && purpose != Purpose::Restore)
           || std::ranges::any_of(
               steps, [](const PlanStep& step) { return effectsOf(step).declaresInstall; });
}

int Plan::readyWithout(const std::vector<NodeId>& nodes) const
{
    const auto isCounted = [this](const NodeId& node) {
        return isInTotal(cluster.rules, kindOf(kinds, node));
    };
    return std::max(voters - int(std::ranges::count_if(nodes, isCounted)), 0);
}

bool Plan::hasOutage() const
{
    return std::ranges::count(steps, Span::Outage, &PlanStep::span) > 0;
}

bool Plan::isDowngrade() const
{
    return std::ranges::any_of(sourceVersions,
                               [this](const auto& source) { return source.second > targetVersion; })
           && installs();
}

Result<QString> checkedTicket(const QString& typed)
{
    QString ticket = typed.trimmed();
    if (ticket.size() > kTicketMax || visibleText(ticket) != ticket) {
        return fail(
            ErrorKind::Validation, QStringLiteral("bad-ticket"),
            Text::tr("A ticket must be one line of at most %1 visible characters").arg(kTicketMax),
            Text::tr("Enter its number, for example CHG-7"));
    }
    return ticket;
}

Result<Plan> withStart(Plan plan, std::optional<TimePoint> start, TimePoint now)
{
    const Window planned = plan.plannedWindow.value_or(plan.window);
    plan.window = planned;
    plan.plannedWindow.reset();
    if (!start) {
        return plan;
    }
    const auto refuse = [](const Text& message, const Text& cure) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-start"), message, cure);
    };
    if (*start < now) {
        return refuse(Text::tr("The start time, %1, has passed").arg(localTimeText(*start)),
                      Text::tr("Choose a later time"));
    }
    if (start == planned.earliestStart) { // even in a window that was approved as too short
        return plan;
    }
    if (planned.earliestStart && *start < *planned.earliestStart) {
        return refuse(Text::tr("The plan's maintenance window does not open until %1")
                          .arg(localTimeText(*planned.earliestStart)),
                      Text::tr("Choose a later time, or plan again with another window"));
    }
    if (planned.latestEnd && *start + plan.expectedDuration() >= *planned.latestEnd) {
        return refuse(
            Text::tr("The run takes about %1 and would not finish by the plan's latest end, %2")
                .arg(toDurationText(roundedUp(plan.expectedDuration())),
                     localTimeText(*planned.latestEnd)),
            Text::tr("Choose an earlier time, or plan again with another window"));
    }
    plan.plannedWindow = planned;
    plan.window.earliestStart = start;
    return plan;
}

void setBackupFolder(Plan& plan, const QString& folder)
{
    for (PlanStep& step : plan.steps) {
        Act* work = step.act ? &*step.act : nullptr;
        if (auto* backup = std::get_if<act::TakeBackup>(work)) {
            plan.backupFolder = backup->folder = folder;
        } else if (auto* command = std::get_if<act::Command>(work);
                   command != nullptr && !command->backup.isEmpty()) {
            plan.backupFolder = command->folder = folder;
        }
    }
    if (!plan.backupFolder.isEmpty()) {
        plan.backupFolder = folder;
    }
}

QString estimateKey(const PlanStep& step, const PlanStep* before)
{
    constexpr qsizetype kKeyMax = 120; // a key of the plan's text
    const bool waits = step.kind == StepKind::WaitBack || step.kind == StepKind::WaitAllReady;
    return (waits && before != nullptr ? workOf(step) + u'/' + workOf(*before) : workOf(step))
        .left(kKeyMax);
}

void addStopped(const Plan& plan, const PlanStep& step, std::vector<NodeId>& down)
{
    const bool spreads = step.span == Span::Spread && step.endsSpan();
    if (!spreads && (step.span != Span::Outage || !step.takesVoterAway)) {
        return;
    }
    for (const auto& [node, version] : plan.sourceVersions) {
        // One node serves again while a spread upgrades the others. Only their number is known.
        const bool stops = spreads ? plan.voters == 1 || node != plan.sourceVersions.begin()->first
                                   : !step.node || step.node == node;
        if (stops && std::ranges::count(down, node) == 0) {
            down.push_back(node);
        }
    }
}

Millis Plan::expectedDuration() const
{
    Millis sum(0);
    for (const PlanStep& step : steps) {
        sum += expectedOf(*this, step);
    }
    return sum;
}

std::vector<ForecastPoint> forecast(const Plan& plan)
{
    std::vector<ForecastPoint> points{{Millis(0), plan.voters, std::nullopt}};
    Millis at(0);
    std::optional<NodeId> out;
    std::vector<NodeId> down;
    for (const PlanStep& step : plan.steps) {
        const int index = int(&step - plan.steps.data());
        if (runsBesideEarlier(plan, index)) {
            continue;
        }
        addStopped(plan, step, down);
        if (!down.empty()) {
            add(points, {at, plan.readyWithout(down), std::nullopt});
        } else if (step.takesVoterAway && !out) {
            out = step.node;
            add(points, {at, plan.readyWithout(leavingAt(plan, index)), out});
        }
        at += expectedOf(plan, step);
        if (step.endsSpan() || (step.kind == StepKind::WaitBack && out && out == step.node)) {
            out.reset();
            down.clear();
            add(points, {at, plan.voters, std::nullopt});
        }
    }
    if (points.back().at != at) {
        points.push_back({at, points.back().ready, points.back().out});
    }
    return points;
}

} // namespace quorate::procedure
