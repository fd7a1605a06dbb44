// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/RunIndex.h"
#include "tests/unit/store/StoreSupport.h"

namespace quorate::store {
namespace {

const RunId kRun{QStringLiteral("r1")};
const StepId kStep{QStringLiteral("0007")};

TEST_F(StoreTest, RunsAreListedNewestFirst)
{
    createRun(QStringLiteral("r1"));
    createRun(QStringLiteral("r0"));
    EXPECT_EQ(m_store->journal().index().ids({}).value(),
              (std::vector{RunId{QStringLiteral("r0")}, kRun}));
    EXPECT_EQ(m_store->journal().run(kRun)->planYaml, QByteArray("format: 1\n"));
}

/// Two programs that start one at the same moment have both asked whether there is another.
TEST_F(StoreTest, AClusterHasOneRunThatHasNotEnded)
{
    const ClusterId cluster{QStringLiteral("c1")};
    const auto create = [&](const char* id) {
        return m_store->journal().createRun(
            {.id = RunId{QString::fromLatin1(id)}, .cluster = cluster});
    };
    ASSERT_TRUE(create("r1"));
    const auto second = create("r2");
    ASSERT_FALSE(second);
    EXPECT_EQ(second.error().code, QStringLiteral("run-active"));
    EXPECT_EQ(m_store->journal().index().count({}, {}).value(), 1);
    ASSERT_TRUE(m_store->journal().endRun(kRun, QStringLiteral("succeeded")));
    EXPECT_TRUE(create("r2"));
}

TEST_F(StoreTest, EndedRunKeepsItsOutcome)
{
    createRun(QStringLiteral("r1"));
    ASSERT_TRUE(m_store->journal().endRun(kRun, QStringLiteral("succeeded")));
    reopen();
    const auto row = m_store->journal().run(kRun);
    ASSERT_TRUE(row);
    EXPECT_TRUE(row->ended);
    EXPECT_EQ(row->outcome, QStringLiteral("succeeded"));
}

TEST_F(StoreTest, WhoFirstSaidThatARunIsRestoredStays)
{
    createRun(QStringLiteral("r1"));
    createRun(QStringLiteral("r2"));
    const TimePoint first = m_clock.now();
    ASSERT_TRUE(m_store->journal().setRestored(kRun, QStringLiteral("ops1@here")));
    m_clock.set(first + Seconds(5));
    ASSERT_TRUE(m_store->journal().setRestored(kRun, QStringLiteral("ops2@there")));
    reopen();
    const auto runs = m_store->journal().index().find({}, {});
    ASSERT_TRUE(runs);
    ASSERT_EQ(runs->size(), 2U);
    EXPECT_EQ((*runs)[0].row.restoredAt, std::nullopt);
    EXPECT_EQ((*runs)[1].row.restoredAt, first);
    EXPECT_EQ((*runs)[1].row.restoredBy, QStringLiteral("ops1@here"));
    RunRow whole = m_store->journal().run(kRun).value();
    whole.planYaml.clear();
    EXPECT_EQ(whole, (*runs)[1].row);
    EXPECT_FALSE(
        m_store->journal().setRestored(RunId{QStringLiteral("none")}, QStringLiteral("ops1@here")));
}

TEST_F(StoreTest, UnknownRunIsNotFound)
{
    const auto row = m_store->journal().run(kRun);
    ASSERT_FALSE(row);
    EXPECT_EQ(row.error().kind, ErrorKind::NotFound);
}

TEST_F(StoreTest, JournalComesBackAsItWasWritten)
{
    createRun(QStringLiteral("r1"));
    const auto first = recordsAfter(0, noHash(), 3);
    const auto second = recordsAfter(3, first.back().hash, 2);
    ASSERT_TRUE(m_store->journal().append(kRun, first));
    ASSERT_TRUE(m_store->journal().append(kRun, second));
    reopen();
    auto expected = first;
    expected.insert(expected.end(), second.begin(), second.end());
    const auto read = m_store->journal().read(kRun);
    ASSERT_TRUE(read);
    EXPECT_EQ(*read, expected);
}

TEST_F(StoreTest, JournalOfAnUnknownRunIsRefused)
{
    const auto done = m_store->journal().append(kRun, recordsAfter(0, noHash(), 1));
    ASSERT_FALSE(done);
    EXPECT_EQ(done.error().kind, ErrorKind::Storage);
}

TEST_F(StoreTest, BatchThatDoesNotContinueIsRefusedAsAWhole)
{
    createRun(QStringLiteral("r1"));
    const auto first = recordsAfter(0, noHash(), 2);
    ASSERT_TRUE(m_store->journal().append(kRun, first));

    const auto gap = m_store->journal().append(kRun, recordsAfter(3, first.back().hash, 2));
    ASSERT_FALSE(gap);
    EXPECT_EQ(gap.error().code, QStringLiteral("journal-conflict"));
    const auto otherChain = m_store->journal().append(kRun, recordsAfter(2, noHash(), 2));
    ASSERT_FALSE(otherChain);
    EXPECT_EQ(otherChain.error().kind, ErrorKind::Conflict);

    auto brokenBatch = recordsAfter(2, first.back().hash, 3);
    brokenBatch[2].sequence = brokenBatch[1].sequence; // fails at its last record
    EXPECT_FALSE(m_store->journal().append(kRun, brokenBatch));
    EXPECT_EQ(m_store->journal().read(kRun)->size(), 2U);
}

TEST_F(StoreTest, SecondProcessCannotContinueARunThatMovedOn)
{
    createRun(QStringLiteral("r1"));
    auto other = Store::open(path(), m_clock);
    ASSERT_TRUE(other);
    ASSERT_TRUE(m_store->journal().append(kRun, recordsAfter(0, noHash(), 1)));
    const auto late = (*other)->journal().append(kRun, recordsAfter(0, noHash(), 1));
    ASSERT_FALSE(late);
    EXPECT_EQ(late.error().code, QStringLiteral("journal-conflict"));
}

TEST_F(StoreTest, FirstProcessCannotContinueARunThatWasTakenOver)
{
    createRun(QStringLiteral("r1"));
    const auto first = recordsAfter(0, noHash(), 1);
    const auto second = recordsAfter(1, first.back().hash, 1);
    ASSERT_TRUE(m_store->journal().append(kRun, first));
    EXPECT_FALSE(m_store->journal().append(kRun, recordsAfter(1, noHash(), 1)));
    ASSERT_TRUE(Store::open(path(), m_clock).value()->journal().append(kRun, second));
    const auto late = m_store->journal().append(kRun, second);
    ASSERT_FALSE(late);
    EXPECT_EQ(late.error().code, QStringLiteral("journal-conflict"));
}

TEST_F(StoreTest, RunCommandsAreTakenOnceInOrder)
{
    createRun(QStringLiteral("r1"));
    createRun(QStringLiteral("r2"));
    ASSERT_TRUE(m_store->journal().addRunCommand(kRun, QStringLiteral("pause"), kStep,
                                                 QStringLiteral("ops1")));
    ASSERT_TRUE(m_store->journal().addRunCommand(RunId{QStringLiteral("r2")},
                                                 QStringLiteral("cancel"), kStep, {}));
    ASSERT_TRUE(m_store->journal().addRunCommand(kRun, QStringLiteral("cancel"), kStep,
                                                 QStringLiteral("ops2")));
    const auto taken = m_store->journal().takeRunCommands(kRun);
    ASSERT_TRUE(taken);
    ASSERT_EQ(taken->size(), 2U);
    EXPECT_EQ((*taken)[0].command, QStringLiteral("pause"));
    EXPECT_EQ((*taken)[1].actor, QStringLiteral("ops2"));
    EXPECT_EQ((*taken)[1].step, kStep);
    EXPECT_TRUE(m_store->journal().takeRunCommands(kRun)->empty());
    EXPECT_EQ(m_store->journal().takeRunCommands(RunId{QStringLiteral("r2")})->size(), 1U);
}

TEST_F(StoreTest, RunCommandsAreTakenBackByTheirNumber)
{
    createRun(QStringLiteral("r1"));
    EXPECT_EQ(m_store->journal().lastRunCommand(kRun).value(), 0);
    const auto pause = m_store->journal().addRunCommand(kRun, QStringLiteral("pause"), kStep, {});
    const auto cancel = m_store->journal().addRunCommand(kRun, QStringLiteral("cancel"), kStep, {});
    ASSERT_TRUE(pause && cancel);
    EXPECT_LT(*pause, *cancel);
    EXPECT_EQ(m_store->journal().lastRunCommand(kRun).value(), *cancel);
    EXPECT_TRUE(m_store->journal().removeRunCommand(*pause).value());
    EXPECT_FALSE(m_store->journal().removeRunCommand(*pause).value());
    const auto taken = m_store->journal().takeRunCommands(kRun);
    ASSERT_TRUE(taken);
    ASSERT_EQ(taken->size(), 1U);
    EXPECT_EQ(taken->front().number, *cancel);
    EXPECT_FALSE(m_store->journal().removeRunCommand(*cancel).value()) << "it was taken";
    const auto later = m_store->journal().addRunCommand(kRun, QStringLiteral("pause"), {}, {});
    EXPECT_GT(later.value(), *cancel) << "a number is never used twice";
}

/// Whatever the clocks of the processes say: one that slept along with the machine is behind.
TEST_F(StoreTest, RunCommandsAreAsOldAsTheMachineSays)
{
    createRun(QStringLiteral("r1"));
    ASSERT_TRUE(m_store->journal().addRunCommand(kRun, QStringLiteral("pause"), kStep, {}));
    m_clock.advance(std::chrono::hours(8));
    const auto taken = m_store->journal().takeRunCommands(kRun);
    ASSERT_TRUE(taken);
    ASSERT_EQ(taken->size(), 1U);
    EXPECT_GE(taken->front().age, Millis(0));
    EXPECT_LT(taken->front().age, Seconds(60));
}

#ifdef Q_OS_UNIX // elsewhere an open file stays where it is
/// SQLite would go on writing where nobody finds it again.
TEST_F(StoreTest, NothingIsKeptInAFileThatIsNotThereAnyMore)
{
    createRun(QStringLiteral("r1"));
    const auto records = recordsAfter(0, noHash(), 2);
    ASSERT_TRUE(m_store->journal().append(kRun, {records[0]}));
    const QString elsewhere = m_folder.path(QStringLiteral("moved.db"));
    ASSERT_TRUE(QFile::rename(path(), elsewhere));
    const auto expectGone = [&](const char* state) {
        const auto appended = m_store->journal().append(kRun, {records[1]});
        ASSERT_FALSE(appended) << state;
        EXPECT_EQ(appended.error().code, QStringLiteral("store-gone")) << state;
        const auto noted = m_store->log().addActivity({}, {}, QStringLiteral("act"), {});
        EXPECT_FALSE(noted) << state;
    };
    expectGone("moved away");
    ASSERT_TRUE(QFile::rename(elsewhere, path()));
    EXPECT_TRUE(m_store->log().addActivity({}, {}, QStringLiteral("act"), {})) << "put back";
    ASSERT_TRUE(QFile::remove(path()));
    expectGone("deleted");
    m_folder.write(QStringLiteral("quorate.db"), {});
    expectGone("another one in its place");
}
#endif

} // namespace
} // namespace quorate::store
