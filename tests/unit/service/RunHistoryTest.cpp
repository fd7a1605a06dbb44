// SPDX-License-Identifier: GPL-3.0-or-later
// Many stored runs: what is kept in memory, and what can be found.
#include "core/procedure/plan/Planner.h"
#include "core/service/connection/ClusterRegistryImpl.h"
#include "core/service/coordinator/RunServiceImpl.h"
#include "core/service/history/CurrentRuns.h"
#include "core/store/RunArchive.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"
#include "tests/unit/run/RunPlans.h"

#include <QRandomGenerator>

namespace quorate::service {
namespace {

using namespace Qt::StringLiterals;

constexpr std::array kHistoryNodes{u"a", u"b", u"c"};

RunSummaryPtr randomEndedRun(QRandomGenerator& random, int number)
{
    auto run = std::make_shared<run::RunSummary>();
    run->id = RunId{QString::number(number)};
    run->phase = random.bounded(2) == 0 ? run::RunPhase::Succeeded : run::RunPhase::Failed;
    run->title = QString::number(random.bounded(2));
    run->stepNumber = 1;
    for (const char16_t* name : kHistoryNodes) {
        const NodeId node{QString::fromUtf16(name)};
        if (random.bounded(3) > 0) {
            continue;
        }
        run->order.push_back(node);
        run->nodeOut = random.bounded(3) == 0 ? node : run->nodeOut;
        const QString id = random.bounded(2) == 0 ? u"ssh"_s : u"repair:x"_s;
        run->obligations.push_back(
            {.id = id,
             .title = id,
             .openedAt = TimePoint(),
             .closedAt = random.bounded(2) == 0 ? std::optional(TimePoint()) : std::nullopt,
             .node = node});
    }
    return run;
}

/// The cleanup tasks, and the nodes that their newest run has left out.
QStringList leftBehind(const std::vector<RunSummaryPtr>& newestFirst)
{
    QStringList left = english(openObligations(newestFirst, {}));
    for (const char16_t* name : kHistoryNodes) {
        const NodeId node{QString::fromUtf16(name)};
        const auto last = std::ranges::find_if(newestFirst, [&node](const RunSummaryPtr& each) {
            return std::ranges::contains(each->order, node);
        });
        if (last != newestFirst.end() && (*last)->nodeOut == node) {
            left.append(node.value + u" by "_s + (*last)->id.value);
        }
    }
    return left;
}

TEST(CurrentRuns, SayWhatAllRunsSayAndStayFew)
{
    QRandomGenerator random(7);
    std::vector<RunSummaryPtr> all;
    std::vector<RunSummaryPtr> current;
    for (int number = 0; number < 400; ++number) {
        all.insert(all.begin(), randomEndedRun(random, number));
        current.insert(current.begin(), all.front());
        const std::set<RunId> kept = currentRuns(current);
        std::erase_if(current, [&](const RunSummaryPtr& each) { return !kept.contains(each->id); });
        ASSERT_EQ(leftBehind(current), leftBehind(all)) << "after run " << number;
        ASSERT_EQ(current.front(), all.front());
        ASSERT_LT(current.size(), 30U);
    }
}

class RunHistory : public testing::Test {
protected:
    void SetUp() override
    {
        m_store = store::Store::open(m_folder.path(u"store.db"_s), *m_clock).value();
        m_context = std::make_unique<Context>(
            Context{.store = *m_store, .clock = m_clock, .secrets = *m_secrets});
        m_context->home = m_folder.path(QString());
        m_registry = ClusterRegistryImpl::open(*m_context).value();
    }
    /// Of a cluster that is not connected, as another process would store it.
    void addCancelled(const QString& id, const QString& ticket = {}, const QString& reverts = {})
    {
        procedure::Plan plan = test::mssPlan(1);
        plan.procedureSha256 = QByteArray(32, 'q'); // no plan is read without these
        plan.userImpact = plan.undo = plan.checks.front().cure = u"none"_s;
        plan.cluster.name = u"orders"_s;
        plan.ticket = ticket;
        plan.rollsBack = RunId{reverts};
        test::RunBench bench(plan);
        bench.start();
        bench.feed(run::event::Commanded{run::RunCommand::CancelNow, u"ops"_s});
        ASSERT_TRUE(run::isEnded(bench.state.phase));
        std::vector<run::JournalRecord> records;
        for (run::RunEvent happened : bench.journal) {
            if (auto* started = std::get_if<run::event::Started>(&happened.body)) {
                started->run = RunId{id};
            }
            records.push_back(
                run::recordsFor(records.empty() ? nullptr : &records.back(), happened, {}).front());
        }
        ASSERT_TRUE(m_store->journal().createRun({.id = RunId{id},
                                                  .cluster = plan.cluster.id,
                                                  .planYaml = procedure::toYaml(bench.plan),
                                                  .planHash = procedure::planHash(bench.plan),
                                                  .createdAt = bench.journal.front().at}));
        ASSERT_TRUE(m_store->journal().append(RunId{id}, records));
        ASSERT_TRUE(m_store->journal().endRun(RunId{id}, run::toString(bench.state.phase)));
    }
    std::unique_ptr<RunServiceImpl> open()
    {
        return std::make_unique<RunServiceImpl>(*m_context, *m_registry, m_pool,
                                                m_store->journal());
    }

