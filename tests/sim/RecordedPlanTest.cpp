// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/plan/RecordedPlan.h"
#include "tests/sim/SimRuns.h"
#include "tests/support/Test.h"

namespace quorate::procedure {
namespace {

using PlanEdit = std::function<void(Plan&)>;
using ShowEdit = std::function<std::string(const PlanEdit&)>;

void expectEditsShown(const ShowEdit& shown)
{
    const auto command = [](Plan& plan) -> act::Command& {
        return std::get<act::Command>(
            *std::ranges::find_if(plan.steps, &PlanStep::takesVoterAway)->act);
    };
    const auto gate = [](Plan& plan) {
        return std::ranges::find(plan.steps, StepKind::Gate, &PlanStep::kind);
    };
    const std::vector<std::pair<const char*, PlanEdit>> edits{
        {"\\+ +edited", [&](Plan& plan) { command(plan).run.text.prepend(u"edited\n"); }},
        {"\\+ +edited", [&](Plan& plan) { command(plan).check.text = u"edited"_s; }},
        {"\\+ +PATH: edited",
         [&](Plan& plan) { command(plan).variables[u"PATH"_s] = u"edited"_s; }},
        {"\\+ +host: edited", [&](Plan& plan) { command(plan).host = u"edited"_s; }},
        {"\\+ +traits:", [&](Plan& plan) { command(plan).takesNodeAway = false; }},
        {"is missing", [&](Plan& plan) { gate(plan)->kind = StepKind::Checks; }},
        {"- +rules:", [](Plan& plan) { plan.cluster.rules.clear(); }},
        {"- +checks:", [](Plan& plan) { plan.checks.clear(); }},
        {"\\+ +repairs:", [](Plan& plan) { plan.policy.repairs.append(u"not-ready"_s); }},
        {"\\+ +stabilisation:", [](Plan& plan) { plan.stabilisation = Seconds(1); }},
        {"\\+ +undo: edited",
         [](Plan& plan) {
             plan.procedureSha256.fill('x');
             plan.undo = u"edited"_s;
         }},
        {"^$",
         [&](Plan& plan) {
             plan.procedureSha256.fill('x');
             gate(plan)->title = u"Reworded"_s;
         }},
        {"^bad-plan", [&](Plan& plan) { gate(plan)->node.reset(); }},
        {"^bad-plan", [&](Plan& plan) { gate(plan)->node = NodeId{u"stranger"_s}; }},
        {"^bad-plan", [](Plan& plan) { plan.package->files.front().name = u"../other"_s; }}};
    for (const auto& [pattern, edit] : edits) {
        EXPECT_THAT(shown(edit), testing::ContainsRegex(pattern));
    }
}

TEST(RecordedPlans, OnlyEditsAreShownWhateverHasBecomeOfTheCluster)
{
    int edited = 0;
    int parameters = 0;
    test::systemPlansFor({}, [&](const Plan& made, const Procedure& procedure,
                                 ClusterSnapshot snapshot, const PlanOptions& options) {
        for (NodeRecord& node : snapshot.nodes) {
            node.last.reset();
        }
        const ShowEdit shown = [&](const PlanEdit& edit) {
            Plan plan = recordedPlanFrom(toYaml(made), {}).value();
            edit(plan);
            const auto found = differencesOf(plan, &procedure, snapshot, options);
            QStringList lines(found ? QStringList() : QStringList(found.error().code));
            for (const Difference& each : found.value_or(std::vector<Difference>())) {
                if (each.title.english().startsWith(u"The parameter")) {
                    ++parameters;
                } else {
                    lines << each.title.english() << each.lines;
                }
            }
            return lines.join(u'\n').toStdString();
        };
        EXPECT_EQ(shown([](Plan&) {}), "") << procedure.id.value.toStdString();
        if (procedure.id.value == u"etcd-upgrade") {
            expectEditsShown(shown);
            ++edited;
        }
    });
    EXPECT_EQ(edited, 1);
    EXPECT_GT(parameters, 0); // some examples are addresses
}

} // namespace
} // namespace quorate::procedure
