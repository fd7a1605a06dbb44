// SPDX-License-Identifier: GPL-3.0-or-later
// A plan is judged at each start: its own hash proves nothing, since anybody can compute it.
#include "core/procedure/plan/Planner.h"
#include "tests/support/Test.h"
#include "tests/unit/procedure/Samples.h"

#include <algorithm>

namespace quorate::test {
namespace {

using procedure::Plan;

class CurrentPlan : public testing::Test {
protected:
    void SetUp() override
    {
        const auto made = makePlan(procedure, snapshot, package, options);
        ASSERT_TRUE(made) << describe(made.error()).english().toStdString();
        plan = *made;
    }
    [[nodiscard]] Error errorOf(const Plan& judged) const
    {
        // As whoever changes it writes it again: with a hash that fits.
        const auto read = procedure::planFromYaml(toYaml(judged), key("p.yaml"));
        EXPECT_TRUE(read) << describe(read.error()).english().toStdString();
        const auto verdict =
            read ? judgePlan(*read, &procedure, snapshot, package, options) : Result<Plan>();
        return verdict ? Error{} : verdict.error();
    }
    [[nodiscard]] QString codeOf(const Plan& judged) const { return errorOf(judged).code; }
    [[nodiscard]] QString codeAfter(const std::function<void(Plan&)>& change) const
    {
        Plan changed = plan;
        change(changed);
        EXPECT_NE(changed, plan);
        return codeOf(changed);
    }

