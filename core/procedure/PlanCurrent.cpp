// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/PlanFields.h"
#include "core/procedure/PlannerJudge.h"

#include <algorithm>

namespace quorate::procedure {
namespace {

/// The same lines that `toYaml` writes, so that people can find them in the file.
QStringList linesOf(const Plan& plan, const QString& hash)
{
    return QString::fromUtf8(detail::planText(plan, detail::PlanTextParts::All, hash))
        .split(QLatin1Char('\n'));
}

QString cureFor(const Plan& plan)
{
    return Text::tr("Make a new plan with the procedure \"%1\", and review it")
        .arg(plan.procedure.value);
}

Result<void> judgeText(const Plan& plan, const Plan& now)
{
    const QString hash = planHash(plan);
    if (planHash(now) == hash) {
        return {};
    }
    const QStringList said = linesOf(plan, hash);
    const QStringList wanted = linesOf(now, hash);
    const auto [here, there] = std::ranges::mismatch(said, wanted);
    const auto quoted = [](auto line, auto end) {
        return line == end ? QStringLiteral("missing")
                           : QStringLiteral("\"%1\"").arg(line->trimmed());
    };
    return detail::refuse("plan-outdated",
                          Text::tr("Line %1 of the plan is %2; in a plan made now it is %3")
                              .arg(here - said.begin() + 1)
                              .arg(quoted(here, said.end()), quoted(there, wanted.end())),
                          cureFor(plan));
}

} // namespace

Result<void> judgePlan(const Plan& plan, const Procedure* procedure,
                       const ClusterSnapshot& snapshot, const std::optional<Package>& package,
                       PlanOptions options)
{
    if (procedure == nullptr) {
        return detail::refuse(
            "procedure-gone",
            Text::tr("The procedure \"%1\" of this plan is not here, or cannot be read")
                .arg(plan.procedure.value),
            Text::tr("Put its file back, or make a new plan with another procedure"));
    }
    const bool isFormer =
        !procedure->formerSha256.isEmpty() && procedure->formerSha256 == plan.procedureSha256;
    if (procedure->sha256 != plan.procedureSha256 && !isFormer) {
        return detail::refuse("procedure-changed",
                              Text::tr("The procedure \"%1\" is not the one that this plan "
                                             "was made with: it was changed")
                                  .arg(plan.procedure.value),
                              cureFor(plan));
    }
    options.policy.reserve = plan.policy.reserve;
    options.backupFolder = plan.backupFolder;
    options.parameters = plan.parameters;
    options.order = plan.order;
    options.window = plan.window;
    options.estimates = plan.estimates;
    if (!procedure->needsPackage && procedure->targetFrom.isEmpty()) {
        options.nodes = plan.order;
    }
    auto now = makePlan(*procedure, snapshot, package, options);
    if (!now) {
        return fail(std::move(now).error());
    }
    now->plannedAt = plan.plannedAt;
    if (isFormer) { // everything else must still be the same
        now->procedureSha256 = plan.procedureSha256;
        now->procedureTitle = plan.procedureTitle;
    }
    // It changes as time passes, and the run itself checks the window before each node.
    std::erase_if(now->warnings, [](const PlanWarning& warning) {
        return warning.id == QLatin1String("window-too-short");
    });
    if (std::ranges::all_of(now->warnings, [&plan](const PlanWarning& warning) {
            return std::ranges::find(plan.warnings, warning) != plan.warnings.end();
        })) {
        now->warnings = plan.warnings;
    }
    return judgeText(plan, *now);
}

} // namespace quorate::procedure
