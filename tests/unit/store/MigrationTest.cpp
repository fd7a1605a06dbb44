// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/os/Os.h"
#include "core/store/Migrations.h"

#include "core/store/Sql.h"
#include "tests/unit/store/StoreSupport.h"

#include <QFile>
#include <QJsonObject>

namespace quorate::store {
namespace {

/// A second look at the file, beside the Store.
class Peek {
public:
    explicit Peek(const QString& path)
        : m_database(QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), QStringLiteral("peek")))
    {
        m_database.setDatabaseName(path);
        EXPECT_TRUE(m_database.open());
    }
    Peek(const Peek&) = delete;
    Peek& operator=(const Peek&) = delete;
    ~Peek()
    {
        m_database.close();
        m_database = {};
        QSqlDatabase::removeDatabase(QStringLiteral("peek"));
    }
    QVariant value(const QString& statement)
    {
        auto query = detail::execute(m_database, statement);
        EXPECT_TRUE(query) << (query ? std::string()
                                     : describe(query.error()).english().toStdString());
        return query && query->next() ? query->value(0) : QVariant();
    }
    /// Undoes migration 9.
    void dropTextSources()
    {
        value(QStringLiteral("ALTER TABLE runs DROP COLUMN plan_sources"));
        value(QStringLiteral("ALTER TABLE activity DROP COLUMN text_source"));
        value(QStringLiteral("ALTER TABLE incidents DROP COLUMN seen_by_source"));
        value(QStringLiteral("ALTER TABLE incidents DROP COLUMN planned_by_source"));
    }

private:
    QSqlDatabase m_database;
};

TEST_F(StoreTest, NewFileHasTheNewestSchemaAndIsDurable)
{
    Peek peek(path());
    EXPECT_EQ(peek.value(QStringLiteral("PRAGMA user_version")).toInt(), detail::schemaNewest());
    EXPECT_EQ(peek.value(QStringLiteral("PRAGMA journal_mode")).toString(), QStringLiteral("wal"));
}

TEST_F(StoreTest, AsksMacOsToFlushTheDrive)
{
    const QStringList open =
        QSqlDatabase::connectionNames().filter(QStringLiteral("quorate-store-"));
    ASSERT_EQ(open.size(), 1);
    QSqlQuery query(QStringLiteral("PRAGMA fullfsync"), QSqlDatabase::database(open.first()));
    ASSERT_TRUE(query.next());
    EXPECT_EQ(query.value(0).toInt(), 1);
}

TEST_F(StoreTest, NewerFileIsRefusedUntouched)
{
    m_store.reset();
    {
        Peek peek(path());
        peek.value(QStringLiteral("PRAGMA user_version = %1").arg(detail::schemaNewest() + 1));
    }
    const auto opened = Store::open(path(), m_clock);
    ASSERT_FALSE(opened);
    EXPECT_EQ(opened.error().code, QStringLiteral("store-newer"));
    EXPECT_TRUE(opened.error().message.english().contains(path()));
    Peek peek(path());
    EXPECT_EQ(peek.value(QStringLiteral("PRAGMA user_version")).toInt(),
              detail::schemaNewest() + 1);
}

TEST_F(StoreTest, ASchemaThatNeverWasIsRefusedUntouched)
{
    m_store.reset();
    for (const int schema : {-1, -3, -2147483647}) {
        Peek(path()).value(QStringLiteral("PRAGMA user_version = %1").arg(schema));
        const auto opened = Store::open(path(), m_clock);
        ASSERT_FALSE(opened);
        EXPECT_EQ(opened.error().code, QStringLiteral("store-damaged"));
        EXPECT_EQ(Peek(path()).value(QStringLiteral("PRAGMA user_version")).toInt(), schema);
    }
}

TEST_F(StoreTest, ADamagedFileIsNamedWithItsRemedy)
{
    const QString damaged = m_folder.write(QStringLiteral("damaged.db"), QByteArray(4096, 'x'));
    const auto opened = Store::open(damaged, m_clock);
    ASSERT_FALSE(opened);
    const std::string said = describe(opened.error()).english().toStdString();
    EXPECT_THAT(said, testing::HasSubstr("is damaged"));
    EXPECT_THAT(said, testing::HasSubstr("from a backup"));
    EXPECT_THAT(said, testing::Not(testing::HasSubstr("PRAGMA")));
}

TEST_F(StoreTest, DatabaseOfAnotherProgramIsRefused)
{
    const QString other = m_folder.path(QStringLiteral("other.db"));
    {
        Peek peek(other);
        peek.value(QStringLiteral("CREATE TABLE bookmarks (url TEXT)"));
    }
    const auto opened = Store::open(other, m_clock);
    ASSERT_FALSE(opened);
    EXPECT_EQ(opened.error().code, QStringLiteral("store-foreign"));
}

TEST_F(StoreTest, FileThatIsNoDatabaseIsRefused)
{
    const QString text =
        m_folder.write(QStringLiteral("text.db"), QByteArray("no database at all\n").repeated(200));
    const auto opened = Store::open(text, m_clock);
    ASSERT_FALSE(opened);
    EXPECT_EQ(opened.error().kind, ErrorKind::Storage);
    EXPECT_TRUE(describe(opened.error()).english().contains(text));
}

TEST_F(StoreTest, FolderThatIsMissingIsNamed)
{
    const QString missing = m_folder.path(QStringLiteral("not/there.db"));
    const auto opened = Store::open(missing, m_clock);
    ASSERT_FALSE(opened);
    EXPECT_EQ(opened.error().code, QStringLiteral("store-unavailable"));
    EXPECT_TRUE(opened.error().message.english().contains(missing));
}

