// SPDX-License-Identifier: GPL-3.0-or-later
// Nodes of one cluster are asked together, also after one of them has answered late.
#include "core/service/connection/NodePolls.h"

#include "tests/fixtures/OfflinePlatform.h"
#include "tests/support/Test.h"
#include "tests/support/Wait.h"

#include <algorithm>
#include <map>

namespace quorate::service {
namespace {

using test::text;

/// Every node answers at once, but for those that are to be silent: these never do.
class AskedPlatform final : public fixtures::OfflinePlatform {
public:
    explicit AskedPlatform(const Clock& clock)
        : m_clock(clock)
    {}

    std::map<QString, int> silences; ///< how many questions more a node does not answer
    std::map<QString, std::vector<TimePoint>> asked;
    bool signingIn = false;
    mutable int timesQueued = 0; ///< how many times more it says that a poll waits for its turn

    bool isSigningIn() const override { return signingIn; }
    bool isQueued(const NodeId&) const override { return timesQueued-- > 0; }
    void answerAll()
    {
        for (const auto& unanswered : std::exchange(m_unanswered, {})) {
            unanswered.resolve(Observation{});
        }
    }

    Async<Observation> observe(NodeId node, std::stop_token) override
    {
        asked[node.value].push_back(m_clock.now());
        if (silences[node.value] > 0) {
            --silences[node.value];
            return m_unanswered.emplace_back().future();
        }
        Observation seen;
        seen.node = node;
        return ready<Observation>(seen);
    }

private:
    const Clock& m_clock;
    std::vector<Resolver<Observation>> m_unanswered;
};

class Polls : public testing::Test {
protected:
    static constexpr Millis kInterval{200};
    static constexpr Millis kAnswer{300}; ///< half an interval out of step

    static std::vector<ClusterFileNode> nodes()
    {
        std::vector<ClusterFileNode> all(2);
        all[0].id = NodeId{text("node-1")};
        all[1].id = NodeId{text("node-2")};
        return all;
    }
    [[nodiscard]] Millis apart() const
    {
        return std::chrono::abs(platform.asked.at(text("node-1")).back()
                                - platform.asked.at(text("node-2")).back());
    }

