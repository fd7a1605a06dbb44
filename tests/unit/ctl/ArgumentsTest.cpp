// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Test.h"

#include "app/quoratectl/Arguments.h"
#include "tests/support/TempDir.h"

namespace quorate::ctl {
namespace {

using test::text;

QString refusalOf(const QStringList& words)
{
    const auto parsed = Arguments::parse(words);
    return parsed ? QString() : parsed.error().message;
}

TEST(CommandLine, NoFileIsWrittenTwiceOrOverWhatIsRead)
{
    const test::TempDir folder;
    const QStringList board{text("cert"), text("board"), text("--table"), folder.path(text("s"))};
    EXPECT_TRUE(refusalOf(board + QStringList{text("--calendar"), folder.path(text("./s"))})
                    .endsWith(text("would be written twice")));
    EXPECT_EQ(refusalOf(board + QStringList{text("--calendar"), folder.path(text("t"))}),
              QString());
    EXPECT_EQ(refusalOf(board + QStringList{text("--list"), folder.path(text("s"))}), QString())
        << "it is not there";
    folder.write(text("s"), "a.example.org:443\n");
    EXPECT_TRUE(refusalOf(board + QStringList{text("--list"), folder.path(text("./s"))})
                    .endsWith(text("would be overwritten by its own output")));
}

TEST(CommandLine, ADashIsStandardOutput)
{
    const QStringList plan{text("plan"), text("-o")};
    EXPECT_EQ(Arguments::parse(plan + QStringList{text("-")})->outputFile(), QString());
    EXPECT_EQ(Arguments::parse(plan + QStringList{text("p.yaml")})->outputFile(), text("p.yaml"));
    EXPECT_TRUE(refusalOf({text("cert"), text("board"), text("--table"), text("-"),
                           text("--calendar"), text("-")})
                    .endsWith(text("would be written twice")));
}

} // namespace
} // namespace quorate::ctl
