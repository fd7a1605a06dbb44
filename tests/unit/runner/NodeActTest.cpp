// SPDX-License-Identifier: GPL-3.0-or-later
// A single act under the lease: what a person does is watched, what is sent is sent again only
// when the node has not got it and the gate says yes once more, and what may be stopped is stopped.
#include "tests/unit/runner/NodeActFixture.h"

namespace quorate::service {
namespace {

TEST_F(NodeActTest, WhatIsDoneByHandIsWatchedAndSaysWhatToDo)
{
    ChangeRun& watched = begin();
    EXPECT_TRUE(watched.step().byHand);
    EXPECT_TRUE(test::waitUntil([this] { return said.contains(text("Reboot node-2 now")); }));
    EXPECT_FALSE(said.contains(text("Sending to node-2"))) << "nothing is sent";
    platform.status.state = State::Succeeded;
    EXPECT_TRUE(end());
    EXPECT_EQ(platform.released, 1);
    EXPECT_EQ(notes, (QStringList{text("Reboot node-2: waiting for the operator to do it manually"),
                                  text("Reboot node-2: done")}));
}

TEST_F(NodeActTest, WaitingCanBeStoppedAndGivesTheLeaseBack)
{
    ChangeRun& watched = begin();
    EXPECT_TRUE(test::waitUntil([this] { return said.contains(text("Reboot node-2 now")); }));
    watched.stop();
    const auto ended = end();
    ASSERT_FALSE(ended);
    EXPECT_EQ(ended.error().kind, ErrorKind::Cancelled);
    EXPECT_TRUE(ended.error().cure.english().contains(text("nothing to undo")));
    EXPECT_TRUE(platform.stopped.stop_requested()) << "the platform watches no longer";
    EXPECT_EQ(platform.released, 1);
    EXPECT_TRUE(notes.last().contains(text("nothing was sent"))) << notes.last().toStdString();
}

TEST_F(NodeActTest, StoppedBeforeTheLeaseItGivesItBackAndThenEnds)
{
    platform.holdLease = true;
    begin().stop();
    EXPECT_FALSE(platform.leaseStop.stop_requested()) << "it may have been granted already";
    EXPECT_FALSE(outcome.isFinished()) << "whoever waits may leave the program then";
    platform.answerLease();
    EXPECT_FALSE(end());
    EXPECT_EQ(platform.released, 1);
    EXPECT_EQ(platform.performed, 0);
    EXPECT_TRUE(notes.last().contains(text("refused, nothing was sent")))
        << notes.last().toStdString();
}

TEST_F(NodeActTest, StoppedBeforeALeaseThatTakesLongItEndsAndStillGivesItBack)
{
    platform.holdLease = true;
    begin().stop();
    EXPECT_FALSE(test::waitFor(outcome, 3 * test::waitLimit())) << "after a release's limit";
    EXPECT_EQ(platform.released, 0);
    platform.answerLease();
    EXPECT_TRUE(test::waitUntil([this] { return platform.released == 1; }));
}

TEST_F(NodeActTest, StoppedAsItBeginsItAsksForNoLease)
{
    stopAtOnce = true;
    begin();
    EXPECT_FALSE(end());
    EXPECT_TRUE(platform.leaseOwners.isEmpty());
}

TEST_F(NodeActTest, WhatWasSentCannotBeStopped)
{
    ChangeRun& sent = begin(false);
    EXPECT_TRUE(test::waitUntil([this] { return said.contains(text("Reboot node-2 now")); }));
    sent.stop();
    EXPECT_FALSE(outcome.isFinished());
    EXPECT_FALSE(platform.stopped.stop_requested());
    platform.status.state = State::Succeeded;
    EXPECT_TRUE(end());
}

TEST_F(NodeActTest, ARefusingGateLetsNobodyBegin)
{
    refusal = makeError(ErrorKind::Precondition, text("gate-refused"),
                        text("one more would stop the cluster"));
    begin();
    const auto ended = end();
    ASSERT_FALSE(ended);
    EXPECT_EQ(ended.error().code, text("gate-refused"));
    EXPECT_EQ(platform.performed, 0);
    EXPECT_EQ(platform.released, 1);
}

TEST_F(NodeActTest, WhereNobodyAnswersTheWatchDoesNotBegin)
{
    platform.performError = makeError(ErrorKind::Transport, text("refused"), text("nobody there"));
    begin();
    const auto ended = end();
    ASSERT_FALSE(ended);
    EXPECT_EQ(ended.error().code, text("refused"));
    EXPECT_EQ(platform.performed, 1);
}

TEST_F(NodeActTest, ThePlatformsOwnLimitSpeaks)
{
    platform.status.state = State::Failed;
    platform.status.error =
        makeError(ErrorKind::Timeout, text("not-back"), text("node-2 is not back"));
    begin();
    const auto ended = end();
    ASSERT_FALSE(ended);
    EXPECT_EQ(ended.error().code, text("not-back"));
}

TEST_F(NodeActTest, WithoutAnAnswerTheGateIsAskedAgainBeforeItIsSentAgain)
{
    platform.sendErrors = {kSilent};
    platform.status.state = State::Succeeded;
    begin(false);
    EXPECT_TRUE(end());
    EXPECT_EQ(platform.probed, 1) << "the node is asked first whether it has got it";
    EXPECT_EQ(platform.leaseOwners, (QStringList{text("ops"), text("ops")}));
    EXPECT_EQ(gateAsked, 2);
    ASSERT_EQ(platform.performed, 2);
    EXPECT_EQ(platform.keys[0], platform.keys[1]);
    EXPECT_EQ(notes, (QStringList{text("Reboot node-2: sent"), text("Reboot node-2: sent again"),
                                  text("Reboot node-2: done")}));
}

TEST_F(NodeActTest, ALaterRefusalEndsItAndSaysThatSomethingWasSent)
{
    platform.sendErrors = {kSilent, kSilent};
    laterRefusal = makeError(ErrorKind::Precondition, text("gate-refused"),
                             text("node-3 has stopped meanwhile"));
    begin(false);
    const auto ended = end();
    ASSERT_FALSE(ended);
    EXPECT_EQ(platform.performed, 1);
    EXPECT_EQ(ended.error().code, text("gate-refused"));
    EXPECT_EQ(ended.error().message, text("node-3 has stopped meanwhile"));
    EXPECT_NE(ended.error().kind, ErrorKind::Precondition) << "that means that nothing was sent";
    EXPECT_TRUE(
        ended.error().cure.english().contains(text("An earlier request got no clear response")))
        << ended.error().cure.english().toStdString();
    EXPECT_FALSE(notes.last().contains(text("nothing was sent"))) << notes.last().toStdString();
    EXPECT_EQ(platform.released, 1);
}

TEST_F(NodeActTest, WhileAnotherHoldsTheLeaseItIsNotSentAgain)
{
    platform.sendErrors = {kSilent};
    platform.leases = {true, fail(kHeld)};
    begin(false);
    const auto ended = end();
    ASSERT_FALSE(ended);
    EXPECT_EQ(platform.performed, 1);
    EXPECT_EQ(ended.error().code, text("lease-held"));
    EXPECT_EQ(ended.error().message, kHeld.message);
    EXPECT_EQ(ended.error().kind, ErrorKind::Conflict) << "something was sent";
    EXPECT_EQ(platform.released, 0) << "it is the other's";
}

TEST_F(NodeActTest, UntilTheLeaseIsTakenAgainItIsProbed)
{
    platform.sendErrors = {kSilent};
    platform.leases = {true, fail(kSilent),
                       fail(ErrorKind::Conflict, text("lease-contended"), text("just now"))};
    platform.status.state = State::Succeeded;
    begin(false);
    EXPECT_TRUE(end());
    EXPECT_EQ(platform.probed, 3) << "before each of them";
    EXPECT_EQ(gateAsked, 2);
    EXPECT_EQ(platform.performed, 2);
    EXPECT_EQ(platform.released, 1);
}

TEST_F(NodeActTest, AClusterThatElectsALeaderIsWaitedFor)
{
    platform.leases = {fail(kBroken), fail(kSilent)};
    platform.status.state = State::Succeeded;
    begin(false);
    EXPECT_TRUE(end());
    EXPECT_EQ(platform.leaseOwners.size(), 3);
    EXPECT_EQ(platform.probed, 0) << "nothing was sent that could be done";
    EXPECT_EQ(platform.performed, 1);
}

TEST_F(NodeActTest, WithoutALeaseNothingIsSent)
{
    platform.leases.assign(20, fail(kSilent));
    begin(false);
    const auto ended = end();
    ASSERT_FALSE(ended);
    EXPECT_EQ(ended.error().code, kSilent.code);
    EXPECT_LT(platform.leaseOwners.size(), 10) << "a person does not wait for long";
    EXPECT_EQ(platform.performed, 0);
}

TEST_F(NodeActTest, WhatTheNodeHasGotIsNotSentAgain)
{
    platform.sendErrors = {kSilent};
    platform.probes = {ProbeOutcome::Unknown, ProbeOutcome::Running, ProbeOutcome::Done};
    begin(false);
    EXPECT_TRUE(end());
    EXPECT_EQ(platform.performed, 1);
    EXPECT_EQ(platform.probed, 3);
    EXPECT_EQ(gateAsked, 1);
}

TEST_F(NodeActTest, ForWhatTakesNobodyAwayTheRuleIsTheSame)
{
    what = act::Resume{};
    platform.sendErrors = {kSilent, kSilent};
    platform.status.state = State::Succeeded;
    begin(false);
    EXPECT_TRUE(end());
    EXPECT_EQ(platform.performed, 3);
    EXPECT_EQ(platform.probed, 2);
    EXPECT_EQ(gateAsked, 3);
}

TEST_F(NodeActTest, WhatACrashCutShortIsAskedAboutFirst)
{
    begin(false);
    EXPECT_TRUE(test::waitUntil([this] { return platform.followed > 0; }));
    act.reset(); // as when the program ends
    ASSERT_TRUE(open) << "it is found again";
    EXPECT_EQ(open->key, platform.keys.front());
    platform.probes = {ProbeOutcome::Running, ProbeOutcome::Done};
    begin(false);
    EXPECT_TRUE(end());
    EXPECT_EQ(platform.performed, 1) << "it is not done twice";
    EXPECT_EQ(platform.probed, 2);
    EXPECT_EQ(platform.leaseOwners.size(), 2);
    EXPECT_FALSE(open) << "it has ended";
}

TEST_F(NodeActTest, WhatACrashCutShortAndTheNodeNeverGotIsSentBehindTheGateWithTheSameKey)
{
    platform.status.state = State::Succeeded;
    open = store::OpenAct{.node = NodeId{text("node-2")}, .act = what, .key = text("of-before")};
    begin(false);
    EXPECT_TRUE(end());
    EXPECT_EQ(platform.probed, 1);
    EXPECT_EQ(gateAsked, 1);
    EXPECT_EQ(platform.keys, QStringList(text("of-before")));
}

TEST_F(NodeActTest, ADrainThatEndedUnseenIsSentAgainButARebootIsNot)
{
    platform.status.state = State::Succeeded;
    for (const auto& [each, sends] : {std::pair<Act, int>(act::Reboot{}, 0), {act::Drain{}, 1}}) {
        what = each;
        open = store::OpenAct{.node = NodeId{text("node-2")}, .act = what, .key = text("old")};
        platform.probes = {ProbeOutcome::Done};
        begin(false);
        EXPECT_TRUE(end());
        EXPECT_EQ(platform.performed, sends);
        EXPECT_EQ(gateAsked, sends);
        EXPECT_FALSE(platform.keys.contains(text("old")));
    }
}

TEST_F(NodeActTest, AShutdownThatWasUndoneIsRepeatedOnlyIfItIsChosenAgain)
{
    what = act::Shutdown{};
    platform.status.state = State::Succeeded;
    platform.sendErrors = {kSilent};
    platform.probes = {ProbeOutcome::Undone};
    begin(false);
    const auto first = end();
    ASSERT_FALSE(first);
    EXPECT_EQ(first.error().code, text("undone"));
    EXPECT_EQ(platform.performed, 1);

    open = store::OpenAct{.node = NodeId{text("node-2")}, .act = what, .key = text("old")};
    platform.probes = {ProbeOutcome::Undone};
    begin(false);
    EXPECT_TRUE(end());
    EXPECT_EQ(platform.performed, 2);
    EXPECT_EQ(gateAsked, 2);
    EXPECT_FALSE(platform.keys.contains(text("old")));
}

TEST_F(NodeActTest, OfWhatIsDoneByHandNothingIsKept)
{
    ChangeRun& watched = begin();
    EXPECT_TRUE(test::waitUntil([this] { return platform.followed > 0; }));
    EXPECT_FALSE(open);
    watched.stop();
    EXPECT_FALSE(end());
}

TEST_F(NodeActTest, ASendThatMayHaveBeenTakenIsProbed)
{
    for (const ErrorKind kind : {ErrorKind::Server, ErrorKind::Protocol}) {
        platform.performed = 0;
        platform.sendErrors = {makeError(kind, text("unclear"), text("unclear"))};
        platform.probes = {ProbeOutcome::Done};
        begin(false);
        EXPECT_TRUE(end()) << toString(kind).toStdString();
        EXPECT_EQ(platform.performed, 1);
    }
}

TEST_F(NodeActTest, ARefusalByTheNodeEndsItAtOnce)
{
    platform.sendErrors = {makeError(ErrorKind::Conflict, text("busy"), text("node-2 is busy"))};
    begin(false);
    const auto ended = end();
    ASSERT_FALSE(ended);
    EXPECT_EQ(ended.error().code, text("busy"));
    EXPECT_EQ(platform.performed, 1);
    EXPECT_EQ(platform.probed, 0);
}

TEST_F(NodeActTest, WhatIsNeverTakenEndsWithWhatTheNodeSaid)
{
    platform.performError = kBroken;
    begin(false);
    const auto ended = end();
    ASSERT_FALSE(ended);
    EXPECT_EQ(ended.error().code, text("http-503"));
    EXPECT_EQ(platform.performed, 3);
    EXPECT_EQ(gateAsked, 3) << "before each of them";
}

TEST_F(NodeActTest, AFailedLookIsNoFailedAct)
{
    what = act::Redeploy{};
    platform.followErrors = {kBroken,
                             makeError(ErrorKind::Protocol, text("garbled"), text("garbled")),
                             makeError(ErrorKind::Conflict, text("locked"), text("locked"))};
    platform.status.state = State::Succeeded;
    begin(false);
    EXPECT_TRUE(end());
    EXPECT_EQ(platform.followed, 4);
    EXPECT_EQ(platform.performed, 1);
}

TEST_F(NodeActTest, ALookThatIsForbiddenEndsTheAct)
{
    platform.followErrors = {makeError(ErrorKind::Forbidden, text("forbidden"), text("no right"))};
    begin(false);
    const auto ended = end();
    ASSERT_FALSE(ended);
    EXPECT_EQ(ended.error().code, text("forbidden"));
}

TEST_F(NodeActTest, AProbeThatCannotTellIsAskedAgainUntilTheLimit)
{
    limit = Millis(1800);
    platform.followErrors.assign(20, makeError(ErrorKind::NotFound, text("unknown"), text("?")));
    platform.probes.assign(20, fail(kBroken));
    begin(false);
    const auto ended = end();
    ASSERT_FALSE(ended);
    EXPECT_EQ(ended.error().code, text("limit-passed"));
    EXPECT_GT(platform.probed, 1);
}

TEST_F(NodeActTest, ARolloutThatGetsOnIsNotCutByItsLimit)
{
    what = act::Redeploy{};
    limit = Millis(1200);
    platform.step = 0.2; // done after five looks, which take two seconds
    begin(false);
    EXPECT_TRUE(end());
}

TEST_F(NodeActTest, ARolloutThatStandsStillEndsWithItsLimit)
{
    what = act::Redeploy{};
    limit = Millis(1200);
    begin(false);
    const auto ended = end();
    ASSERT_FALSE(ended);
    EXPECT_EQ(ended.error().code, text("limit-passed"));
    EXPECT_TRUE(ended.error().message.english().contains(text("no progress")))
        << ended.error().message.english().toStdString();
}

TEST_F(NodeActTest, ADrainThatThePlatformStopsCanBeStopped)
{
    what = act::Drain{};
    canStop = true;
    ChangeRun& drain = begin(false);
    EXPECT_TRUE(drain.step().canStop);
    EXPECT_FALSE(drain.step().byHand);
    EXPECT_TRUE(test::waitUntil([this] { return platform.followed > 0; }));
    drain.stop();
    const auto ended = end();
    ASSERT_FALSE(ended);
    EXPECT_EQ(ended.error().kind, ErrorKind::Cancelled);
    EXPECT_EQ(ended.error().code, text("drain-stopped"));
    EXPECT_EQ(ended.error().message, text("You stopped draining node-2"));
    EXPECT_EQ(ended.error().cure,
              text("Pods that have already moved stay where they are. node-2 accepts "
                   "no new work until you return it to service"));
    EXPECT_TRUE(platform.stopped.stop_requested());
    EXPECT_EQ(platform.released, 1);
    EXPECT_EQ(notes.last(), text("Drain node-2: stopped: You stopped draining node-2"));
}

TEST_F(NodeActTest, ADrainThatIsStoppedBeforeItIsSentSaysSo)
{
    what = act::Drain{};
    canStop = true;
    platform.holdLease = true;
    begin(false).stop();
    platform.answerLease();
    const auto ended = end();
    ASSERT_FALSE(ended);
    EXPECT_EQ(ended.error().code, text("drain-stopped"));
    EXPECT_EQ(platform.released, 1);
    EXPECT_TRUE(ended.error().cure.english().startsWith(text("Nothing was sent")));
    EXPECT_EQ(platform.performed, 0);
}

TEST(ActTimesTest, TheOperatorsOwnLimitOfADrainComesFirst)
{
    const Millis usual = timesOf(act::Drain{}).limit;
    EXPECT_GT(usual, Millis(0));
    act::Drain drain;
    drain.limitSeconds = 60;
    EXPECT_EQ(timesOf(drain).limit, usual);
    drain.limitSeconds = 3600;
    EXPECT_GT(timesOf(drain).limit, Seconds(3600));
}

TEST(ByHandWords, TellWhoDoesItAndWhatToDoFirst)
{
    const QString reboot = byHandConsequenceOf(text("node-2"), act::Reboot{}, false).english();
    EXPECT_TRUE(reboot.contains(text("Reboot node-2 manually"))) << reboot.toStdString();
    EXPECT_TRUE(reboot.contains(text("Drain it first")));
    EXPECT_TRUE(reboot.contains(text("nothing to undo")));
    const QString off = byHandConsequenceOf(text("node-2"), act::Shutdown{}, true).english();
    EXPECT_TRUE(off.contains(text("Shut down node-2 manually"))) << off.toStdString();
    EXPECT_TRUE(off.contains(text("If it has not been drained yet")));
    EXPECT_TRUE(off.contains(text("stays offline until you start it")));
}

} // namespace
} // namespace quorate::service