TEST_F(StoreTest, FilesAreTheOwnersAlone)
{
    ASSERT_TRUE(
        m_store->setSetting(QStringLiteral("a"), QStringLiteral("b"))); // makes the -wal file
    constexpr auto kOthers = QFileDevice::ReadGroup | QFileDevice::WriteGroup
                             | QFileDevice::ReadOther | QFileDevice::WriteOther;
    for (const QString& suffix : {QString(), QStringLiteral("-wal"), QStringLiteral("-shm")}) {
        ASSERT_TRUE(QFile::exists(path() + suffix)) << suffix.toStdString();
        EXPECT_FALSE(os::permissionsOf(QFile(path() + suffix)) & kOthers) << suffix.toStdString();
    }
}

TEST_F(StoreTest, LooseRightsAreTightened)
{
    m_store.reset();
    ASSERT_TRUE(QFile::setPermissions(path(), QFileDevice::ReadOwner | QFileDevice::WriteOwner
                                                  | QFileDevice::ReadOther));
    reopen();
    EXPECT_FALSE(os::permissionsOf(QFile(path())) & QFileDevice::ReadOther);
}

TEST_F(StoreTest, AStoreFromBeforeRestoredObligationsKeepsItsRuns)
{
    createRun(QStringLiteral("r1"));
    const RunId id{QStringLiteral("r1")};
    ASSERT_TRUE(m_store->journal().endRun(id, QStringLiteral("cancelled")));
    m_store.reset();
    {
        Peek peek(path()); // as the third schema was
        peek.dropTextSources();
        peek.value(QStringLiteral("DROP TABLE obligations_restored"));
        peek.value(QStringLiteral("DROP TABLE incidents"));
        peek.value(QStringLiteral("DROP TABLE last_known"));
        peek.value(QStringLiteral("DROP TABLE open_acts"));
        peek.value(QStringLiteral("PRAGMA user_version = 3"));
    }
    reopen();
    const auto before = m_store->journal().run(id);
    ASSERT_TRUE(before) << describe(before.error()).english().toStdString();
    EXPECT_EQ(before->outcome, QStringLiteral("cancelled"));
    EXPECT_EQ(before->restoredAt, std::nullopt);
    ASSERT_TRUE(m_store->journal().setRestored(id, QStringLiteral("ops1@here")));
    EXPECT_TRUE(m_store->journal().run(id)->restoredAt);
}

TEST_F(StoreTest, AStoreFromBeforeTextSourcesKeepsItsTextsAndItsHashChain)
{
    const Text text = Text::tr("%1 is ready").arg(QStringLiteral("node-1"));
    const Incident incident{
        .at = m_clock.now(), .seenBy = Text::tr("this computer"), .plannedBy = Text::tr("Reboot")};
    const auto addBoth = [&] {
        return m_store->log().addActivity({}, {}, QStringLiteral("act"), text)
               && m_store->timeline().addIncident(incident);
    };
    ASSERT_TRUE(addBoth());
    m_store.reset();
    {
        Peek peek(path());
        peek.dropTextSources();
        peek.value(QStringLiteral("PRAGMA user_version = 8"));
    }
    reopen();
    ASSERT_TRUE(addBoth());
    EXPECT_TRUE(m_store->log().verifyActivity());
    const auto entries = m_store->log().activity(2).value();
    EXPECT_EQ(entries.at(0).text.toJson(), text.toJson());
    EXPECT_EQ(entries.at(1).text, text);
    EXPECT_TRUE(entries.at(1).text.toJson().isUndefined()) << "shown as stored";
    const auto incidents = m_store->timeline().incidents({}).value();
    EXPECT_EQ(incidents, (std::vector{incident, incident}));
    EXPECT_TRUE(incidents.at(0).seenBy.toJson().isUndefined());
    EXPECT_EQ(incidents.at(1).seenBy.toJson(), incident.seenBy.toJson());
    EXPECT_EQ(incidents.at(1).plannedBy.toJson(), incident.plannedBy.toJson());
}

TEST_F(StoreTest, AnActivityEntryKeepsItsStepBesideItsSource)
{
    const StepMark step{QStringLiteral("key"), StepOutcome::Stopped};
    for (const Text& line : {Text::tr("Reboot"), Text(QStringLiteral("verbatim"))}) {
        ASSERT_TRUE(m_store->log().addActivity({}, {}, QStringLiteral("act"), line, step));
        ASSERT_TRUE(m_store->log().addActivity({}, {}, QStringLiteral("act"), line));
        const auto entries = m_store->log().activity(2).value();
        EXPECT_FALSE(entries.at(0).step);
        EXPECT_EQ(entries.at(1).step, step);
        EXPECT_EQ(entries.at(1).text, line);
        EXPECT_EQ(entries.at(1).text.toJson(), line.toJson());
    }
    EXPECT_TRUE(m_store->log().verifyActivity());
}

TEST_F(StoreTest, AnEditedSourceCannotChangeAnActivityEntry)
{
    ASSERT_TRUE(m_store->log().addActivity({}, {}, QStringLiteral("act"), Text::tr("Reboot")));
    for (const char* source : {R"({"text":"Drain"})", "{"}) {
        Peek(path()).value(
            QStringLiteral("UPDATE activity SET text_source = '%1'").arg(QLatin1String(source)));
        EXPECT_EQ(m_store->log().activity(1).value().at(0).text.translated(),
                  QStringLiteral("Reboot"));
        EXPECT_TRUE(m_store->log().verifyActivity());
    }
}
} // namespace
} // namespace quorate::store
