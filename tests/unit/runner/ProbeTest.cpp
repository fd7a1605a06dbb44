// SPDX-License-Identifier: GPL-3.0-or-later
// The client's view of a run, from the platform's attempts to the journal and the sentence.
#include "core/run/Availability.h"
#include "core/run/Unserved.h"
#include "tests/unit/runner/RunnerFixture.h"

namespace quorate::test {
namespace {

class ProbedRun : public RunnerTest, public platform::ClientProbes {
protected:
    using Attempts = std::vector<platform::ClientAttempt>;

    [[nodiscard]] Text title() const override { return u"Reads"_s; }
    Async<Attempts> collect(const NodeId& source, bool isLast) override
    {
        EXPECT_TRUE(isLast || runner->state().nodeOut != source);
        const TimePoint from = std::exchange(askedAt, time.clock.now());
        return isServed
                   ? ready<Attempts>(Attempts{{from, askedAt, *isServed, source,
                                               *isServed ? Text() : reason, *isServed || hasData}})
                   : ready<Attempts>(fail(ErrorKind::Transport, u"lost"_s, u"Lost"_s));
    }
    /// Disturbs the probe once a node is out. Returns the sentence as the journal has it.
    std::string sentenceAfter(std::optional<bool> result, Millis duration, Millis gapBefore = {})
    {
        platform.probes = this;
        runner = make();
        EXPECT_TRUE(runner->start({}, u"op"_s));
        drive(*runner, [this] { return runner->state().nodeOut && askedAt == time.clock.now(); });
        if (gapBefore > Millis(0)) {
            isServed.reset();
            drive(*runner, [this, until = askedAt + gapBefore] { return askedAt >= until; });
        }
        isServed = result;
        drive(*runner, [this, until = askedAt + duration] { return askedAt >= until; });
        isServed = true;
        drive(*runner);
        const auto reader = make();
        EXPECT_TRUE(reader->load());
        return run::availabilityOf(reader->view(), time.clock.now())
            .sentence.english()
            .toStdString();
    }

