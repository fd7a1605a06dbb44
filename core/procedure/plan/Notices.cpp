// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/plan/Notices.h"

#include "core/domain/OnlyVoter.h"
#include "core/procedure/Paths.h"
#include "core/procedure/StepEffects.h"
#include "core/procedure/plan/NoReturn.h"

#include <algorithm>

namespace quorate::procedure::detail {
namespace {

constexpr QLatin1String kNoHandover("no-handover");
constexpr QLatin1String kVersionFormat("version-format");

Text aboutHandover(const Plan& plan, const NodeId& leader)
{
    for (const PlanStep& step : plan.steps) {
        if (commandIn(step.act) == nullptr || step.node != leader || step.span == Span::Outage) {
            continue;
        }
        if (effectsOf(step).handsOver) {
            break;
        }
        if (step.takesVoterAway) {
            return Text::tr("The leader, %1, will go offline without a handover. Clients may be "
                            "interrupted, and writes that have not been replicated may be lost. To "
                            "avoid this, run an action with \"hands-over: true\" first.")
                .arg(leader.value);
        }
    }
    return {};
}

/// What leads from the numbers to the rest: "-MariaDB-" in 10.11.18-MariaDB-0, "R" in 9.1R18.
QString separatorOf(const Version& version)
{
    const auto* digit =
        std::ranges::find_if(version.suffix, [](QChar each) { return each.isDigit(); });
    return version.suffix.left(digit - version.suffix.begin());
}

Text aboutFormat(const Plan& plan)
{
    Version other;
    for (const auto& [node, version] : plan.sourceVersions) {
        if (version.isNull()) {
            continue;
        }
        if (separatorOf(version) == separatorOf(plan.targetVersion)) {
            return {};
        }
        other = version;
    }
    return other.isNull()
               ? Text()
               : Text::tr("The nodes report their version as %1, but the target is written as %2. "
                          "The run will stop after the first installation unless that node reports "
                          "exactly the target. Check \"running-version\" and the poll's "
                          "\"version\" in the system definition.")
                     .arg(other.toString(), plan.targetVersion.toString());
}

Text aboutPaths(const Plan& plan, const Procedure& procedure)
{
    TextList texts;
    for (const NodeId& node : plan.order) {
        const auto path = std::ranges::find_if(procedure.paths, [&](const SupportedPath& each) {
            return supportsPath({each}, plan.sourceVersions.at(node), plan.targetVersion);
        });
        if (path != procedure.paths.end() && !path->notice.isEmpty()
            && !texts.contains(path->notice)) {
            texts.append(path->notice);
        }
    }
    return Text::sentences(texts);
}

} // namespace

void addNotices(Plan& plan, const Procedure& procedure, const std::optional<NodeId>& leader)
{
    const auto add = [&plan](QLatin1String id, const Text& text) {
        if (!text.isEmpty()) {
            plan.warnings.push_back({id, Severity::Info, text});
        }
    };
    if (leader && !hasOneVoter(plan.cluster.rules, plan.voters, plan.kinds)) {
        add(kNoHandover, aboutHandover(plan, *leader));
    }
    if (plan.installs() && !procedure.definitionSha256.isEmpty()) {
        add(kVersionFormat, aboutFormat(plan));
    }
    add(kVersionPath, aboutPaths(plan, procedure));
}

bool isNotice(const PlanWarning& warning)
{
    return warning.id == kNoHandover || warning.id == kVersionFormat || warning.id == kVersionPath
           || warning.id == kNoReturnNotice;
}

} // namespace quorate::procedure::detail