    SystemClock clock;
    AskedPlatform platform{clock};
    NodePolls polls{platform,
                    clock,
                    nodes(),
                    {.foreground = kInterval, .background = kInterval, .answer = kAnswer}};
};

TEST_F(Polls, ComeTogetherAgainAfterANodeWasLate)
{
    platform.silences[text("node-2")] = 1;
    polls.start();
    ASSERT_TRUE(test::waitUntil([&] { return platform.asked[text("node-2")].size() >= 2; }));
    const auto before = platform.asked[text("node-1")].size();
    EXPECT_TRUE(test::waitUntil([&] {
        return platform.asked[text("node-1")].size() > before && apart() < kInterval / 10;
    }));
}

/// To be asked together is never to be asked later.
TEST_F(Polls, OfANodeThatDoesNotAnswerWaitForNobody)
{
    platform.silences[text("node-2")] = 1000;
    polls.start();
    ASSERT_TRUE(test::waitUntil([&] { return platform.asked[text("node-2")].size() >= 4; }));
    EXPECT_FALSE(polls.records()[1].isReachable());
    EXPECT_TRUE(polls.records()[0].isReachable());
    EXPECT_GE(platform.asked[text("node-1")].size(), 4U);
}

TEST_F(Polls, AdoptOnlyResponsesThatAreNewerThanTheirOwn)
{
    polls.start();
    ASSERT_TRUE(test::waitUntil([&] { return !polls.isAnyUnderWay(); }));
    Observation seen;
    seen.node = NodeId{text("node-2")};
    seen.self.leader = true;
    polls.adopt(seen, clock.now() - std::chrono::hours(1));
    EXPECT_FALSE(polls.records()[1].last->self.leader);
    polls.adopt(seen, clock.now());
    EXPECT_TRUE(polls.records()[1].last->self.leader);
    EXPECT_TRUE(test::waitUntil([&] { return !polls.records()[1].last->self.leader; }))
        << "its own polls go on";
}

TEST_F(Polls, WaitForASlowFirstResultAndSaySo)
{
    NodePolls patient(
        platform, clock,
        {{.id = NodeId{text("node-1")}}, {.id = NodeId{text("node-2")}, .name = text("node-2")}},
        {.foreground = kInterval,
         .answer = kAnswer,
         .first = Seconds(600),
         .namedAfter = kInterval});
    QStringList said;
    QObject::connect(&patient, &NodePolls::waiting,
                     [&](const Text& what) { said.append(what.english()); });
    platform.silences[text("node-2")] = 1000;
    patient.start();
    ASSERT_TRUE(test::waitUntil([&] { return platform.asked[text("node-1")].size() >= 8; }));
    EXPECT_FALSE(patient.records()[1].error) << "four ordinary timeouts have passed";
    EXPECT_EQ(said, QStringList(QStringLiteral("Waiting for the first response from node-2…")));
    platform.answerAll();
    ASSERT_TRUE(test::waitUntil([&] { return patient.records()[1].last.has_value(); }));
    EXPECT_EQ(said.mid(1), QStringList(QString()));
    EXPECT_TRUE(test::waitUntil([&] { return patient.records()[1].error.has_value(); }))
        << "later polls have the ordinary timeout";
}

/// The clock stands still, so a busy machine is not taken for a stall that extends the timeout.
TEST_F(Polls, ReportASilentNodeAfterOneTimeout)
{
    const ManualClock manual;
    NodePolls once(platform, manual, nodes(), {.foreground = Seconds(60), .answer = kAnswer});
    platform.silences[text("node-2")] = 1;
    ASSERT_TRUE(test::waitFor(once.pollAll()));
    EXPECT_EQ(platform.asked[text("node-2")].size(), 1U);
    EXPECT_FALSE(once.records()[1].isReachable());
    EXPECT_EQ(once.records()[1].failingSince, manual.now());
    EXPECT_LE(NodePolls::Limits().answer, Seconds(3));
}

TEST_F(Polls, DoNotCountTheTimeOfWaitingForTheirTurn)
{
    const ManualClock manual;
    NodePolls once(platform, manual, {nodes().front()},
                   {.foreground = Seconds(60), .answer = Millis(5)});
    platform.silences[text("node-1")] = 1;
    platform.timesQueued = 20;
    ASSERT_TRUE(test::waitFor(once.pollAll()));
    EXPECT_EQ(platform.timesQueued, -5) << "the five parts of the timeout follow the wait";
}

TEST_F(Polls, BlameThisComputerForATimeoutOnlyIfItStaysOverloaded)
{
    ManualClock manual;
    NodePolls once(platform, manual, {nodes().front()},
                   {.foreground = Seconds(60), .answer = Millis(5)});
    platform.silences[text("node-1")] = 2;
    const auto afterOneStall = once.pollAll();
    manual.noteOverload();
    ASSERT_TRUE(test::waitFor(afterOneStall));
    EXPECT_EQ(once.records()[0].error.value_or(Error{}).code, text("no-answer"));
    EXPECT_EQ(platform.timesQueued, -10) << "the node has had its timeout again";

    const auto starved = once.pollAll();
    manual.set(manual.now() + Seconds(1));
    manual.noteOverload();
    manual.set(manual.now() - Seconds(1)); // so the overload lies in every period
    ASSERT_TRUE(test::waitFor(starved));
    EXPECT_TRUE(once.records()[0].hasMetOverload());
}

/// Whoever asks how the cluster stands after a sleep hears nothing of before it.
TEST_F(Polls, OfBeforeASleepAreNoAnswer)
{
    ManualClock slept;
    AskedPlatform asked(slept);
    NodePolls waiting(asked, slept, nodes(), {.foreground = Seconds(60), .answer = Seconds(30)});
    asked.silences[text("node-2")] = 1;
    const auto polled = waiting.pollAll();
    ASSERT_TRUE(test::waitUntil([&] { return waiting.records()[0].isReachable(); }));
    slept.sleep(Seconds(8));
    const TimePoint woken = slept.now();
    static_cast<void>(waiting.pollAll()); // anything that is done with it
    EXPECT_TRUE(test::waitFor(polled));
    for (const NodeRecord& record : waiting.records()) {
        EXPECT_EQ(record.attemptedAt, woken) << record.id.value.toStdString();
    }
}

/// A program that signs in may take longer than any node is given.
TEST_F(Polls, DoNotCountTheTimeOfSigningInAsTheNodes)
{
    platform.silences = {{text("node-1"), 1}, {text("node-2"), 1}};
    platform.signingIn = true;
    auto polled = polls.pollAll();
    const TimePoint begun = clock.now();
    ASSERT_TRUE(test::waitUntil([&] { return clock.now() - begun > 2 * kAnswer; }));
    EXPECT_TRUE(polls.isAnyUnderWay());
    platform.signingIn = false;
    platform.answerAll();
    EXPECT_TRUE(test::waitFor(std::move(polled)));
    EXPECT_TRUE(polls.records()[0].isReachable());
    EXPECT_TRUE(polls.records()[1].isReachable());
}

/// While a window is laid out anew nobody reads what the nodes answer.
TEST_F(Polls, DoNotCountTheTimeInWhichTheProgramStoodStill)
{
    platform.silences = {{text("node-1"), 1}, {text("node-2"), 1}};
    auto polled = polls.pollAll();
    for (int times = 0; times < 3; ++times) {
        const TimePoint begun = clock.now();
        while (clock.now() - begun < kAnswer) { // busy with something else
        }
        test::drainEvents();
        EXPECT_TRUE(polls.isAnyUnderWay());
    }
    platform.answerAll();
    EXPECT_TRUE(test::waitFor(std::move(polled)));
    EXPECT_TRUE(polls.records()[0].isReachable());
    EXPECT_TRUE(polls.records()[1].isReachable());
}

/// What is published when they have answered need not be published right before.
TEST_F(Polls, KnowWhetherAnAnswerIsNear)
{
    const NodePolls::Limits rare{
        .foreground = Seconds(60), .background = Seconds(60), .answer = Seconds(30)};
    NodePolls answered(platform, clock, nodes(), rare);
    answered.start();
    ASSERT_TRUE(test::waitUntil([&] { return !answered.isAnyUnderWay(); }));
    EXPECT_FALSE(answered.isAnswerNear()) << "the next question is far";

    platform.silences[text("node-2")] = 1;
    ManualClock manual;
    NodePolls waiting(platform, manual, nodes(), rare);
    waiting.start();
    EXPECT_TRUE(waiting.isAnyUnderWay());
    EXPECT_TRUE(waiting.isAnswerNear());
    manual.advance(Millis(500));
    EXPECT_FALSE(waiting.isAnswerNear()) << "a node that hangs answers never";
    EXPECT_TRUE(waiting.isAnyUnderWay());
}

/// Whole seconds are for long intervals only.
TEST_F(Polls, AreAsOftenAsTheyAreToBe)
{
    polls.start();
    ASSERT_TRUE(test::waitUntil([&] { return platform.asked[text("node-1")].size() >= 5; }));
    const auto& times = platform.asked[text("node-1")];
    for (std::size_t at = 1; at < times.size(); ++at) {
        EXPECT_GE(times[at] - times[at - 1], kInterval / 2);
    }
    EXPECT_TRUE(test::waitUntil([&] {
        return times.back() - times[times.size() - 2] <= kInterval * 3 / 2;
    })) << "a busy machine makes some later, not all";
}

/// Two hosts whose polls cost 80 ms. Time passes only when a test says so.
class RestingPolls : public testing::Test,
                     public fixtures::OfflinePlatform,
                     public platform::Pulses {
protected:
    Result<void*> findOffered(std::type_index type) override
    {
        return type == typeid(Pulses) ? Result<void*>(static_cast<Pulses*>(this)) : notOffered();
    }
    Async<Observation> observe(NodeId node, std::stop_token) override
    {
        ++polled;
        return ready<Observation>(Observation{.node = node,
                                              .observedAt = clock.now(),
                                              .self = {.state = state, .leader = node == leader}});
    }
    platform::PollBaseline baseline(const NodeId& node) override
    {
        return {signs[node].value_or(platform::LifeSigns()), coversServices, cost};
    }
    Async<platform::LifeSigns> pulse(const NodeId& node, Millis) override
    {
        ++pulses;
        return ready<platform::LifeSigns>(signs[node]);
    }

    int pollsAfter(Millis time)
    {
        clock.advance(time);
        pulses = 0;
        EXPECT_TRUE(test::waitUntil([&] { return pulses >= 8 && !polls.isAnyUnderWay(); }));
        return std::exchange(polled, 0);
    }
    void begin()
    {
        polls.start();
        EXPECT_EQ(pollsAfter({}), 2);
    }

    const NodeId one{text("one")};
    NodeId leader;
    NodeState state = NodeState::Ready;
    std::map<NodeId, Result<platform::LifeSigns>> signs{{one, platform::LifeSigns{"7"}}};
    bool coversServices = true;
    bool isAtWork = false;
    Millis cost{80};
    int polled = 0;
    int pulses = 0;
    ManualClock clock;
    NodePolls polls{*this,
                    clock,
                    {{.id = one}, {.id = NodeId{text("two")}}},
                    {.foreground = Millis(2), .isAtWork = [this] { return isAtWork; }}};
};

TEST_F(RestingPolls, KeepToTheBudgetWithoutMakingAResponseLookNewer)
{
    begin();
    EXPECT_EQ(pollsAfter(Seconds(19)), 0);
    EXPECT_EQ(polls.records()[0].last->observedAt, clock.now() - Seconds(19));
    EXPECT_EQ(polls.records()[0].heardAt(), clock.now());
    cost = Seconds(5);
    EXPECT_EQ(pollsAfter(Seconds(1)), 2);
    EXPECT_EQ(pollsAfter(Seconds(20)), 2) << "however much they cost";
}

TEST_F(RestingPolls, FollowALostSignOfLifeAndSpreadOnlyARealChange)
{
    begin();
    signs[one] = platform::LifeSigns{"7", "8"};
    EXPECT_EQ(pollsAfter(Seconds(2)), 0);
    signs[one] = platform::LifeSigns{"8"};
    EXPECT_EQ(pollsAfter(Seconds(2)), 1);
    signs[one] = platform::LifeSigns{"9"};
    leader = one;
    pollsAfter(Seconds(2));
    EXPECT_EQ(polls.records()[1].last->observedAt, clock.now());
}

TEST_F(RestingPolls, StayFrequentIfAPulseWouldMissAStopOrTheNodeIsInTrouble)
{
    coversServices = false;
    begin();
    coversServices = true;
    state = NodeState::Unrecognised;
    EXPECT_EQ(pollsAfter(Seconds(6)), 2);
    EXPECT_EQ(pollsAfter(Seconds(60)), 2);
    EXPECT_EQ(pollsAfter(Seconds(6)), 2);
}

TEST_F(RestingPolls, NeverReplaceAPollForAGateDuringAChangeOrAfterSleep)
{
    begin();
    ASSERT_TRUE(test::waitFor(polls.pollAll()));
    EXPECT_EQ(pollsAfter({}), 2);
    clock.sleep(Seconds(1));
    EXPECT_EQ(pollsAfter({}), 2);
    isAtWork = true;
    EXPECT_EQ(pollsAfter(Seconds(1)), 2);
}

TEST_F(RestingPolls, ReportAHostThatMissesAPulse)
{
    begin();
    bool wasUnreachable = false;
    QObject::connect(&polls, &NodePolls::changed,
                     [&] { wasUnreachable |= !polls.records()[0].isReachable(); });
    signs[one] = fail(ErrorKind::Timeout, text("no-answer"), text("Silent"));
    EXPECT_TRUE(test::waitUntil([&] { return wasUnreachable; }));
}

} // namespace
} // namespace quorate::service
