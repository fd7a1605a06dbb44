// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Test.h"

#include "tests/integration/ctl/Ctl.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QSqlDatabase>
#include <QSqlQuery>

/// From the signing request to the last endpoint that serves the answer, and back.
namespace quorate::ctltest {
namespace {

using test::text;

const QString kName = QStringLiteral("practice-mss.example");

class CertificateExchange : public testing::Test {
protected:
    explicit CertificateExchange(int spare = 0)
        : cluster(text("mss"), 3, 600, spare)
    {}
    void SetUp() override
    {
        ASSERT_TRUE(cluster.isUp());
        QFile::setPermissions(cluster.temporary().write(text("passphrase"), "seven grey cats\n"),
                              QFileDevice::ReadOwner | QFileDevice::WriteOwner);
        canary.watch(text("the passphrase"), "seven grey cats");
    }
    void TearDown() override
    {
        canary.expectNotIn(ctl.heard(), text("what was said"));
        canary.expectNotBelow(ctl.home()); // the store and the log
    }
    void watchKey(const char* name)
    {
        const auto open = test::runProgram(text("openssl"),
                                           {text("pkey"), text("-in"), path(name), text("-passin"),
                                            text("file:") + path("passphrase")});
        const QByteArrayList lines = open.output.split('\n');
        ASSERT_GT(lines.size(), 12) << open.errors.toStdString();
        canary.watch(text("the private key"), lines[12]); // past the public modulus
    }
    /// Returns whether the statement gave a row.
    bool runInStore(const QByteArray& statement)
    {
        bool hasRow = false;
        const QString name = text("exchange-test");
        {
            QSqlDatabase store = QSqlDatabase::addDatabase(text("QSQLITE"), name);
            store.setDatabaseName(ctl.home() + text("/quorate.db"));
            EXPECT_TRUE(store.open());
            QSqlQuery query(store);
            EXPECT_TRUE(query.exec(QString::fromUtf8(statement))) << statement.toStdString();
            hasRow = query.next();
        }
        QSqlDatabase::removeDatabase(name);
        return hasRow;
    }
    [[nodiscard]] bool isLeaseFree()
    {
        return cluster.node(1).get(text("/cluster/lease")).json().value(text("lease")).isNull();
    }

    [[nodiscard]] QString path(const char* name) const
    {
        return cluster.temporary().path(text(name));
    }
    /// A request for these names (none: the cluster's), made by quoratectl and signed by the
    /// authority of the cluster.
    void order(const char* name, const QStringList& names)
    {
        const QString request = path(name) + text(".csr");
        const auto made = ctl.run(QStringList{text("cert"), text("request")} + names
                                  + QStringList{text("--key"), text("rsa"), // the nodes' own are EC
                                                text("-o"), request, text("--key-file"),
                                                path(name) + text(".key"), text("--key-password"),
                                                path("passphrase")});
        ASSERT_EQ(made.exitCode, 0) << made.output.toStdString();
        const auto authority = [this](const char* file) {
            return cluster.folder() + QLatin1String(file);
        };
        const auto signedBy = test::runProgram(
            text("openssl"),
            {text("x509"), text("-req"), text("-in"), request, text("-CA"), authority("/ca.pem"),
             text("-CAkey"), authority("/ca.key"), text("-copy_extensions"), text("copyall"),
             text("-days"), text("300"), text("-out"), path(name) + text(".pem")});
        ASSERT_EQ(signedBy.exitCode, 0) << signedBy.errors.toStdString();
    }
    Said with(const char* verb, const char* name, const QStringList& more = {})
    {
        return ctl.run(QStringList{text("cert"), text(verb), path(name) + text(".pem"),
                                   path(name) + text(".key"), text("--key-password"),
                                   path("passphrase")}
                       + more);
    }
    /// SHA-256 of what each endpoint serves to users, as a rehearsal has seen it.
    static QStringList servedBefore(const Said& rehearsal)
    {
        QStringList list;
        for (const QJsonValue endpoint : rehearsal.last()[text("endpoints")].toArray()) {
            list.append(endpoint[text("now")][0][text("sha256")].toString());
        }
        return list;
    }

