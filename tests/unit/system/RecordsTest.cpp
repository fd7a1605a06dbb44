// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/feature/RunRecords.h"
#include "tests/unit/system/LocalHosts.h"

namespace quorate::platform::described {
namespace {

using test::waitFor;

class NodeRecords : public LocalHosts {
protected:
    static RunRecords& of(const std::unique_ptr<Platform>& platform)
    {
        return *platform->offered<RunRecords>().value();
    }
    template <typename T>
    static QString outcome(QFuture<Result<T>> answer)
    {
        const auto result = waitFor(std::move(answer));
        return result ? u"ok"_s : result.error().code;
    }
    /// Each of these uses a new console.
    QString publish(const RunRecord& record)
    {
        return outcome(of(open()).publish(record, plan, true));
    }
    QString takeOver(const Epoch& epoch, const std::vector<NodeId>& confirmed = {})
    {
        return outcome(of(open()).raiseEpoch(epoch, confirmed));
    }
    std::unique_ptr<Platform> polled()
    {
        auto platform = open();
        for (const ClusterFileNode& node : opening.file.nodes) {
            outcome(platform->observe(node.id, {}));
        }
        return platform;
    }
    StoredRun seen() { return of(polled()).known().at(0); }
    void addThirdHost()
    {
        write("c/logins", "");
        opening.file.nodes.push_back({NodeId{u"c"_s}, u"c"_s, QUrl(u"ssh://c"_s)});
    }

