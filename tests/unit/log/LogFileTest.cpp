// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/log/LogFile.h"

#include "core/base/Log.h"
#include "core/log/Redact.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"

#include <QDir>
#include <QLockFile>
#include <QProcess>

#ifdef Q_OS_UNIX
#include <sys/resource.h>
#endif

#include <csignal>
#include <thread>

namespace quorate::log {
namespace {

using test::text;
using testing::HasSubstr;
using testing::Not;

class LogFiles : public testing::Test {
protected:
    [[nodiscard]] std::string read(const char* name = "logs/quorate.log") const
    {
        return home.read(text(name)).toStdString();
    }

    test::TempDir home;
};

TEST(AddressWithoutScheme, LosesItsPassword)
{
    EXPECT_EQ(log::redacted(u"\"admin:Zebra9@node\" is not an address"_s),
              u"\"admin:[redacted]@node\" is not an address"_s);
}

TEST_F(LogFiles, AChildProcessDoesNotInheritTheFile)
{
    const LogFile file(home.path(), text("quorate"), false);
    qCInfo(gate) << "opens the file";
    QProcess child;
    child.start(text("ls"), {text("-l"), text("/dev/fd/")});
    ASSERT_TRUE(child.waitForFinished());
    const std::string open = child.readAllStandardOutput().toStdString();
    EXPECT_THAT(open, HasSubstr("pipe"));
    EXPECT_THAT(open, Not(HasSubstr("quorate.log")));
}

TEST_F(LogFiles, ALineIsOnDiskAtOnceAndCannotForgeAnother)
{
    const LogFile file(home.path(), text("quorate"), false);
    EXPECT_FALSE(QFile::exists(folderOf(home.path()))) << "opened lazily";
    qCInfo(gate).noquote() << text("node-1\n2026-01-01T00:00:00.000Z 1 info gate: yes\x1b[2J {}");
    qCDebug(gate) << "detail";
    EXPECT_THAT(read(), testing::MatchesRegex(
                            "[^\n]* info app: quorate [^\n]*\n"
                            "[-0-9]+T[0-9:.]+Z [0-9]+ info gate: node-1[^\n\x1b]*\\{\\}\n"));
}

TEST_F(LogFiles, OnlyVerboseReachesTheTerminal)
{
    for (const bool verbose : {false, true}) {
        testing::internal::CaptureStderr();
        {
            const LogFile file(home.path(), text("quorate"), verbose);
            qCDebug(run) << "detail";
            failure(makeError(ErrorKind::Storage, text("no-room"), text("The disk is full")));
        }
        const std::string terminal = testing::internal::GetCapturedStderr();
        EXPECT_THAT(read(), HasSubstr("warning error: [storage, no-room] The disk is full"));
        EXPECT_EQ(read().find("debug run: detail") != std::string::npos, verbose);
        EXPECT_EQ(terminal.find("debug run: detail") != std::string::npos, verbose);
        EXPECT_EQ(terminal.empty(), !verbose);
    }
}

TEST_F(LogFiles, QtsOwnMessagesAreLoggedAndPassedOn)
{
    static QStringList passedOn;
    const QtMessageHandler previous = qInstallMessageHandler(
        [](QtMsgType, const QMessageLogContext&, const QString& said) { passedOn.append(said); });
    {
        const LogFile file(home.path(), text("quorate"), false);
        qWarning("from Qt");
        qCWarning(http) << "ours";
    }
    qCWarning(http) << "without a log";
    qInstallMessageHandler(previous);
    EXPECT_THAT(read(), HasSubstr("warning default: from Qt"));
    EXPECT_EQ(std::exchange(passedOn, {}), QStringList{text("from Qt")});
}

TEST_F(LogFiles, RotatePrivatelyAndPollsPushNothingElseOut)
{
    const LogFile file(home.path(), text("quorate"), false);
    qCInfo(run) << "last night";
    const QString filler(3000, u'.');
    for (int line = 0; line < 4000; ++line) {
        qCInfo(poll) << filler;
    }
    EXPECT_THAT(read(), HasSubstr("last night"));
    QFileInfoList all = QDir(folderOf(home.path())).entryInfoList({text("*.log")});
    ASSERT_EQ(all.size(), 3);
    all.append(QFileInfo(folderOf(home.path())));
    for (const QFileInfo& each : std::as_const(all)) {
        EXPECT_LE(each.size(), 5 * 1024 * 1024);
        EXPECT_FALSE(each.permissions().testAnyFlags(QFile::ReadGroup | QFile::ReadOther))
            << each.fileName().toStdString();
    }
}

TEST_F(LogFiles, ASecondWriterHasItsOwnFileAndThreadsLoseNothing)
{
    QLockFile other(home.write(text("logs/quorate.log"), "theirs\n").chopped(3) + text("lock"));
    ASSERT_TRUE(other.tryLock());
    const LogFile file(home.path(), text("quorate"), false);
    const auto write = [] {
        for (int line = 0; line < 200; ++line) {
            qCInfo(http) << "ours";
        }
    };
    std::thread beside(write);
    write();
    beside.join();
    EXPECT_EQ(read(), "theirs\n");
    EXPECT_EQ(home.read(text("logs/quorate-2.log")).count("http: ours\n"), 400);
}

TEST_F(LogFiles, ThatCannotBeWrittenAreSkippedUntilTheyCan)
{
    const QString later = home.path(text("later"));
    const LogFile file(later, text("quorate"), false);
    qCInfo(run) << "no home";
    EXPECT_FALSE(QFile::exists(later));
    const QString obstacle = home.write(text("later/logs"), "a file");
    qCInfo(run) << "no folder";
    QFile::remove(obstacle);
    QDir().mkpath(obstacle + text("/quorate.log"));
    qCInfo(run) << "no file";
    QDir().rmdir(obstacle + text("/quorate.log"));
    qCInfo(run) << "at last";
    EXPECT_THAT(read("later/logs/quorate.log"), HasSubstr("at last"));
}

#ifdef Q_OS_UNIX
TEST_F(LogFiles, CarryOnAfterTheDiskWasFull)
{
    const LogFile file(home.path(), text("quorate"), false);
    qCInfo(run) << "before";
    rlimit usual{};
    ASSERT_EQ(getrlimit(RLIMIT_FSIZE, &usual), 0);
    const rlimit full{.rlim_cur = 0, .rlim_max = usual.rlim_max};
    const auto handler = std::signal(SIGXFSZ, SIG_IGN);
    setrlimit(RLIMIT_FSIZE, &full);
    qCInfo(run) << "dropped";
    qCInfo(run) << "dropped";
    setrlimit(RLIMIT_FSIZE, &usual);
    std::signal(SIGXFSZ, handler);
    qCInfo(run) << "after";
    EXPECT_THAT(read(),
                testing::AllOf(HasSubstr("before"), Not(HasSubstr("dropped")), HasSubstr("after")));
}
#endif

TEST_F(LogFiles, APollIsInTheMainLogOnlyWhenItsOutcomeChanges)
{
    const LogFile file(home.path(), text("quorate"), false);
    const Call call{.what = text("GET https://a/health"), .readsOnly = true};
    for (const int status : {200, 200, 503, 503, 503, 200, 200}) {
        call.answered(status, status == 200, Millis(7));
    }
    EXPECT_THAT(read(),
                testing::MatchesRegex(".*\n[^\n]* warning http: .status 503, 7 ms. GET[^\n]*\n"
                                      "[^\n]* info http: .status 200[^\n]*\n"));
    EXPECT_EQ(home.read(text("logs/quorate.log")).count("/health"), 2);
    EXPECT_EQ(home.read(text("logs/quorate-polls.log")).count("/health"), 5);
}

TEST(Redaction, RemovesSecrets)
{
    for (const char* line :
         {"https://ops:hunter2@proxy:3128/", "socks5://ops:a@hunter2@proxy",
          "http://ops:hunter2/a@proxy", "https://a/b?sig=hunter2",
          "Authorization: Bearer hunter2hunter2", "Authorization: Basic hunter2hunter2",
          "PGPASSWORD='a hunter2' psql", R"({"token": "hunter2"})", "password: hunter2",
          "etcdctl --password hunter2", "curl -u ops:hunter2 https://a",
          "eyJhbGciOiJub25l.hunter2.x", "-----BEGIN EC PRIVATE KEY-----\nhunter2",
          "The alert command page failed: hunter2",
          "\"http://a/hunter2\" is not a valid HTTPS address"}) {
        EXPECT_THAT(redacted(text(line)).toStdString(), Not(HasSubstr("hunter2")));
    }
}

TEST(Redaction, KeepsOrdinaryText)
{
    for (const char* line :
         {"GET https://node-1:443/api/v1/namespaces/a/secrets/tls", "The password was not accepted",
          "Cannot read the token: Permission denied", "act by ops@laptop",
          "journalctl -u etcd -n 5",
          "The credential plug-in login cannot be started: No such file"}) {
        EXPECT_EQ(redacted(text(line)), text(line));
    }
}

} // namespace
} // namespace quorate::log