    std::optional<bool> isServed = true; ///< nullopt: our connection is lost
    Text reason;
    bool hasData = true; ///< of an attempt that is not served
    TimePoint askedAt = plan.plannedAt;
    std::unique_ptr<service::Runner> runner;
};

TEST_F(ProbedRun, ABriefInterruptionIsMeasured)
{
    EXPECT_THAT(sentenceAfter(false, Seconds(1)),
                testing::MatchesRegex("Reads from a test client on node-.* were interrupted; "
                                      "the longest interruption was 1.. s. "
                                      "There is no data for 0.. s of the run."));
}

TEST_F(ProbedRun, AGapDoesNotDenyAnInterruption)
{
    EXPECT_THAT(sentenceAfter(false, Seconds(1), Seconds(10)),
                testing::ContainsRegex(
                    "interrupted; the longest interruption was at least 1.. s. There is no data"));
}

TEST_F(ProbedRun, AFailureHasItsReason)
{
    reason = u"No primary"_s;
    EXPECT_THAT(sentenceAfter(false, Seconds(4)), testing::HasSubstr("Last failure: No primary."));
}

TEST_F(ProbedRun, EvenOneStarvedAttemptIsNeitherServedNorAnInterruption)
{
    reason = u"Too busy"_s;
    hasData = false;
    EXPECT_THAT(
        sentenceAfter(false, Seconds(1)),
        testing::ContainsRegex("whenever they were tested. There is no data for . s .*: Too busy"));
}

TEST_F(ProbedRun, ALostConnectionIsNoInterruption)
{
    plan.interruptionMax = Seconds(5);
    EXPECT_THAT(sentenceAfter({}, Seconds(20)),
                testing::EndsWith(
                    "served whenever they were tested. There is no data for 20 s of the run."));
    EXPECT_EQ(runner->state().phase, run::RunPhase::Succeeded);
}

TEST_F(ProbedRun, AnInterruptionBeyondTheLimitStopsTheRun)
{
    plan.interruptionMax = Seconds(5);
    EXPECT_THAT(sentenceAfter(false, Seconds(8)),
                testing::HasSubstr("were interrupted; the longest interruption was 8."));
    EXPECT_EQ(runner->view().attention.value_or(run::Attention{}).code, u"service-interrupted");
}

class PausedProbedRun : public ProbedRun {
protected:
    void SetUp() override
    {
        platform.probes = this;
        runner = make();
        ASSERT_TRUE(runner->start({}, u"op"_s));
        drive(*runner, [this] { return runner->state().nodeOut.has_value(); });
        ASSERT_TRUE(runner->command(run::RunCommand::Pause, u"op"_s));
        drive(*runner);
        ASSERT_EQ(runner->view().pausedAt, time.clock.now());
    }
    void probe(bool result, Millis duration)
    {
        isServed = result;
        for (const TimePoint until = time.clock.now() + duration;
             time.clock.now() < until && time.next();) {
            drainEvents();
        }
    }
    Millis journalledInterruption()
    {
        const auto reader = make();
        EXPECT_TRUE(reader->load());
        return reader->view().probe.longestInterruption();
    }
};

TEST_F(PausedProbedRun, JournalsAnInterruptionWithinTenSeconds)
{
    probe(false, Seconds(4));
    probe(true, Seconds(10));
    EXPECT_GT(journalledInterruption(), Seconds(3));
}

TEST_F(PausedProbedRun, SaysFirstThatUsersAreNotServedForAsLongAsThatLasts)
{
    const auto said = [this] {
        const run::RunView view = runner->view();
        return outageFirst(view, unharmedText(view.attention.value())).english().toStdString();
    };
    const char* calm = "This run is not keeping any node out of service";
    probe(false, Seconds(1));
    EXPECT_EQ(said(), calm) << "one failure does not outweigh the polls";
    probe(false, Seconds(3));
    EXPECT_EQ(said(), "Users are not served");
    probe(true, Seconds(1));
    EXPECT_EQ(said(), calm);
}

TEST_F(PausedProbedRun, WithoutADriverAnOutageIsToldAsPastUntilTheClusterIsPolled)
{
    probe(false, Seconds(4));
    runner->saveSamples();
    const auto reader = make();
    ASSERT_TRUE(reader->load());
    const auto saidWith = [&](quorum::ServiceLevel level) {
        return unservedText(attentionNow(reader->view(), {.service = {level}}, time.clock.now()))
            .english()
            .toStdString();
    };
    EXPECT_THAT(saidWith(quorum::ServiceLevel::Unknown),
                testing::StartsWith("Users were not served when the run last checked (20"));
    EXPECT_EQ(saidWith(quorum::ServiceLevel::NotServing), "Users are not served");
    EXPECT_EQ(saidWith(quorum::ServiceLevel::Serving), "");
}

TEST(Unserved, WeighsTheProbeAgainstTheVerdict)
{
    const auto at = [](int seconds) { return TimePoint(Seconds(seconds)); };
    const NodeId source{u"a"_s};
    quorum::Assessment verdict{.oldestInput = at(58)};
    const auto isOutage = [&](const std::vector<run::ProbeSpan>& spans) {
        run::RunView view;
        view.phase = run::RunPhase::Paused;
        view.probe.spans = spans;
        return attentionNow(view, verdict, at(60)).unserved.has_value();
    };
    verdict.service.state = quorum::ServiceLevel::NotServing;
    EXPECT_TRUE(isOutage({}));
    EXPECT_TRUE(isOutage({{at(0), at(60)}})) << "reads may work while writes fail";
    EXPECT_FALSE(isOutage({{at(0), at(59), false}, {at(59), at(60)}})) << "back since the poll";
    verdict.service.state = quorum::ServiceLevel::Degraded;
    EXPECT_FALSE(isOutage({{at(0), at(30), false, source}})) << "the failure is old";
    EXPECT_TRUE(isOutage({{at(0), at(60), false, source}}));
    verdict.verdicts = {{.node = source, .state = quorum::VoterState::Down}};
    EXPECT_FALSE(isOutage({{at(0), at(60), false, source}})) << "only the probe's node is down";
}

TEST_F(PausedProbedRun, KeepsJournallingAfterASleep)
{
    time.clock.sleep(Seconds(45));
    probe(true, Seconds(2));
    probe(false, Seconds(4));
    probe(true, Seconds(70));
    EXPECT_GT(journalledInterruption(), Seconds(3));
}

TEST_F(PausedProbedRun, SavesItsResultsBeforeItReleasesTheLease)
{
    probe(false, Seconds(4));
    EXPECT_TRUE(waitFor(runner->giveLeaseBack()));
    EXPECT_GT(journalledInterruption(), Seconds(3));
}

TEST_F(PausedProbedRun, ShowsNoResultsThatTheJournalDidNotTake)
{
    probe(false, Seconds(4));
    ASSERT_GT(runner->view().probe.longestInterruption(), journalledInterruption());
    journal.full = true;
    runner->saveSamples();
    EXPECT_EQ(runner->view().probe.longestInterruption(), journalledInterruption());
}

TEST_F(PausedProbedRun, SavesItsResultsBeforeAHandOver)
{
    probe(false, Seconds(4));
    ASSERT_TRUE(runner->command(run::RunCommand::HandOver, u"op"_s));
    EXPECT_GT(journalledInterruption(), Seconds(3));
}

TEST(ProbeRecord, LateResultsFillAGap)
{
    const auto at = [](int second) { return TimePoint(Seconds(second)); };
    run::ProbeRecord record{.spans = {{at(0), at(2)}, {at(8), at(9)}}};
    record.add({.spans = {{at(1), at(10), false}}});
    EXPECT_EQ(record.longestInterruption(), Seconds(6));
    EXPECT_EQ(record.spans.size(), 4U);
}

TEST_F(ProbedRun, WithoutAProbeNothingIsClaimed)
{
    runner = make();
    ASSERT_TRUE(runner->start({}, u"op"_s));
    drive(*runner);
    EXPECT_TRUE(run::availabilityJson(runner->view(), time.clock.now()).isNull());
}

TEST(Availability, AnInterruptedRunHasNoResultsOnTheWay)
{
    const auto at = [](int seconds) { return TimePoint(Seconds(seconds)); };
    run::RunView view;
    view.startedAt = at(0);
    view.probe = {u"Reads"_s, {{at(0), at(5)}}};
    view.gaps = {{at(5)}};
    EXPECT_EQ(run::availabilityOf(view, at(22)).unwatched, Seconds(17));
}

/// Each "s" is a second that was served, each "f" one that failed, and each "-" a gap.
std::string sentenceFor(const std::string& seconds, Millis gap)
{
    run::RunView view;
    view.probe.title = u"Reads"_s;
    TimePoint at{};
    view.startedAt = at;
    for (const char second : seconds) {
        const TimePoint from = std::exchange(at, at + (second == '-' ? gap : Seconds(1)));
        if (second != '-') {
            view.probe.add({view.probe.title, {{from, at, second == 's'}}});
        }
    }
    view.endedAt = at;
    return run::availabilityOf(view, at).sentence.english().toStdString();
}

TEST(Availability, NeverCallsATimeWithoutDataServed)
{
    EXPECT_THAT(sentenceFor("sss", {}), testing::EndsWith("were served throughout."));
    EXPECT_THAT(sentenceFor("sfs", {}), testing::HasSubstr("were served; the longest"));
    for (const char* seconds : {"-sss", "s-ss", "sss-", "s-sfs", "-sfs", "sfs-"}) {
        for (const Millis gap : {Millis(1), Millis(400), Millis(2999), Millis(60'000)}) {
            const std::string sentence = sentenceFor(seconds, gap);
            EXPECT_THAT(sentence, testing::Not(testing::HasSubstr("served throughout")));
            EXPECT_THAT(sentence, testing::Not(testing::HasSubstr("served;")));
            EXPECT_THAT(sentence, testing::HasSubstr("There is no data for"));
        }
    }
    EXPECT_THAT(sentenceFor("s-s", Millis(400)), testing::HasSubstr("no data for 0.4 s"));
}

TEST(Availability, AnInterruptionWhoseBeginningOrEndWasNotSeenIsALowerBound)
{
    for (const char* seconds : {"sfff-s", "s-fffs", "sff-fs", "sfff", "fffs", "sfffsf-s"}) {
        EXPECT_THAT(sentenceFor(seconds, Seconds(60)), testing::HasSubstr("was at least 3.0 s"));
    }
    for (const char* seconds : {"sfffs", "s-sfffs-"}) {
        EXPECT_THAT(sentenceFor(seconds, Seconds(60)), testing::HasSubstr("was 3.0 s"));
    }
}

TEST(Availability, SaysThatClientsWereStillFailingAtTheEnd)
{
    for (const char* seconds : {"ssf", "sfffsfff", "ssf-"}) {
        EXPECT_THAT(sentenceFor(seconds, Seconds(60)),
                    testing::HasSubstr("were failing when last tested"));
    }
}

TEST(Availability, AListSaysServedOnlyForWhatWasMeasured)
{
    const auto at = [](int seconds) { return TimePoint(Seconds(seconds)); };
    const auto brief = [&at](std::vector<run::ProbeSpan> spans) {
        run::RunView view;
        view.startedAt = at(0);
        view.endedAt = at(9);
        view.probe = {u"Reads"_s, std::move(spans)};
        return run::briefAvailability(view, at(9)).english().toStdString();
    };
    EXPECT_EQ(brief({}), "");
    EXPECT_EQ(brief({{at(0), at(9)}}), "Served");
    EXPECT_EQ(brief({{at(0), at(5)}}), "Served when tested");
    EXPECT_EQ(brief({{at(0), at(1)}, {at(1), at(8), false}, {at(8), at(9)}}),
              "Interrupted for 7.0 s");
    EXPECT_EQ(brief({{at(0), at(8), false}, {at(8), at(9)}}), "Interrupted for at least 8.0 s");
    EXPECT_EQ(brief({{at(0), at(1)}, {at(1), at(9), false}}), "Not served when last tested");
}

TEST(Availability, SaysThatAnOutageBeganBeforeTheProbe)
{
    const auto at = [](int seconds) { return TimePoint(Seconds(seconds)); };
    run::RunView view;
    view.startedAt = at(0);
    view.probe = {QStringLiteral("Reads"), {{at(0), at(5), false, {}}, {at(5), at(9), true, {}}}};
    EXPECT_TRUE(run::availabilityOf(view, at(9))
                    .sentence.english()
                    .endsWith(u"5.0 s. They were already failing at the first test."));
}

} // namespace
} // namespace quorate::test
