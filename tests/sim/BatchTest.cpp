// SPDX-License-Identifier: GPL-3.0-or-later
// Workers in batches: how they are planned, and what a run does with them under faults.
#include "core/procedure/Batches.h"
#include "core/procedure/Parameters.h"
#include "core/procedure/plan/PlanSummary.h"
#include "core/procedure/plan/RecordedPlan.h"
#include "core/run/Queries.h"
#include "tests/sim/SimRuns.h"
#include "tests/support/Test.h"

#include <set>

namespace quorate::simulate {
namespace {

using procedure::BatchSpan;
using procedure::Plan;
using testing::ElementsAre;
using testing::HasSubstr;

/// Three control planes, one worker that goes alone, and a batch of three.
const std::vector<Plan>& plansWithBatch()
{
    static const std::vector<Plan> plans = test::batchPlans(4, QStringLiteral("3"));
    return plans;
}

int stepOfBatch(const Plan& plan, std::size_t turn, QStringView action)
{
    const BatchSpan batch = procedure::batchesOf(plan).at(0);
    for (int index = batch.first; index <= batch.last; ++index) {
        const procedure::PlanStep& step = run::stepAt(plan, index);
        const act::Command* command = commandIn(step.act);
        if (step.node == batch.nodes.at(turn) && command != nullptr && command->action == action) {
            return index;
        }
    }
    return -1;
}

Outcome expectSafeBatch(const Plan& plan, Scenario scenario)
{
    Outcome outcome = Driver(plan, test::kAll, scenario).run();
    if (!outcome.violations.empty()) {
        scenario.traced = true;
        QStringList faults;
        for (const Fault& fault : scenario.faults) {
            faults.append(QStringLiteral("%1 on %2 at %3")
                              .arg(toString(fault.kind), fault.node.value)
                              .arg(fault.step + 1));
        }
        ADD_FAILURE()
            << plan.procedure.value.toStdString() << ", seed " << scenario.seed << ", "
            << faults.join(u';').toStdString() << "\n"
            << test::describeOutcome(Driver(plan, test::kAll, scenario).run()).toStdString();
    }
    return outcome;
}

struct PatchInputs {
    procedure::Procedure patch;
    ClusterSnapshot snapshot;
    procedure::PlanOptions options;
    std::vector<NodeId> workers;
};

const PatchInputs& patchOfTwelveWorkers()
{
    static const PatchInputs inputs = [] {
        constexpr int kWorkers = 12;
        PatchInputs made;
        const auto keep = [&made](const Plan& plan, const procedure::Procedure& each,
                                  const ClusterSnapshot& seen,
                                  const procedure::PlanOptions& given) {
            if (!plan.installs()) {
                made = {.patch = each, .snapshot = seen, .options = given, .workers = plan.order};
                std::erase_if(made.workers, [&plan](const NodeId& node) {
                    return kindOf(plan.kinds, node).isVoter;
                });
            }
        };
        test::batchPlans(kWorkers, QStringLiteral("1"), keep);
        return made;
    }();
    return inputs;
}

/// Plans kubeadm's patch again after a change to its inputs.
class BatchPlanning : public testing::Test {
protected:
    Result<Plan> planned(const char* batch)
    {
        m_options.parameters[QStringLiteral("batch")] = QString::fromLatin1(batch);
        return procedure::makePlan(m_procedure, m_snapshot, std::nullopt, m_options);
    }

    std::vector<std::size_t> sizes(const char* batch)
    {
        std::vector<std::size_t> found;
        for (const BatchSpan& each : procedure::batchesOf(planned(batch).value())) {
            found.push_back(each.nodes.size());
        }
        return found;
    }

    NodeSelf& report(const NodeId& node)
    {
        return std::ranges::find(m_snapshot.nodes, node, &NodeRecord::id)->last.value().self;
    }

    void spreadOverTwoZones()
    {
        for (std::size_t at = 0; at < m_workers.size(); ++at) {
            report(m_workers[at]).facts[QStringLiteral("zone")] = QString::number(at % 2);
        }
    }