    procedure::Procedure procedure = shippedProcedure(key("mss-appliance"));
    ClusterSnapshot snapshot = sampleSnapshot(SystemKind::Mss, 3, kOld);
    std::optional<Package> package = samplePackage(SystemKind::Mss, kOld, kNew);
    procedure::PlanOptions options = sampleOptions();
    Plan plan;
};

TEST_F(CurrentPlan, HoldsLaterToo)
{
    EXPECT_EQ(codeOf(plan), QString());
    snapshot.takenAt += Seconds(5);
    for (NodeRecord& node : snapshot.nodes) {
        node.last->observedAt += Seconds(5);
        node.last->self.appliedIndex = 9000;
    }
    EXPECT_EQ(codeOf(plan), QString());
}

TEST_F(CurrentPlan, OfAFinishedUpgradeIsRefusedAsPlanningIs)
{
    for (NodeRecord& node : snapshot.nodes) {
        node.last->self.version = kNew;
    }
    const Error refused = errorOf(plan);
    EXPECT_EQ(refused.code, key("package-not-newer"));
    EXPECT_EQ(refused.message, key("Every node already runs 14.2.0"));
}

TEST_F(CurrentPlan, SaysWhichNodeIsAnotherByNow)
{
    snapshot.nodes[1].last->self.version = kNew;
    const Error refused = errorOf(plan);
    EXPECT_EQ(refused.code, key("plan-outdated"));
    EXPECT_TRUE(refused.message.english().contains(
        key("\"node-2: 14.1.0\", but a new plan would have \"node-2: 14.2.0\"")))
        << refused.message.english().toStdString();
    EXPECT_TRUE(
        refused.cure.english().contains(key("new plan with the procedure \"mss-appliance\"")));
    snapshot = sampleSnapshot(SystemKind::Mss, 5, kOld);
    EXPECT_EQ(codeOf(plan), key("plan-outdated"));
}

TEST_F(CurrentPlan, HoldsWhenAnotherNodeLeadsByNow)
{
    for (NodeRecord& node : snapshot.nodes) {
        node.last->self.leader = node.id.value == key("node-2");
        node.last->cluster.leader = NodeId{key("node-2")};
    }
    EXPECT_NE(makePlan(procedure, snapshot, package, options)->order, plan.order);
    EXPECT_EQ(codeOf(plan), QString()) << "the gate keeps the leader until the end";
}

TEST_F(CurrentPlan, OfAProcedureThatIsAnotherOrGoneSaysSo)
{
    procedure.sha256[0] = char(procedure.sha256[0] ^ 1);
    EXPECT_EQ(codeOf(plan), QString()) << "it still does the same";
    procedure.checks.front().severity = Severity::Warning;
    EXPECT_EQ(codeOf(plan), key("procedure-changed"));
    const auto gone = judgePlan(plan, nullptr, snapshot, package, options);
    ASSERT_FALSE(gone);
    EXPECT_EQ(gone.error().code, key("procedure-gone"));
    EXPECT_TRUE(gone.error().message.english().contains(key("\"mss-appliance\"")));
}

/// Each is a way in which a plan was made to do what its procedure does not allow.
TEST_F(CurrentPlan, ChangedTextIsRefusedWhateverItsHash)
{
    const std::vector<std::function<void(Plan&)>> changes{
        [](Plan& p) { p.warnings.clear(); },
        [](Plan& p) { p.checks.clear(); },
        [](Plan& p) { p.cutsUsersOff = false; },
        [](Plan& p) { p.userImpact = key("None."); },
        [](Plan& p) { p.stabilisation = Millis(0); },
        [](Plan& p) { p.greenInterval = Millis(0); },
        [](Plan& p) { p.policy.freshnessMax = std::chrono::hours(24); },
        [](Plan& p) { p.speed = 3600; },
        [](Plan& p) { p.voters = 5; },
        [](Plan& p) { p.cluster.environment = Environment::Test; },
        [](Plan& p) { p.cluster.name = key("another"); },
        [](Plan& p) { p.obligations.clear(); },
        [](Plan& p) { p.order.pop_back(); },
        [](Plan& p) { p.steps.pop_back(); },
        [](Plan& p) { p.parameters[key("speed")] = key("high"); },
        [](Plan& p) {
            std::erase_if(p.steps, [](const procedure::PlanStep& step) {
                return step.kind == procedure::StepKind::Gate;
            });
        },
        [](Plan& p) { std::swap(p.steps[3], p.steps[4]); },
        [](Plan& p) { p.steps[3].takesVoterAway = false; },
        [](Plan& p) { p.steps[3].repeatable = !p.steps[3].repeatable; },
        [](Plan& p) { p.steps[3].limit = std::chrono::hours(24); },
        [](Plan& p) { p.steps[3].act = act::Shutdown{}; },
        [](Plan& p) {
            p.package->version = Version{14, 3, 0};
        },
    };
    for (std::size_t index = 0; index < changes.size(); ++index) {
        EXPECT_NE(codeAfter(changes[index]), QString()) << "change " << index;
    }
}

TEST_F(CurrentPlan, MayWordOnlyQuoratesOwnTextsDifferently)
{
    options.capabilities.erase(key("drain"));
    plan = makePlan(procedure, snapshot, package, options).value();
    const auto instruct = [](const char* text) {
        return [text](Plan& p) { std::get<act::Manual>(*p.steps[3].act).instructions = key(text); };
    };
    EXPECT_EQ(codeAfter(instruct("Empty node-2.")), QString());
    EXPECT_EQ(codeAfter([](Plan& p) { p.steps[2].waitsFor = key("a yes"); }), QString());
    EXPECT_EQ(codeAfter([](Plan& p) { p.warnings.back().text = key("Be there."); }), QString());
    EXPECT_EQ(codeAfter([](Plan& p) { p.warnings.back().severity = Severity::Info; }),
              key("plan-outdated"));
    EXPECT_EQ(codeAfter([](Plan& p) { p.steps[3].title = key("Wait"); }), key("plan-outdated"));
    EXPECT_EQ(codeAfter([](Plan& p) {
                  p.steps[3].act = act::Manual{key("Empty node-3."), key("Done?")};
              }),
              key("plan-outdated"));
}

TEST_F(CurrentPlan, NewWarningsAreNewsAndOldOnesAreNot)
{
    for (NodeRecord& node : snapshot.nodes) { // nobody leads at the moment
        node.last->self.leader = false;
        node.last->cluster.leader.reset();
    }
    EXPECT_EQ(codeOf(plan), key("plan-outdated"));
    const auto warned = makePlan(procedure, snapshot, package, options);
    snapshot = sampleSnapshot(SystemKind::Mss, 3, kOld);
    ASSERT_TRUE(warned);
    EXPECT_EQ(codeOf(*warned), QString());
}

TEST(CurrentMaintenancePlan, KeepsWhatTheOperatorChose)
{
    const procedure::Procedure procedure = shippedProcedure(key("kubernetes-node-maintenance"));
    const ClusterSnapshot snapshot = sampleKubernetes(3, 2);
    procedure::PlanOptions options = sampleOptions();
    options.parameters = {{key("command"), key("apt upgrade")}, {key("local-data"), key("true")}};
    options.nodes = {NodeId{key("cp-2")}};
    const auto made = makePlan(procedure, snapshot, std::nullopt, options);
    ASSERT_TRUE(made) << describe(made.error()).english().toStdString();
    const auto read = procedure::planFromYaml(toYaml(*made), key("p.yaml"));
    ASSERT_TRUE(read);
    EXPECT_EQ(*read, *made);
    const auto judged = judgePlan(*read, &procedure, snapshot, std::nullopt, sampleOptions());
    EXPECT_TRUE(judged) << describe(judged.error()).english().toStdString();
    Plan changed = *read;
    changed.parameters[key("local-data")] = key("false");
    EXPECT_FALSE(judgePlan(changed, &procedure, snapshot, std::nullopt, sampleOptions()));
    changed = *read;
    for (procedure::PlanStep& step : changed.steps) {
        if (auto* manual = step.act ? std::get_if<act::Manual>(&*step.act) : nullptr) {
            manual->instructions = manual->instructions.english() + key("; reboot");
        }
    }
    EXPECT_FALSE(judgePlan(changed, &procedure, snapshot, std::nullopt, sampleOptions()));
    EXPECT_EQ(procedure::planHash(*judged), procedure::planHash(*made));

    // Claiming to be from an earlier version does not get the instructions to the operator.
    procedure::Procedure reworded = procedure;
    changed.procedureSha256.fill('x');
    reworded.formerSha256 = {changed.procedureSha256};
    const auto former = judgePlan(changed, &reworded, snapshot, std::nullopt, sampleOptions());
    ASSERT_TRUE(former);
    EXPECT_EQ(former->steps, made->steps);
}

} // namespace
} // namespace quorate::test
