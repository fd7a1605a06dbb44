// SPDX-License-Identifier: GPL-3.0-or-later
// Changes of several steps: each behind its gate, the first failure ends it, and what was done is
// told.
#include "tests/unit/runner/NodeActFixture.h"

namespace quorate::service {
namespace {

class ChangeRunTest : public NodeActTest {
protected:
    void addStep(const char* title, std::deque<Result<OperationStatus>> answers,
                 bool leaves = false)
    {
        ChangeStep step;
        step.title = text(title);
        if (leaves) {
            step.leaving = quorum::GateRequest{.leaving = NodeId{text("node-1")}};
        }
        auto left = std::make_shared<std::deque<Result<OperationStatus>>>(std::move(answers));
        step.send = [this, left](platform::Platform&, const platform::IdempotencyKey& key,
                                 const std::stop_token&) {
            keys.append(key.value);
            auto next = left->front();
            left->pop_front();
            return ready<OperationStatus>(std::move(next));
        };
        change.steps.push_back(std::move(step));
    }
    Result<int> carryOut()
    {
        run = std::make_unique<ChangeRun>(environment(), change, nullptr);
        QObject::connect(run.get(), &ChangeRun::changed, run.get(), [this] {
            if (!stopAt.isEmpty() && run->progress().message == stopAt) {
                run->stop();
            }
        });
        return test::waitFor(run->start()).map([this](const OperationStatus&) {
            return run->progress().done;
        });
    }
    static OperationStatus done() { return {.state = State::Succeeded, .progress = 1}; }

    Change change{.title = text("Change it")};
    QString stopAt; ///< as soon as it says this
    QStringList keys;
    std::unique_ptr<ChangeRun> run;
};

TEST_F(ChangeRunTest, ATimeoutNamesTheNodeThatStoppedResponding)
{
    addStep("one", {OperationStatus{.id = OperationId{text("op")}}});
    change.steps[0].whom = text("node-2");
    change.steps[0].limit = Millis(300);
    platform.followErrors.assign(100, kSilent);
    const auto outcome = carryOut();
    ASSERT_FALSE(outcome);
    EXPECT_EQ(outcome.error().code, text("limit-passed"));
    EXPECT_TRUE(outcome.error().message.english().startsWith(text("node-2 stopped responding")));
}

TEST_F(ChangeRunTest, StepsGoInOrderEachInTheActivityAndTheLeaseIsGivenBack)
{
    addStep("one", {done()});
    addStep("two", {OperationStatus{.id = OperationId{text("op")}, .message = text("at work")}},
            true);
    platform.step = 1;
    EXPECT_EQ(carryOut(), 2);
    EXPECT_EQ(notes, (QStringList{text("one: sent"), text("one: done"), text("two: sent"),
                                  text("two: done")}));
    EXPECT_EQ(gateAsked, 1) << "only for what takes somebody away";
    EXPECT_EQ(platform.released, 1);
    EXPECT_NE(keys[0], keys[1]);
}

TEST_F(ChangeRunTest, AFailureEndsItAndSaysWhatStays)
{
    addStep("one", {done()});
    addStep("two", {fail(ErrorKind::Conflict, text("older"), text("a newer one is there"))});
    addStep("three", {done()});
    const auto ended = carryOut();
    ASSERT_FALSE(ended);
    EXPECT_EQ(ended.error().code, text("older"));
    EXPECT_TRUE(ended.error().cure.english().contains(
        text("stopped at step 2 of 3. Completed steps were not rolled back")));
    EXPECT_EQ(keys.size(), 2);
    EXPECT_EQ(notes.last(), text("two: failed: a newer one is there"));
}

TEST_F(ChangeRunTest, WhatGotNoAnswerIsSentAgainWithTheSameKeyBehindTheGate)
{
    addStep("one", {fail(kSilent), done()}, true);
    EXPECT_EQ(carryOut(), 1);
    ASSERT_EQ(keys.size(), 2);
    EXPECT_EQ(keys[0], keys[1]);
    EXPECT_EQ(gateAsked, 2);
}

TEST_F(ChangeRunTest, ARefusingGateSendsNothing)
{
    addStep("one", {done()}, true);
    refusal = makeError(ErrorKind::Precondition, text("gate-refused"), text("node-3 is out"));
    const auto ended = carryOut();
    ASSERT_FALSE(ended);
    EXPECT_EQ(ended.error().kind, ErrorKind::Precondition);
    EXPECT_TRUE(keys.isEmpty());
    EXPECT_EQ(notes, QStringList(text("one: refused, nothing was sent: node-3 is out")));
}

TEST_F(ChangeRunTest, StoppedItEndsAfterTheStepThatIsUnderWay)
{
    addStep("one", {OperationStatus{.id = OperationId{text("op")}, .message = text("at work")}});
    addStep("two", {done()});
    platform.step = 0.5;
    stopAt = platform.status.message.english();
    const auto ended = carryOut();
    ASSERT_FALSE(ended);
    EXPECT_EQ(ended.error().code, text("change-stopped"));
    EXPECT_TRUE(ended.error().cure.english().contains(text("stopped after step 1 of 2")));
    EXPECT_EQ(keys.size(), 1);
}

TEST_F(ChangeRunTest, StoppedBeforeAStepIsSentItEndsAtOnceAndSendsNothing)
{
    addStep("one", {done()});
    stopAt = text("Acquiring the maintenance lease");
    const auto ended = carryOut();
    ASSERT_FALSE(ended);
    EXPECT_EQ(ended.error().code, text("change-stopped"));
    EXPECT_TRUE(keys.isEmpty());
    EXPECT_EQ(platform.released, 0) << "it was not even taken";
}

TEST_F(ChangeRunTest, ATimeoutNamesItsStepOnceAndEndsWithTheRemedy)
{
    addStep("Restart", {OperationStatus{.id = OperationId{text("op")}}});
    change.steps[0].limit = Millis(1);
    change.steps[0].remedy = text("Start again");
    platform.step = 0;
    const auto ended = carryOut();
    ASSERT_FALSE(ended);
    EXPECT_EQ(describe(ended.error()).english().count(text("Restart")), 1);
    EXPECT_EQ(ended.error().cure, text("Start again"));
}

} // namespace
} // namespace quorate::service
