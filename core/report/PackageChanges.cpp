// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/PackageChanges.h"

#include "core/procedure/StepEffects.h"
#include "core/procedure/plan/PlannedUpdates.h"

#include <QRegularExpression>

#include <algorithm>

namespace quorate::report {
namespace {

QString changeCountText(const QString& output, qsizetype listed, bool hasBegun)
{
    static const QRegularExpression line(QStringLiteral(R"(\nPackages changed: (\d+))"));
    const QString total = line.match(output).captured(1);
    if (total.isEmpty()) {
        return hasBegun ? QStringLiteral("its changes were not recorded")
                        : QStringLiteral("not updated");
    }
    const QString text =
        total + QLatin1String(total == u"1" ? " package changed" : " packages changed");
    return total.toInt() > listed ? QStringLiteral("%1 (%2 listed)").arg(text).arg(listed) : text;
}

} // namespace

PackageChanges packageChanges(const run::RunView& view, const procedure::Plan& plan)
{
    PackageChanges all;
    for (const auto& [node, planned] : procedure::plannedUpdates(plan)) {
        QString output;
        bool hasBegun = false;
        const char* reboot = "not rebooted";
        for (const run::StepView& step : view.steps) {
            const auto source = std::ranges::find(plan.steps, step.id, &procedure::PlanStep::id);
            const act::Command* command =
                source == plan.steps.end() ? nullptr : commandIn(source->act);
            if (step.node != node || command == nullptr || step.attempts == 0) {
                continue;
            }
            if (procedure::takesUpdates(source->act)) {
                output += u'\n' + step.output;
                hasBegun = hasBegun || effectsOf(*source).takesAway;
            }
            if (effectsOf(*source).reboots) {
                reboot = step.state == run::StepState::Done ? "rebooted" : "reboot not confirmed";
            }
        }
        PackageUpdates& changed = all.changed[node] =
            parseUpdateLines(output, QStringLiteral("Changed: "));
        for (PackageUpdate& change : changed) {
            const auto wanted = std::ranges::find(planned, change.name, &PackageUpdate::name);
            change.isSecurity = wanted != planned.end() && wanted->isSecurity;
        }
        all.notes.append(QStringLiteral("%1: %2; %3.")
                             .arg(node.value,
                                  changeCountText(output, std::ssize(changed), hasBegun),
                                  QLatin1String(reboot)));
    }
    for (const procedure::PlanWarning& notice : plan.warnings) {
        if (notice.id == u"updates-blocked" || notice.id == u"updates-held"
            || notice.id == procedure::kSecurityFixBlocked
            || procedure::namesWhatIsLeftOut(notice)) {
            all.notes.append(notice.text.english());
        }
    }
    return all;
}

} // namespace quorate::report