    const RunId origin{u"r1"_s};
    const Epoch anna{origin, 1, origin, u"anna"_s};
    const Epoch ben{origin, 2, RunId{u"r2"_s}, u"ben o'hara"_s};
    const QByteArray plan = "title: it's $(not) run\n";
    const QByteArray off = "No route to host";
};

TEST_F(NodeRecords, AColleagueReadsThePlanAndTheRecordAndNobodyElseCan)
{
    const RunRecord record{.epoch = anna, .title = u"It's `x` \\n"_s};
    publish(record);
    const auto colleague = polled();
    EXPECT_TRUE(of(colleague).known().at(0).record == record);
    EXPECT_EQ(waitFor(of(colleague).readPlan(origin)), plan);
    for (const char* name :
         {"a/quorate/runs", "b/quorate/runs/r1/record", "b/quorate/runs/r1/plan.yaml"}) {
        EXPECT_EQ(QFile::permissions(path(name))
                      & (QFile::ReadOwner | QFile::ReadGroup | QFile::ReadOther),
                  QFile::ReadOwner)
            << name;
    }
}

TEST_F(NodeRecords, AReplacedCoordinatorCanDoNothingEvenWithoutALeaseInItsWay)
{
    const auto first = open();
    const QString owner = u"anna, run r1"_s;
    of(first).actAs(anna);
    publish({.epoch = anna});
    EXPECT_EQ(outcome(first->acquireLease(owner, {}, {})), u"ok"_s);
    EXPECT_EQ(takeOver(ben), u"lease-held"_s);
    EXPECT_EQ(outcome(of(first).confirm(anna, false)), u"ok"_s);
    QFile::remove(path("a/quorate/lease"));
    QFile::remove(path("b/quorate/lease"));
    ASSERT_EQ(takeOver(ben), u"ok"_s);

    const act::Command job{.run = {u"echo ran >>\"$QUORATE_DIR/../ran\""_s}};
    EXPECT_EQ(carryOut(*first, job, u"r1/1"_s).error, takenOverError(ben));
    EXPECT_EQ(outcome(first->renewLease(owner, {})), kTakenOver);
    EXPECT_EQ(outcome(of(first).confirm(anna, true)), kTakenOver);
    EXPECT_EQ(publish({.epoch = anna, .endedAt = clock->now()}), kTakenOver);
    EXPECT_EQ(takeOver({origin, 2, RunId{u"r3"_s}, u"rival"_s}), kTakenOver);
    EXPECT_EQ(read("a/ran") + read("a/quorate/lease"), "");
    EXPECT_FALSE(seen().record.endedAt);

    const auto second = open();
    of(second).actAs(ben);
    EXPECT_EQ(carryOut(*second, job, u"r1/1"_s).state, OperationStatus::State::Succeeded);
    EXPECT_EQ(read("a/ran"), "ran\n");
    EXPECT_EQ(outcome(first->acquireLease(u"anna, run r9"_s, {}, {})), u"ok"_s);
}

TEST_F(NodeRecords, ATakeOverNeedsAMajorityAndLaterReachesTheRest)
{
    addThirdHost();
    publish({.epoch = anna});
    write("b/refusal", off);
    write("c/refusal", off);
    EXPECT_EQ(takeOver(ben, {b}), u"no-majority"_s);
    EXPECT_EQ(outcome(of(open()).confirm(anna, false)), u"epoch-unconfirmed"_s);
    EXPECT_EQ(outcome(of(open()).confirm(anna, true)), u"ok"_s);
    QFile::remove(path("b/refusal"));
    EXPECT_EQ(takeOver(ben), u"ok"_s);
    QFile::remove(path("c/refusal"));
    publish({.epoch = ben});
    EXPECT_EQ(read("c/quorate/epochs/r1"), "2 r2 ben o'hara\n");
}

TEST_F(NodeRecords, InAPairTheHostThatWasOffCannotVouchForTheFirstCoordinator)
{
    publish({.epoch = anna});
    write("b/refusal", off);
    EXPECT_EQ(outcome(of(open()).confirm(anna, false)), u"ok"_s);
    EXPECT_EQ(takeOver(ben), u"peer-not-confirmed"_s);
    EXPECT_EQ(takeOver(ben, {a}), u"peer-not-confirmed"_s);
    EXPECT_EQ(takeOver(ben, {b}), u"ok"_s);
    QFile::rename(path("b/refusal"), path("a/refusal"));
    write("b/quorate/runs/r1/record",
          read("b/quorate/runs/r1/record").replace("\n{", "-earlier-boot\n{"));
    EXPECT_EQ(outcome(of(open()).confirm(anna, false)), u"epoch-unconfirmed"_s);
}

TEST_F(NodeRecords, AnEpochThatCannotBeStoredIsNoTakeOverButARecordMayFail)
{
    write("b/quorate/runs", "not a folder");
    EXPECT_EQ(publish({.epoch = anna}), u"ok"_s);
    EXPECT_EQ(takeOver(ben, {b}), u"no-majority"_s);
    EXPECT_EQ(outcome(of(open()).confirm(anna, false)), u"ok"_s)
        << "a failed take-over must not stop the run";
}

TEST_F(NodeRecords, AHostThatMissedTheEndNeverRevivesTheRun)
{
    publish({.epoch = anna});
    write("b/refusal", off);
    const auto end = [this](int number) {
        const RunId id{u"r%1"_s.arg(number)};
        clock->advance(Seconds(1));
        outcome(of(polled()).publish({.epoch = {id, 1, id}, .endedAt = clock->now()}, plan, true));
    };
    for (int number = 1; number <= 4; ++number) {
        end(number);
    }
    QFile::remove(path("b/refusal"));
    EXPECT_TRUE(of(polled()).known().at(3).record.endedAt);
    end(5);
    EXPECT_EQ(of(polled()).known().size(), 3U);
    EXPECT_FALSE(QFile::exists(path("b/quorate/runs/r1")));
}

TEST_F(NodeRecords, ADamagedRecordIsReadElsewhereOrReportedAndCanBeDiscarded)
{
    publish({.epoch = anna});
    write("a/quorate/runs/r1/record", read("a/quorate/runs/r1/record").chopped(9));
    EXPECT_TRUE(seen().problem.isEmpty());
    write("b/quorate/runs/r1/record", "");
    EXPECT_FALSE(seen().problem.isEmpty());
    EXPECT_EQ(takeOver({origin, 2, {}, u"ben"_s}), u"ok"_s);
    EXPECT_TRUE(seen().highest.run.isEmpty());
}

} // namespace
} // namespace quorate::platform::described
