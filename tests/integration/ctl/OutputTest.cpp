// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/log/LogFile.h"
#include "tests/integration/ctl/Ctl.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"

#include <QDir>
#include <QJsonArray>

namespace quorate::ctltest {
namespace {

using test::text;

/// `quoratectl … > FILE` on a full disk leaves an empty file: a script must not go on with it.
TEST(CtlOutput, whatDoesNotArriveIsNoSuccess)
{
    const test::TempDir home;
    for (const auto& [command, code] : {std::pair("procedures", 1), std::pair("status", 3)}) {
        const test::ProgramOutcome outcome = test::runProgram(
            text("/bin/sh"),
            {text("-c"), text("exec \"$0\" --home \"$1\" --json %1 > /dev/full").arg(text(command)),
             Ctl::program(), home.path()},
            Seconds(30));
        EXPECT_EQ(outcome.exitCode, code) << command;
        EXPECT_TRUE(outcome.errors.contains("write to standard output"))
            << outcome.errors.toStdString();
    }
}

/// As with `quoratectl … | head`. The pipe has lost its reader before the program starts.
TEST(CtlOutput, aReaderThatLeavesGetsNoMessage)
{
    const test::TempDir home;
    const test::ProgramOutcome outcome = test::runProgram(
        text("/bin/sh"),
        {text("-ec"),
         text(R"(cd "$1"; mkfifo pipe; exec 3<>pipe >pipe 3<&-; exec "$0" --home home procedures)"),
         Ctl::program(), home.path()},
        Seconds(30));
    EXPECT_EQ(outcome.exitCode, 1);
    EXPECT_EQ(outcome.errors.toStdString(), "");
}

TEST(CtlOutput, aReportOnAFullDiskIsNoSuccess)
{
    const test::TempDir home;
    const QString csv =
        home.write(text("use.csv"),
                   "product,user,start,end\ncad,ann,2026-01-05T08:00:00Z,2026-01-05T09:00:00Z\n");
    const test::ProgramOutcome outcome =
        test::runProgram(text("/bin/sh"),
                         {text("-c"),
                          text(R"("$0" --home "$1" meter import "$2" && )"
                               R"("$0" --home "$1" meter report --pdf > /dev/full)"),
                          Ctl::program(), home.path(), csv},
                         Seconds(30));
    EXPECT_EQ(outcome.exitCode, 1);
    EXPECT_TRUE(outcome.errors.contains("write to standard output"))
        << outcome.errors.toStdString();
}

TEST(CtlOutput, usageDataIsNotTranslated)
{
    const test::TempDir home;
    const QString csv = home.write(
        text("use.csv"),
        "product,user,start,end\ncad,Wait until noon,2026-01-05T08:00:00Z,2026-01-05T09:00:00Z\n");
    const test::ProgramOutcome outcome =
        test::runProgram(text("/bin/sh"),
                         {text("-c"),
                          text(R"("$0" --home "$1" meter import "$2" && )"
                               R"(LC_ALL=de_DE.UTF-8 "$0" --home "$1" meter sessions)"),
                          Ctl::program(), home.path(), csv},
                         Seconds(30));
    EXPECT_TRUE(outcome.output.contains("Benutzer")) << outcome.output.toStdString();
    EXPECT_TRUE(outcome.output.contains("Wait until noon"));
}

test::ProgramOutcome inHome(const QString& home, const QStringList& words)
{
    return test::runProgram(Ctl::program(), QStringList{text("--home"), home} + words, Seconds(60));
}

QByteArray logOf(const test::TempDir& home)
{
    QByteArray all;
    for (const QFileInfo& file : QDir(log::folderOf(home.path())).entryInfoList(QDir::Files)) {
        all += home.read(QDir(home.path()).relativeFilePath(file.filePath()));
    }
    return all;
}

TEST(CtlOutput, statusWithoutAClusterSuggestsConnect)
{
    const test::TempDir home;
    const auto outcome = inHome(home.path(), {text("status")});
    EXPECT_EQ(outcome.exitCode, 3);
    EXPECT_TRUE(outcome.errors.contains("quoratectl connect")) << outcome.errors.toStdString();
}

TEST(CtlOutput, theLogHasTheCommandAndItsErrorButNoArguments)
{
    const test::TempDir home;
    EXPECT_EQ(
        inHome(home.path(), {text("cert"), text("show"), home.path(text("none.pem"))}).exitCode, 1);
    EXPECT_TRUE(QDir(home.path()).isEmpty()) << "cert show needs no home";

    const auto refused = inHome(home.path(), {text("redeploy"), text("deployment"), text("hunter2"),
                                              text("--user=hunter3")});
    EXPECT_TRUE(refused.errors.contains("hunter2"));
    for (const char* address :
         {"https://admin:p@hunter4/x@127.0.0.1:1", "https://127.0.0.1:1#hunter5@127.0.0.1:1"}) {
        const QByteArray said = inHome(home.path(), {text("connect"), text(address)}).errors;
        EXPECT_TRUE(said.contains("Remove the user name") && !said.contains("hunter"))
            << said.toStdString();
    }
    EXPECT_FALSE(refused.errors.contains("exit=2"));
    const auto verbose =
        inHome(home.path(), {text("simulate"), home.path(text("none.yaml")), text("--verbose")});
    EXPECT_TRUE(verbose.errors.contains("exit=1")) << verbose.errors.toStdString();

    const QByteArray logged = logOf(home);
    EXPECT_TRUE(logged.contains("command=\"redeploy\" exit=2")) << logged.toStdString();
    EXPECT_TRUE(logged.contains("none.yaml")) << logged.toStdString();
    EXPECT_FALSE(logged.contains("hunter")) << logged.toStdString();
}

TEST(CtlOutput, aSupportBundleIsWrittenEvenIfTheStoreIsDamaged)
{
    const test::TempDir home;
    home.write(text("quorate.db"), QByteArray(4096, 'x'));
    const QString zip = home.path(text("bundle.zip"));
    const Said said =
        saidOf(inHome(home.path(), {text("support-bundle"), text("--json"), text("-o"), zip}));
    EXPECT_EQ(said.exitCode, 0) << said.errors.toStdString();
    EXPECT_EQ(said.last().value(text("file")).toString(), zip);
    EXPECT_FALSE(said.last().value(text("contents")).toArray().isEmpty());
    EXPECT_TRUE(home.read(text("bundle.zip")).startsWith("PK"));
    EXPECT_EQ(inHome(home.path(), {text("support-bundle"), text("-o"), text("-")}).exitCode, 2);
}

TEST(CtlOutput, aFindingThatNeedsNoConsentIsANote)
{
    PracticeCluster cluster(text("mss"), 3, kSpeed);
    ASSERT_TRUE(cluster.isUp());
    Ctl ctl(cluster);
    const QString package = cluster.package(text("14.2.0"));
    const QString plan = ctl.plan(package);
    const QByteArray planned =
        inHome(ctl.home(), {text("plan"), text("--procedure=mss-appliance"), text("--package"),
                            package, text("-o"), plan + text(".2")})
            .output;
    EXPECT_TRUE(planned.contains("  note no-spare-voter: ")) << planned.toStdString();
}

TEST(SandboxCommandLine, takesJoinedAndEmptyValuesAndNamesMistakes)
{
    const auto said = [](const QString& line) {
        const auto outcome = test::runProgram(PracticeCluster::program(), line.split(u' '));
        return (outcome.output + outcome.errors).toStdString();
    };
    const test::TempDir folder;
    EXPECT_THAT(said(text("activation --title= --product=a --version 1.0.0 -o=") + folder.path()),
                testing::StartsWith(folder.path().toStdString()));
    EXPECT_THAT(said(text("activation -out")), testing::HasSubstr("Unknown option 'out'"));
    EXPECT_THAT(said(text("down --dir")), testing::HasSubstr("Missing value after '--dir'"));
    EXPECT_THAT(said(text("fault -- --off")), testing::HasSubstr("--dir is needed"));
}

} // namespace
} // namespace quorate::ctltest
