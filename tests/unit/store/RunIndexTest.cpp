// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/RunIndex.h"
#include "tests/unit/store/StoreSupport.h"

namespace quorate::store {
namespace {

using namespace Qt::StringLiterals;

class RunSearchInStore : public StoreTest {
protected:
    void SetUp() override
    {
        StoreTest::SetUp();
        m_first = m_clock.now();
        add(u"a"_s, "orders", "CHG-1", u"ann@desk"_s, u"Patch 100% of hosts"_s);
        add(u"b"_s, "edge", "CHG-10", u"anna@desk"_s, u"Upgrade to 17"_s);
        add(u"c"_s, "orders", R"("Änderung: a_b")", u"Bob@laptop"_s, u"Reboot"_s);
    }
    /// An hour after the last.
    void add(const QString& id, const QByteArray& cluster, const QByteArray& ticket,
             const QString& person, const QString& title)
    {
        ASSERT_TRUE(m_store->journal().createRun(
            {.id = RunId{id},
             .cluster = ClusterId{u"id-"_s + QString::fromUtf8(cluster.left(1))},
             .title = title,
             .planYaml = "procedure:\n  id: p-" + id.toUtf8() + "\ncluster:\n  name: " + cluster
                         + "\nsteps:\n  - ticket: wrong\nticket: " + ticket + '\n',
             .startedBy = person,
             .createdAt = m_clock.now(),
             .ended = true}));
        m_clock.advance(std::chrono::hours(1));
    }
    std::string found(const run::RunQuery& query, const std::vector<ClusterId>& renamed = {})
    {
        std::string ids;
        const auto rows = m_store->journal().index().find(query, renamed).value();
        for (const IndexedRun& each : rows) {
            ids += each.row.id.value.toStdString();
        }
        return ids;
    }

    TimePoint m_first;
};

TEST_F(RunSearchInStore, FindsByEachFilterNewestFirst)
{
    using std::chrono::hours;
    EXPECT_EQ(found({}), "cba");
    EXPECT_EQ(found({.ticket = u"chg-1"_s}), "a");
    EXPECT_EQ(found({.ticket = u"änderung: A_B"_s}), "c");
    EXPECT_EQ(found({.person = u"ann"_s}), "a");
    EXPECT_EQ(found({.person = u"bob@laptop"_s}), "c");
    EXPECT_EQ(found({.clusters = std::vector{ClusterId{u"id-o"_s}}}), "ca");
    EXPECT_EQ(found({.clusters = std::vector<ClusterId>()}), "");
    EXPECT_EQ(found({.from = m_first + hours(1)}), "cb");
    EXPECT_EQ(found({.until = m_first + hours(1)}), "a");
    EXPECT_EQ(found({.procedure = ProcedureId{u"p-b"_s}}), "b");
    EXPECT_EQ(found({.text = u"orders"_s, .from = m_first + hours(1)}), "c");
}

TEST_F(RunSearchInStore, FreeTextIsNoPattern)
{
    EXPECT_EQ(found({.text = u"chg-1"_s}), "ba");
    EXPECT_EQ(found({.text = u"EDGE"_s}), "b");
    EXPECT_EQ(found({.text = u"laptop"_s}), "c");
    EXPECT_EQ(found({.text = u"%"_s}), "a");
    EXPECT_EQ(found({.text = u"_"_s}), "c");
    EXPECT_EQ(found({.text = u"' OR 1 --"_s}), "");
    EXPECT_EQ(found({.text = u"shop"_s}, {ClusterId{u"id-e"_s}}), "b");
}

TEST_F(RunSearchInStore, CountsBeyondThePage)
{
    const run::RunQuery second{.offset = 1, .limit = 1};
    EXPECT_EQ(found(second), "b");
    EXPECT_EQ(m_store->journal().index().count(second, {}).value(), 3);
}

TEST_F(RunSearchInStore, AScheduledRunIsNewerThanThoseThatBeganWhileItWaited)
{
    ASSERT_TRUE(m_store->journal().index().setStart(RunId{u"a"_s}, m_first + Seconds(5400)));
    EXPECT_EQ(found({}), "cab");
}

TEST_F(RunSearchInStore, AClockThatWasSetBackDoesNotChangeTheOrder)
{
    m_clock.set(m_first - std::chrono::days(1));
    add(u"d"_s, "edge", "x", {}, {});
    EXPECT_EQ(found({}), "dcba");
}

TEST_F(RunSearchInStore, RetiresNothingThatAnotherProcessHasChangedMeanwhile)
{
    RunIndex index = m_store->journal().index();
    const RunId id{u"a"_s};
    const ClusterId cluster{u"id-o"_s};
    const qint64 seen = index.revision().value();
    ASSERT_TRUE(Store::open(path(), m_clock).value()->journal().setRestored(id, u"ann"_s));
    const qint64 now = index.revision().value();
    EXPECT_GT(now, seen);
    EXPECT_FALSE(index.retire(cluster, {id}, seen).value());
    EXPECT_TRUE(index.retire(cluster, {id}, now).value());
    EXPECT_EQ(index.current(now)->size(), 2U);
    EXPECT_EQ(found({}), "cba");
}

} // namespace
} // namespace quorate::store
