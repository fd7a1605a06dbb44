// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/KeptNode.h"
#include "tests/support/Test.h"
#include "tests/unit/procedure/OutageSamples.h"

namespace quorate::procedure {
namespace {

ClusterSnapshot rehearsedFor(const QString& version, int nodes = 3)
{
    ClusterSnapshot snapshot = test::appSnapshot(nodes);
    auto& facts = snapshot.nodes.front().last->self.facts;
    facts[kRehearsalPrefix + u"version"_s] = version;
    facts[kRehearsalPrefix + u"result"_s] = u"about 9 s"_s;
    return snapshot;
}

ClusterSnapshot withKeptNode()
{
    ClusterSnapshot snapshot = rehearsedFor(u"15"_s);
    snapshot.nodes.back().last->self.facts[kKeptPrefix + u"version"_s] = u"App 14"_s;
    return snapshot;
}

/// The node that the plan keeps, or the code of the refusal.
QString keptBy(const ClusterSnapshot& snapshot, const QString& chosen = {})
{
    const auto plan = makePlan(test::undoableProcedure().value(), snapshot, {},
                               {.parameters = {{u"keep"_s, chosen}, {u"version"_s, u"15"_s}}});
    return plan ? plan->parameters.at(u"keep"_s) : plan.error().code;
}

TEST(Rehearsal, ItsResultGoesIntoThePlanOfThatVersionOnly)
{
    const Procedure upgrade =
        test::undoableProcedure({{"Nobody can work.", "\"Out for {forecast}.\""}}).value();
    EXPECT_EQ(
        makePlan(upgrade, rehearsedFor(u"15"_s), {}, {.parameters = {{u"version"_s, u"15"_s}}})
            .value()
            .userImpact.english(),
        u"Out for about 9 s."_s);
    EXPECT_EQ(keptBy(test::appSnapshot()), u"not-rehearsed"_s);
    EXPECT_EQ(keptBy(rehearsedFor(u"16"_s)), u"not-rehearsed"_s);
}

TEST(Keeping, ChoosesAReplicaThatCanTakeOver)
{
    ClusterSnapshot snapshot = rehearsedFor(u"15"_s);
    EXPECT_EQ(keptBy(snapshot), u"node-3"_s);
    snapshot.nodes.back().last->self.service.canTakeOver = false;
    EXPECT_EQ(keptBy(snapshot), u"node-2"_s);
}

TEST(Keeping, TheOperatorDecidesAboutTheOnlyReplica)
{
    const ClusterSnapshot pair = rehearsedFor(u"15"_s, 2);
    EXPECT_EQ(keptBy(pair), u"keep-undecided"_s);
    EXPECT_EQ(keptBy(pair, u"node-2"_s), u"node-2"_s);
    EXPECT_EQ(keptBy(pair, u"none"_s), u"none"_s);
}

TEST(Keeping, APlanWithoutAKeptNodeSaysThatItCannotReturn)
{
    const auto undoWith = [](const QString& chosen) {
        return makePlan(test::undoableProcedure().value(), rehearsedFor(u"15"_s), {},
                        {.parameters = {{u"keep"_s, chosen}, {u"version"_s, u"15"_s}}})
            .value()
            .undo.english();
    };
    EXPECT_TRUE(undoWith(u"none"_s).contains(u"cannot return"));
    EXPECT_FALSE(undoWith(u"node-2"_s).contains(u"cannot return"));
}

TEST(Keeping, OnlyAReplicaCanBeKept)
{
    for (const QString& other : {u"node-1"_s, u"node-9"_s}) {
        EXPECT_EQ(keptBy(rehearsedFor(u"15"_s), other), u"keep-undecided"_s);
    }
}

TEST(Keeping, OtherPlansLeaveTheKeptNodeAloneOrAreRefused)
{
    const Plan reading = makePlan(test::readingProcedure().value(), withKeptNode(), {}, {}).value();
    EXPECT_EQ(std::ranges::count(reading.steps, NodeId{u"node-3"_s}, &PlanStep::node), 0);
    EXPECT_GT(std::ranges::count(reading.steps, NodeId{u"node-2"_s}, &PlanStep::node), 0);
    EXPECT_EQ(keptBy(withKeptNode()), u"node-kept"_s);
    EXPECT_EQ(test::appPlan(test::outageProcedure(), {}, withKeptNode()).error().code,
              u"node-kept"_s);
}

TEST(Keeping, AnEndingGetsTheKeptNodeFromTheHosts)
{
    const Procedure ending =
        test::undoableProcedure({{"keeps: {node: $keep, finish: app-finish}", "releases: $keep"}})
            .value();
    EXPECT_EQ(makePlan(ending, withKeptNode(), {}, {}).value().parameters.at(u"keep"_s),
              u"node-3"_s);
    EXPECT_EQ(makePlan(ending, test::appSnapshot(), {}, {}).error().code, u"nothing-kept"_s);
}

TEST(Undoing, NeedsAPointOfNoReturnAndMustCloseWhatWasOpened)
{
    EXPECT_FALSE(test::undoableProcedure({{"point-of-no-return: true, ", ""}}));
    const auto leavesFollowers =
        test::undoableProcedure({{"steps:\n              - {do: run, action: start, title: Undo",
                                  "nodes: leader\n            steps:\n              - {do: run, "
                                  "action: start, title: Undo"}});
    EXPECT_FALSE(makePlan(leavesFollowers.value(), test::appSnapshot(), {},
                          {.parameters = {{u"forecast"_s, u"1 s"_s}}}));
}

} // namespace
} // namespace quorate::procedure