    test::TempDir m_folder;
    std::shared_ptr<ManualClock> m_clock = std::make_shared<ManualClock>();
    std::unique_ptr<store::Store> m_store;
    std::unique_ptr<secret::SecretStore> m_secrets = secret::makeMemoryStore();
    std::unique_ptr<Context> m_context;
    std::unique_ptr<ClusterRegistryImpl> m_registry;
    Pool m_pool;
};

TEST_F(RunHistory, AStartReadsOnlyTheCurrentRunsAndTheOthersCanBeFoundAndOpened)
{
    addCancelled(u"first"_s, u"CHG-1"_s);
    addCancelled(u"back"_s, {}, u"first"_s);
    for (int number = 0; number < 5; ++number) {
        addCancelled(QString::number(number));
    }
    open();
    store::RunIndex index = m_store->journal().index();
    EXPECT_EQ(index.current(index.revision().value())->size(), 1U);
    const auto runs = open();
    ASSERT_EQ(runs->runs().size(), 1U);
    EXPECT_EQ(runs->find({.limit = 2})->total, 7);
    const RunList found = runs->find({.ticket = u"CHG-1"_s}).value();
    ASSERT_EQ(found.runs.size(), 1U);
    EXPECT_EQ(found.runs.front().cluster.name, u"orders"_s);
    EXPECT_TRUE(found.runs.front().cluster.isRemoved);
    EXPECT_EQ(found.runs.front().run->rolledBackBy.value, u"back"_s);
    EXPECT_EQ(runs->view(RunId{u"first"_s})->rolledBackBy.value, u"back"_s);
    EXPECT_EQ(runs->planOf(RunId{u"first"_s}).value_or(procedure::Plan()).ticket, u"CHG-1"_s);
}

TEST_F(RunHistory, ARunOfAnotherProcessIsNoticedAndCompressed)
{
    const auto runs = open();
    const test::ValueSpy<> changed(runs.get(), &RunService::runsChanged);
    addCancelled(u"theirs"_s);
    ASSERT_TRUE(test::waitUntil([&] { return changed.count() > 0; }));
    ASSERT_EQ(runs->runs().size(), 1U);
    ASSERT_TRUE(test::waitUntil([&] { return m_store->journal().archive().pending(1)->empty(); }));
    EXPECT_EQ(open()->problemOf(RunId{u"theirs"_s}), std::nullopt);
}

TEST_F(RunHistory, AnUnreadableRunWaitsForAPersonUnderItsClustersName)
{
    const RunId id{u"broken"_s};
    ASSERT_TRUE(m_store->journal().createRun(
        {.id = id, .cluster = ClusterId{u"3fa9"_s}, .planYaml = "cluster:\n  name: edge\n"}));
    const auto runs = open();
    const std::vector<ListedRun> waiting = runs->waiting();
    ASSERT_EQ(waiting.size(), 1U);
    EXPECT_TRUE(waiting.front().run->isDamaged);
    EXPECT_EQ(waiting.front().cluster.name, u"edge"_s);
    ASSERT_TRUE(runs->command(id, run::RunCommand::Cancel));
    EXPECT_TRUE(runs->waiting().empty());
}

} // namespace
} // namespace quorate::service
