// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/plan/RecordedPlan.h"

#include "core/domain/PackageVersion.h"
#include "core/procedure/NodeTargets.h"
#include "core/procedure/plan/Batching.h"
#include "core/procedure/plan/PlanFields.h"
#include "core/procedure/plan/PlannerJudge.h"
#include "core/procedure/plan/Revisions.h"
#include "core/procedure/plan/Unroll.h"

#include <QRegularExpression>

#include <algorithm>

namespace quorate::procedure {
namespace {

/// Bounds the time that a comparison takes.
constexpr std::ptrdiff_t kAlignDistanceMax = 200; ///< a longer change is shown as a replacement

/// Calls `visit(local, recorded)` for every item in order, with null for a side that lacks it.
template <typename List, typename IsSame, typename Visit>
void alignLists(const List& local, const List& recorded, IsSame isSame, Visit visit)
{
    auto left = local.begin();
    auto right = recorded.begin();
    const auto nextMatch = [&] {
        for (std::ptrdiff_t distance = 0; distance < kAlignDistanceMax; ++distance) {
            for (std::ptrdiff_t skip = 0; skip <= distance && skip < local.end() - left; ++skip) {
                if (distance - skip < recorded.end() - right
                    && isSame(left[skip], right[distance - skip])) {
                    return std::pair(left + skip, right + (distance - skip));
                }
            }
        }
        return std::pair(local.end(), recorded.end());
    };
    while (left != local.end() || right != recorded.end()) {
        const auto match = nextMatch();
        while (left != match.first) {
            visit(&*left++, nullptr);
        }
        while (right != match.second) {
            visit(nullptr, &*right++);
        }
        if (left != local.end()) {
            visit(&*left++, &*right++);
        }
    }
}

QStringList changedLines(const Plan& local, const Plan& recorded)
{
    const auto textOf = [](const Plan& plan) {
        return QString::fromUtf8(detail::planText(plan, detail::PlanTextParts::Hashed, {}))
            .split(u'\n');
    };
    QStringList lines;
    alignLists(textOf(local), textOf(recorded), std::equal_to(),
               [&lines](const QString* ours, const QString* theirs) {
                   if (ours == nullptr || theirs == nullptr) {
                       lines.append(ours == nullptr ? QString(QLatin1String("+ ") + *theirs)
                                                    : QString(QLatin1String("- ") + *ours));
                   }
               });
    return lines;
}

QStringList changedLines(const PlanStep* local, const PlanStep* recorded)
{
    const auto alone = [](const PlanStep* step) {
        Plan plan;
        plan.steps.emplace_back(); // so that the list is never empty
        if (step != nullptr) {
            plan.steps.push_back(*step);
            plan.steps.back().id = {};
            plan.steps.back().expected = {};
        }
        return plan;
    };
    return changedLines(alone(local), alone(recorded));
}

/// The same change in several steps is listed once.
void compareSteps(const Plan& local, const Plan& recorded, std::vector<Difference>& found)
{
    alignLists(local.steps, recorded.steps, detail::isSameWork,
               [&found](const PlanStep* ours, const PlanStep* theirs) {
                   const QStringList lines = changedLines(ours, theirs);
                   const PlanStep& step = ours != nullptr ? *ours : *theirs;
                   const Text title = (ours == nullptr     ? Text::tr("\"%1\" on %2 is added")
                                       : theirs == nullptr ? Text::tr("\"%1\" on %2 is missing")
                                                           : Text::tr("\"%1\" on %2 differs"))
                                          .arg(step.title, step.node ? Text(step.node->value)
                                                                     : Text::tr("the cluster"));
                   if (const auto same = std::ranges::find(found, lines, &Difference::lines);
                       same != found.end()) {
                       same->title = Text::join({same->title, title}, "; ");
                   } else if (!lines.isEmpty()) {
                       found.push_back({title, lines});
                   }
               });
}

/// A text parameter may be a command, a path or an address, and nothing here can vouch for it.
void compareParameters(const Plan& recorded, const Procedure& procedure,
                       std::vector<Difference>& found)
{
    static const QRegularExpression numbers(
        QRegularExpression::anchoredPattern(QStringLiteral(R"(\d[\w:-]*|[0-9a-f ]{16,})")));
    static const QRegularExpression version(
        QRegularExpression::anchoredPattern(QStringLiteral(R"(v?\d[\w.+:~-]*)")));
    for (const ParameterSpec& spec : procedure.parameters) {
        const QString value = recorded.parameters.contains(spec.id)
                                  ? recorded.parameters.at(spec.id)
                                  : spec.defaultValue;
        const bool isVersion = spec.id == procedure.targetFrom || spec.id == procedure.sourceFrom
                               || spec.id == kVersionParameter || spec.id == kNewRevision;
        const bool isExecuted = std::ranges::any_of(recorded.steps, [&spec](const PlanStep& step) {
            const act::Command* command = commandIn(step.act);
            return command != nullptr && command->variables.contains(variableName(spec.id));
        });
        if (isExecuted && value != kNoNode && spec.type == ParameterType::Text
            && value != spec.defaultValue
            && !(isVersion ? version : numbers).match(value).hasMatch()
            && !recorded.sourceVersions.contains(NodeId{value})) {
            found.push_back(
                {Text::tr("The parameter \"%1\" is passed to commands, and is not the default")
                     .arg(spec.id),
                 {QLatin1String("- ") + spec.defaultValue, QLatin1String("+ ") + value}});
        }
    }
}

/// What the planner guarantees and a run relies on.
bool isWellFormed(const Plan& plan, const ClusterSnapshot& snapshot)
{
    const auto isPlanned = [&plan](const NodeId& node) {
        return plan.sourceVersions.contains(node);
    };
    int number = 0;
    for (const PlanStep& step : plan.steps) {
        ++number;
        const bool needsNode = step.kind == StepKind::Gate || step.kind == StepKind::WaitBack
                               || step.when != When::Always || !step.data.ifFact.isEmpty()
                               || !step.data.unlessFact.isEmpty()
                               || (step.takesVoterAway && step.span != Span::Outage);
        if (step.id.value.toInt() != number || (step.node ? !isPlanned(*step.node) : needsNode)
            || (step.isProof && number == 1)) {
            return false;
        }
    }
    return detail::hasSoundBatches(plan)
           && (plan.targetPackage.isEmpty() || isPackageVersion(plan.targetPackage))
           && !plan.order.empty() && std::ranges::all_of(plan.order, isPlanned)
           && std::ranges::all_of(
               plan.sourceVersions,
               [&snapshot](const auto& entry) { return snapshot.node(entry.first) != nullptr; })
           && (!plan.package
               || std::ranges::none_of(plan.package->files, [](const VendorFile& file) {
                      return file.name.contains(u'/');
                  }));
}

} // namespace

Result<std::vector<Difference>> differencesOf(const Plan& recorded, const Procedure* procedure,
                                              const ClusterSnapshot& snapshot,
                                              const PlanOptions& options)
{
    if (!isWellFormed(recorded, snapshot)) {
        return detail::refuse(
            "bad-plan",
            Text::tr("The plan on the hosts is damaged, or names a node that is not connected"),
            Text::tr("Connect to every node, or discard the run and plan again"));
    }
    std::vector<Difference> found;
    Plan local;
    Text title =
        Text::tr("The procedure \"%1\" is not on this computer, so none of the plan is verified")
            .arg(recorded.procedure.value);
    if (procedure != nullptr && procedure->system == snapshot.identity.system) {
        if (auto remade = detail::remakePlan(recorded, *procedure, snapshot, options)) {
            local = *std::move(remade);
            detail::takeIncidentals(local, recorded);
            compareParameters(recorded, *procedure, found);
            title = Text::tr("The rules, checks or settings of the plan differ");
        } else {
            title = Text::tr("None of the plan is verified: %1").arg(remade.error().message);
        }
    }
    compareSteps(local, recorded, found);
    local.steps = recorded.steps;
    if (const QStringList lines = changedLines(local, recorded); !lines.isEmpty()) {
        found.insert(found.begin(), {title, lines});
    }
    return found;
}

} // namespace quorate::procedure