    procedure::Procedure m_procedure = patchOfTwelveWorkers().patch;
    ClusterSnapshot m_snapshot = patchOfTwelveWorkers().snapshot;
    procedure::PlanOptions m_options = patchOfTwelveWorkers().options;
    std::vector<NodeId> m_workers = patchOfTwelveWorkers().workers;
};

TEST_F(BatchPlanning, TheFirstWorkerAndEveryVoterGoAlone)
{
    const Plan plan = planned("100%").value();
    const std::vector<NodeId> batch = procedure::batchesOf(plan).at(0).nodes;
    EXPECT_EQ(batch, std::vector(m_workers.begin() + 1, m_workers.end()));
    const auto first = std::ranges::find_if(plan.steps, [&](const procedure::PlanStep& step) {
        return step.kind == procedure::StepKind::Gate
               && !kindOf(plan.kinds, step.node.value()).isVoter;
    });
    EXPECT_EQ(first->node, m_workers.front());
    EXPECT_LT(plan.expectedDuration() * 2, planned("1").value().expectedDuration());
}

TEST_F(BatchPlanning, APercentageRoundsDownToAtLeastOne)
{
    EXPECT_THAT(sizes("5"), ElementsAre(5, 5));
    EXPECT_THAT(sizes("40%"), ElementsAre(4, 4, 3));
    EXPECT_THAT(sizes("1%"), ElementsAre());
    EXPECT_EQ(planned("1%").value().steps, planned("1").value().steps);
    for (const char* wrong : {"", "0", "0%", "101%", "-2", "2.5", "five", "%", "5;x"}) {
        EXPECT_EQ(planned(wrong).error().code, u"bad-parameter") << wrong;
    }
}

TEST_F(BatchPlanning, TheSummaryNamesWhoGoesTogetherOrCountsThem)
{
    const auto orderOf = [](const Plan& plan) {
        return procedure::summarise(plan, {}).order.english().toStdString();
    };
    const QString pairs =
        QStringLiteral("Out at the same time: %1 and %2; %3 and %4;")
            .arg(m_workers[1].value, m_workers[2].value, m_workers[3].value, m_workers[4].value);
    EXPECT_THAT(orderOf(planned("2").value()), HasSubstr(pairs.toStdString()));
    EXPECT_THAT(orderOf(test::batchPlans(20, QStringLiteral("7")).front()),
                HasSubstr("Up to 7 nodes are out at once, in 3 batches"));
}

TEST_F(BatchPlanning, ABadSizeIsRefusedWithTheOtherParameters)
{
    const auto isValid = [this](const char* size) {
        return procedure::parameterValues(m_procedure,
                                          {{QStringLiteral("batch"), QString::fromLatin1(size)}})
            .has_value();
    };
    for (const char* right : {"1", "5", "10%", "100 %"}) {
        EXPECT_TRUE(isValid(right)) << right;
    }
    for (const char* wrong : {"", "0", "0%", "101%", "2.5", "five"}) {
        EXPECT_FALSE(isValid(wrong)) << wrong;
    }
}

TEST_F(BatchPlanning, ABatchStaysInOneZone)
{
    spreadOverTwoZones();
    EXPECT_THAT(sizes("4"), ElementsAre(4, 4, 2));
    for (const BatchSpan& batch : procedure::batchesOf(planned("4").value())) {
        std::set<QString> zones;
        for (const NodeId& node : batch.nodes) {
            zones.insert(report(node).facts.at(QStringLiteral("zone")));
        }
        EXPECT_EQ(zones.size(), 1U);
    }
}

TEST_F(BatchPlanning, HostsOfOneOtherClusterAreInDifferentBatches)
{
    for (const std::size_t at : {1U, 2U, 3U}) {
        m_options.hosts[m_workers[at]].sharedWith = QStringList{QStringLiteral("etcd")};
    }
    const std::vector<BatchSpan> batches = procedure::batchesOf(planned("4").value());
    ASSERT_EQ(batches.size(), 3U);
    for (std::size_t at = 0; at < batches.size(); ++at) {
        EXPECT_EQ(batches[at].nodes.front(), m_workers[at + 1]);
    }
}

TEST_F(BatchPlanning, ASavedPlanKeepsItsBatchesAndAnEditedOneIsNotTakenOver)
{
    spreadOverTwoZones();
    Plan saved = procedure::planFromYaml(procedure::toYaml(planned("4").value()), {}).value();
    EXPECT_EQ(procedure::batchesOf(saved).size(), 3U);
    EXPECT_TRUE(procedure::judgePlan(saved, &m_procedure, m_snapshot, std::nullopt, m_options));
    report(m_workers[2]).facts.clear(); // as while it reboots
    EXPECT_TRUE(
        procedure::differencesOf(saved, &m_procedure, m_snapshot, m_options).value().empty());
    for (procedure::PlanStep& step : saved.steps) {
        step.batch = step.group;
    }
    EXPECT_FALSE(procedure::differencesOf(saved, &m_procedure, m_snapshot, m_options));
}

TEST_F(BatchPlanning, ARuleIsJudgedWithTheWholeBatchOut)
{
    AvailabilityRule rule{.kind = AvailabilityRule::Kind::AtLeast, .count = 9};
    rule.kinds.append(QStringLiteral("worker"));
    m_snapshot.identity.rules.push_back(rule);
    EXPECT_FALSE(simulateForAdmission(planned("3").value(), {}).cannotSucceed);
    const Outcome outcome = expectSafeBatch(forModel(planned("4").value()), {});
    EXPECT_EQ(outcome.attention, u"gate-refused");
    EXPECT_THAT(outcome.stop.english().toStdString(), HasSubstr("8 would remain, 9 needed"));
}

TEST(Batches, DoTheSameWorkInLessTime)
{
    const std::vector<Plan> alone = test::batchPlans(4, QStringLiteral("1"));
    ASSERT_EQ(plansWithBatch().size(), 2U);
    for (std::size_t at = 0; at < alone.size(); ++at) {
        const Outcome outcome = expectSafeBatch(plansWithBatch()[at], {});
        EXPECT_EQ(outcome.phase, run::RunPhase::Succeeded);
        EXPECT_LT(outcome.duration + 2 * alone[at].stabilisation,
                  expectSafeBatch(alone[at], {}).duration);
    }
}

TEST(Batches, OneFailureLetsTheOthersFinishAndStartsNothingFurther)
{
    for (const Plan& plan : test::batchPlans(6, QStringLiteral("3"))) {
        const std::vector<BatchSpan> batches = procedure::batchesOf(plan);
        const int failing = stepOfBatch(plan, 1, plan.installs() ? u"install" : u"reboot");
        const NodeId victim = batches.at(0).nodes.at(1);
        const Outcome outcome =
            expectSafeBatch(plan, {.faults = {{FaultKind::NeverReturns, failing, victim}}});
        EXPECT_EQ(outcome.phase, run::RunPhase::Paused);
        EXPECT_EQ(run::stepAt(plan, outcome.step).node, victim);
        for (int index = batches.at(0).first; index < std::ssize(plan.steps); ++index) {
            const run::StepProgress& progress = outcome.steps.at(std::size_t(index));
            if (index > batches.at(0).last) {
                EXPECT_EQ(progress.state, run::StepState::Planned);
            } else if (run::stepAt(plan, index).node != victim) {
                EXPECT_TRUE(progress.endedAt && progress.state != run::StepState::Failed) << index;
            }
        }
    }
}

TEST(Batches, NoNodeIsTouchedIfOneCannotComeBack)
{
    const Plan& plan = plansWithBatch().front();
    const BatchSpan batch = procedure::batchesOf(plan).at(0);
    const Scenario scenario{.faults = {{FaultKind::CannotStart, batch.first, batch.nodes.back()}}};
    EXPECT_EQ(expectSafeBatch(plan, scenario).attention, u"preflight-failed");
    const run::detail::Guards apart{.together = false};
    EXPECT_THAT(Driver(plan, apart, scenario).run().violations,
                testing::Contains(u"cannot-return"));
}

TEST(Batches, AllAreCordonedBeforeAnyGoesOn)
{
    Plan slow = plansWithBatch().front();
    slow.steps.at(std::size_t(stepOfBatch(slow, 2, u"cordon-batch"))).expected = Seconds(100);
    EXPECT_EQ(expectSafeBatch(slow, {}).phase, run::RunPhase::Succeeded);
    const run::detail::Guards apart{.together = false};
    EXPECT_THAT(Driver(slow, apart, {}).run().violations, testing::Contains(u"batch-apart"));
}

TEST(Batches, APauseLeavesNoNodeHalfDone)
{
    const Plan& plan = plansWithBatch().front();
    const BatchSpan batch = procedure::batchesOf(plan).at(0);
    const int cordon = stepOfBatch(plan, 0, u"cordon-batch");
    for (const int at : {batch.first, cordon + 1}) {
        Scenario scenario{.cancelAt = at, .pausesInstead = true, .onlyContinues = true};
        const Outcome paused = expectSafeBatch(plan, scenario);
        EXPECT_EQ(paused.attention, u"paused");
        EXPECT_EQ(paused.steps.at(std::size_t(cordon)).attempts, at > cordon ? 1 : 0);
        EXPECT_EQ(paused.steps.at(std::size_t(batch.last)).attempts, at > cordon ? 1 : 0);
        scenario.commandsMax = 1;
        EXPECT_EQ(expectSafeBatch(plan, scenario).phase, run::RunPhase::Succeeded);
    }
}

/// What the operator sees after each record of the run's journal.
std::vector<run::RunView> viewsOf(const Plan& plan, Scenario scenario)
{
    scenario.throughJson = true;
    Driver driver(plan, test::kAll, scenario);
    EXPECT_THAT(driver.run().violations, ElementsAre());
    std::vector<run::RunView> views;
    run::RunState state = run::initialState(plan, RunId{});
    for (const run::JournalRecord& record : driver.records()) {
        if (record.kind == u"event") {
            state =
                run::step(plan, std::move(state), run::eventFromJson(record.payload).value()).state;
            views.push_back(run::viewOf(plan, state, record.at));
        }
    }
    return views;
}

TEST(Batches, TwoFailuresAreBothNamedAndRetriedTogether)
{
    Plan plan = plansWithBatch().back();
    const std::vector<NodeId> nodes = procedure::batchesOf(plan).at(0).nodes;
    Scenario scenario{.commandsMax = 1, .onlyContinues = true};
    for (const std::size_t turn : {0U, 2U}) {
        const int step = stepOfBatch(plan, turn, plan.installs() ? u"install" : u"patch-os");
        plan.steps.at(std::size_t(step)).retry.attemptsMax = 1;
        scenario.faults.push_back({FaultKind::OperationFails, step, nodes.at(turn)});
    }
    const std::vector<run::RunView> views = viewsOf(plan, scenario);
    const auto stop = std::ranges::find(views, run::RunPhase::Paused, &run::RunView::phase);
    ASSERT_NE(stop, views.end());
    EXPECT_THAT(std::prev(stop)->sentence.english().toStdString(),
                HasSubstr("The run stops when the rest of the batch has finished"));
    EXPECT_EQ(run::nodesOutOf(*std::prev(stop)).size(), 2U);
    EXPECT_TRUE(stop->attention.value().title.english().contains(nodes.front().value));
    EXPECT_TRUE(stop->attention.value().unharmed.english().contains(
        QLatin1String("also stopped on ") + nodes.back().value));
    EXPECT_EQ(stop->offers.front().title.english(), u"Retry on 2 nodes");
    EXPECT_EQ(views.back().phase, run::RunPhase::Succeeded);
    EXPECT_TRUE(std::ranges::any_of(views, [&nodes](const run::RunView& view) {
        return std::ranges::is_permutation(run::nodesOutOf(view), nodes);
    }));
}

/// Single faults and cancels at the steps of the batch, then several faults with a person's
/// commands and a kill. `share` is how many of them are left out for each one that is tried.
void expectSafeUnderFaults(const Plan& plan, int share)
{
    constexpr int kMixedRuns = 3000;
    constexpr int kCommandsMax = 6;
    const BatchSpan batch = procedure::batchesOf(plan).at(0);
    const Outcome plain = Driver(plan, test::kAll, {}).run();
    std::vector<Scenario> scenarios = singleFaults(plan, 1, 0);
    std::ranges::copy(cancels(plan, 1), std::back_inserter(scenarios));
    std::erase_if(scenarios, [&batch](const Scenario& each) {
        const int step = each.faults.empty() ? each.cancelAt : each.faults.front().step;
        return step < batch.first || step > batch.last;
    });
    for (quint64 seed = 1; seed <= kMixedRuns; ++seed) {
        Scenario& mixed = scenarios.emplace_back(sampled(plan, seed, 4, plain.records));
        mixed.commandsMax = seed % 4 == 0 ? 0 : kCommandsMax;
        mixed.onlyContinues = seed % 4 == 1;
        for (Fault& fault : mixed.faults) {
            fault.step = batch.first + fault.step % (batch.last - batch.first + 1);
            fault.node = seed % 3 == 0 ? fault.node : run::stepAt(plan, fault.step).node.value();
        }
    }
    thinOut(scenarios, int(scenarios.size()) / share);
    for (const Scenario& scenario : scenarios) {
        if (!expectSafeBatch(plan, scenario).violations.empty()) {
            return;
        }
    }
}

void expectSameAfterKills(const Plan& plan, int share)
{
    const Outcome plain = Driver(plan, test::kAll, {}).run();
    std::vector<Scenario> kills;
    addKills(kills, 1, plain.records);
    thinOut(kills, int(kills.size()) / share);
    for (std::size_t at = 0; at < kills.size(); ++at) {
        kills[at].throughJson = at % 4 == 0;
        const Outcome outcome = expectSafeBatch(plan, kills[at]);
        ASSERT_EQ(outcome.phase, run::RunPhase::Succeeded) << kills[at].faults.front().record;
        ASSERT_EQ(outcome.essence, plain.essence);
    }
}

TEST(Batches, BreakNoInvariantAndSurviveKills)
{
    constexpr int kShare = 41;
    for (const Plan& plan : plansWithBatch()) {
        expectSafeUnderFaults(plan, kShare);
        expectSameAfterKills(plan, kShare);
    }
}

TEST(Batches, TheSameAtLength)
{
    for (const Plan& plan : plansWithBatch()) {
        expectSafeUnderFaults(plan, 1);
        expectSameAfterKills(plan, 1);
    }
}

} // namespace
} // namespace quorate::simulate
