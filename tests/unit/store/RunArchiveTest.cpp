// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/RunArchive.h"
#include "tests/unit/store/StoreSupport.h"

#include <QFileInfo>

namespace quorate::store {
namespace {

using namespace Qt::StringLiterals;

class CompressedRun : public StoreTest {
protected:
    void SetUp() override
    {
        StoreTest::SetUp();
        createRun(m_id.value);
        m_records = recordsAfter(0, noHash(), 300);
        for (run::JournalRecord& record : m_records) {
            record.payload[u"snapshot"] = u"näde-1 is ready. "_s.repeated(200);
        }
        ASSERT_TRUE(m_store->journal().append(m_id, m_records));
    }
    void end() { ASSERT_TRUE(m_store->journal().endRun(m_id, u"succeeded"_s)); }
    void alter(const QString& statement)
    {
        Database other(m_clock);
        ASSERT_TRUE(other.open(path()).and_then([&] { return other.write(statement, {}); }));
    }
    RunArchive archive() { return m_store->journal().archive(); }

    RunId m_id{u"r1"_s};
    std::vector<run::JournalRecord> m_records;
};

TEST_F(CompressedRun, ComesBackAsItWasAndTheFileShrinks)
{
    end();
    const RunRow before = m_store->journal().run(m_id).value();
    reopen();
    ASSERT_GT(QFileInfo(path()).size(), 1'000'000);
    ASSERT_EQ(archive().pending(9).value(), std::vector{m_id});
    ASSERT_TRUE(archive().compress(m_id));
    ASSERT_TRUE(archive().compress(m_id)) << "a second process must not replace it with nothing";
    ASSERT_TRUE(archive().shrink());
    reopen();
    EXPECT_LT(QFileInfo(path()).size(), 300'000);
    EXPECT_TRUE(archive().pending(9)->empty());
    EXPECT_TRUE(m_store->journal().read(m_id) == m_records);
    EXPECT_EQ(m_store->journal().run(m_id).value(), before);
}

TEST_F(CompressedRun, AnUnfinishedOneGoesOn)
{
    EXPECT_TRUE(archive().pending(9)->empty());
    ASSERT_TRUE(archive().compress(m_id));
    EXPECT_TRUE(m_store->journal().append(m_id, recordsAfter(300, m_records.back().hash, 1)));
}

TEST_F(CompressedRun, LosesNothingIfItsLastWriteNeverHappens)
{
    end();
    alter(
        u"CREATE TRIGGER cut BEFORE UPDATE OF plan ON runs BEGIN SELECT RAISE(FAIL, 'cut'); END"_s);
    EXPECT_FALSE(archive().compress(m_id));
    reopen();
    EXPECT_TRUE(m_store->journal().read(m_id) == m_records);
    EXPECT_EQ(archive().pending(9).value(), std::vector{m_id});
}

TEST_F(CompressedRun, DamageIsAnErrorAndNotAnEmptyJournal)
{
    end();
    ASSERT_TRUE(archive().compress(m_id));
    for (const QString& damaged : {u"substr(records, 1, 900)"_s, u"x''"_s}) {
        alter(u"UPDATE compressed_journals SET records = "_s + damaged);
        const auto read = m_store->journal().read(m_id);
        ASSERT_FALSE(read);
        EXPECT_EQ(read.error().message.english(), u"The compressed journal of run r1 is damaged"_s);
    }
}

} // namespace
} // namespace quorate::store