    PracticeCluster cluster;
    Ctl ctl{cluster};
    test::Canary canary;
};

TEST_F(CertificateExchange, ARequestTakesTheFileOfNoKeyNorOfWhatItReads)
{
    order("taken", {text("taken.example.com")});
    const QByteArray before = cluster.temporary().read(text("taken.key"));
    const auto again = [this](const QString& keyFile, const QString& requestFile) {
        return ctl
            .run({text("cert"), text("request"), text("taken.example.com"), text("--key-file"),
                  keyFile, text("--key-password"), path("passphrase"), text("-o"), requestFile})
            .exitCode;
    };
    EXPECT_EQ(again(path("taken.key"), path("other.csr")), 1);
    EXPECT_EQ(again(path("both.pem"), path("both.pem")), 1);
    EXPECT_EQ(again(path("both.pem"), path("./both.pem")), 1);
    EXPECT_EQ(again(path("new.key"), path("taken.key")), 1) << "the key of another request";
    EXPECT_FALSE(QFile::exists(path("new.key")));
    EXPECT_EQ(again(path("missing/far.key"), path("far.csr")), 1);
    EXPECT_FALSE(QFile::exists(path("far.csr"))) << "a request without its key";
    EXPECT_FALSE(QFile::exists(text("far.key"))) << "the key went to another folder";
    EXPECT_EQ(again(path("new.key"), path("passphrase")), 2);
    EXPECT_EQ(cluster.temporary().read(text("taken.key")), before);
    EXPECT_EQ(cluster.temporary().read(text("passphrase")), "seven grey cats\n");
}

TEST_F(CertificateExchange, ANewPracticeClusterIsTrustedThroughItsClusterFile)
{
    const auto list = ctl.run({text("cert"), text("list")});
    EXPECT_EQ(list.last()[text("verdict")][text("standing")], text("clear"))
        << list.output.toStdString();
}

TEST_F(CertificateExchange, RehearsesAppliesWatchesAndGoesBack)
{
    QStringList names{kName};
    for (int node = 1; node <= 2; ++node) {
        names.append(text("node-%1.").arg(node) + kName);
    }
    order("short", names);
    const auto refused = with("replace", "short", {text("--yes")});
    EXPECT_EQ(refused.exitCode, 1);
    EXPECT_TRUE(refused.last()[text("blocking")][0].toString().contains(text("not cover node-3.")))
        << refused.output.toStdString();
    const QStringList before = servedBefore(refused);
    ASSERT_EQ(before.size(), 4) << "the cluster's name and three nodes";
    EXPECT_EQ(before.count(before.first()), 4);

    order("good", {}); // for those that the cluster needs
    watchKey("good.key");
    runInStore(
        "CREATE TRIGGER is_full BEFORE INSERT ON activity WHEN NEW.text LIKE 'Cluster certificate "
        "replacement started%' BEGIN SELECT RAISE(ABORT, 'the disk is full'); END");
    const auto unrecorded = with("replace", "good", {text("--yes")});
    EXPECT_NE(unrecorded.exitCode, 0);
    EXPECT_TRUE(unrecorded.output.contains("the disk is full")) << unrecorded.output.toStdString();
    EXPECT_TRUE(isLeaseFree());
    runInStore("DROP TRIGGER is_full");

    const auto alone = ctl.run({text("cert"), text("check"), path("good.pem")});
    EXPECT_EQ(alone.exitCode, 1) << "without its key";
    EXPECT_TRUE(alone.output.contains("good.key")) << "which it knows the place of";
    EXPECT_EQ(servedBefore(alone), before) << "nothing was sent";

    const auto applied = with("replace", "good", {text("--yes")});
    EXPECT_EQ(applied.exitCode, 0) << applied.output.toStdString();
    EXPECT_EQ(applied.last()[text("endpoints")].toArray().size(), 4);
    EXPECT_TRUE(isLeaseFree());
    const auto again = with("check", "good");
    EXPECT_EQ(again.exitCode, 0) << again.output.toStdString();
    EXPECT_EQ(again.last()[text("differences")].toArray().size(), 2);
    EXPECT_EQ(servedBefore(again).count(again.last()[text("chain")][0][text("sha256")].toString()),
              4);

    const auto back = ctl.run({text("cert"), text("rollback"), text("--yes")});
    EXPECT_EQ(back.exitCode, 0) << back.output.toStdString();
    EXPECT_TRUE(isLeaseFree());
    EXPECT_EQ(back.last()[text("sha256")], before.first());
    const QByteArray print = QByteArray::fromHex(before.first().toLatin1()).toHex(':').toUpper();
    EXPECT_TRUE(back.output.contains("Previous certificate restored on 4 of 4 endpoints"))
        << back.output.toStdString();
    EXPECT_TRUE(back.output.contains("(issued by Quorate practice CA"))
        << back.output.toStdString();
    EXPECT_TRUE(
        runInStore("SELECT 1 FROM activity WHERE text LIKE 'Cluster certificate rollback started%"
                   + print + "%'"));
    const auto twice = ctl.run({text("cert"), text("rollback"), text("--yes")});
    EXPECT_EQ(twice.exitCode, 1);
    EXPECT_TRUE(twice.output.contains("already-restored")) << twice.output.toStdString();
    QStringList after;
    for (const QJsonValue row :
         ctl.run({text("cert"), text("list")}).last()[text("rows")].toArray()) {
        if (row[text("role")] == text("cluster certificate")) {
            after.append(row[text("chain")][0][text("sha256")].toString());
        }
    }
    EXPECT_EQ(after, before);
}

TEST_F(CertificateExchange, TheCommandLineHasTheSentencesOfTheWindow)
{
    const auto say = [this](const QStringList& words) {
        QStringList options = ctl.options();
        options.removeAll(text("--json"));
        return test::runProgram(Ctl::program(), options + words, Seconds(60)).output.toStdString();
    };
    const auto issued =
        test::runProgram(QFileInfo(Ctl::program()).dir().filePath(text("quorate-sandbox")),
                         {text("certificate"), text("--dir"), cluster.folder()});
    const QStringList files = QString::fromLocal8Bit(issued.output).trimmed().split(u'\n');
    ASSERT_EQ(files.size(), 2) << issued.errors.toStdString();
    const QString formerKey = cluster.folder() + text("/certificates/generated.key");
    EXPECT_THAT(say({text("cert"), text("list")}),
                testing::HasSubstr("All certificates are valid for at least"));
    EXPECT_THAT(say({text("cert"), text("check"), files.first(), formerKey}),
                testing::HasSubstr("generated.key does not belong to this certificate\n"
                                   "It is the key of the certificate in use."));
    const std::string replaced =
        say(QStringList{text("cert"), text("replace"), text("--yes")} + files);
    EXPECT_THAT(replaced, testing::HasSubstr("Ready to install\n"));
    EXPECT_THAT(replaced, testing::HasSubstr("The new certificate is installed\n"));
}

class CertificateWithSpare : public CertificateExchange {
protected:
    CertificateWithSpare()
        : CertificateExchange(1)
    {}
};

TEST_F(CertificateWithSpare, ANewcomerThatIsNotCoveredCausesAWarningButMayJoin)
{
    const auto replace = [this](const char* option) {
        return ctl.run(text("member replace node-1 node-4").split(u' ') << text(option));
    };
    ASSERT_TRUE(sandboxtest::eventually([&] { return replace("--dry-run").exitCode == 0; }));
    EXPECT_TRUE(
        replace("--dry-run").output.contains("certificate covers node-4.practice-mss.example"));
    order("members", {});
    ASSERT_EQ(with("replace", "members", {text("--yes")}).exitCode, 0);

    const char* warning = "does not cover node-4.practice-mss.example";
    const Said tried = replace("--dry-run");
    EXPECT_EQ(tried.exitCode, 0);
    EXPECT_TRUE(tried.output.contains(warning)) << tried.output.toStdString();
    const Said replaced = replace("--yes");
    EXPECT_EQ(replaced.exitCode, 0);
    EXPECT_TRUE(replaced.errors.contains(warning)) << replaced.errors.toStdString();
}

} // namespace
} // namespace quorate::ctltest
