// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/integration/ctl/Ctl.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"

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
        EXPECT_TRUE(outcome.errors.contains("written to standard output"))
            << outcome.errors.toStdString();
    }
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
    EXPECT_TRUE(outcome.errors.contains("written to standard output"))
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

} // namespace
} // namespace quorate::ctltest
