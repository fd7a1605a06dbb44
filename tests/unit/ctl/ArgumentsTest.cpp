// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Test.h"

#include "app/quoratectl/Arguments.h"
#include "app/quoratectl/Help.h"
#include "app/quoratectl/commands/PackageOptions.h"
#include "app/quoratectl/commands/RunCommands.h"
#include "core/base/PlainFile.h"
#include "tests/support/Environment.h"
#include "tests/support/TempDir.h"

#include <map>

namespace quorate::ctl {
namespace {

using test::text;

QString refusalOf(const QStringList& words)
{
    const auto parsed = Arguments::parse(words);
    return parsed ? QString() : parsed.error().message.english();
}

QStringList wordsOf(const char* line) { return QString::fromUtf8(line).split(u' '); }

Arguments accepted(const char* line)
{
    const auto parsed = Arguments::parse(wordsOf(line));
    EXPECT_TRUE(parsed.has_value()) << line;
    return parsed.value_or(Arguments());
}

TEST(CommandLine, OptionsMayStandAnywhere)
{
    const Arguments arguments = accepted("--grace 5 node --yes drain status --limit=7");
    EXPECT_EQ(arguments.command(), text("node drain"));
    EXPECT_EQ(arguments.positionals(), wordsOf("status"));
    EXPECT_EQ(arguments.value("--grace"), text("5"));
    EXPECT_EQ(arguments.value("--limit"), text("7"));
    EXPECT_TRUE(arguments.has("--yes"));
}

TEST(CommandLine, ValuesAndArgumentsArriveUnchanged)
{
    EXPECT_EQ(accepted("plan --param= --param --json --param -5 --param -- --param --a= "
                       "--param=a=b --param [a,b] --param -out --param Köln")
                  .values("--param"),
              wordsOf(" --json -5 -- --a= a=b [a,b] -out Köln"));
    EXPECT_EQ(accepted("cert trust [::1] ++ - Сервер").positionals(), wordsOf("[::1] ++ - Сервер"));
    EXPECT_EQ(accepted("cert rollback --for a --cluster b --for=c").values("--cluster"),
              wordsOf("a b c"));
}

TEST(CommandLine, TwoDashesEndTheOptions)
{
    const Arguments arguments = accepted("cert show a -- --json -x.pem --days= --");
    EXPECT_EQ(arguments.positionals(), wordsOf("a --json -x.pem --days= --"));
    EXPECT_FALSE(arguments.json());
}

TEST(CommandLine, AMistakeIsNamed)
{
    for (const auto& [line, refusal] : std::map<std::string, const char*>{
             {"status --wach=1", "Unknown option --wach"},
             {"cert request -out a.csr", "Unknown option -out"},
             {"status -5", "Unknown option -5"},
             {"status --=", "Unknown option --"},
             {"status ---json", "Unknown option ---json"},
             {"plan -o", "-o needs FILE"},
             {"node drain a --yes=false", "--yes takes no value"},
             {"node drain a --yes=", "--yes takes no value"},
             {"node drain a --grace", "--grace needs SECONDS"},
             {"cert rollback --for", "--for needs CLUSTER"},
             {"status --yes", "status has no option --yes"},
             {"status now", "status takes no more arguments"},
             {"node drain", "node drain needs NODE"},
             {"node drian a", "Unknown command \"node drian a\""},
         }) {
        EXPECT_EQ(refusalOf(wordsOf(line.c_str())), text(refusal));
    }
}

TEST(CommandLine, AnUnknownCommandGetsASuggestionOrTheCommandsOfItsGroup)
{
    for (const auto& [line, remedy] : std::map<std::string, const char*>{
             {"stauts", "Did you mean quoratectl status?"},
             {"node drian a", "Did you mean quoratectl node drain?"},
             {"metr import a", "Did you mean quoratectl meter import?"},
             {"metr", "Did you mean quoratectl meter?"},
             {"restore latest", "Did you mean quoratectl backup restore?"},
             {"meter", "retention"},
             {"meter frobnicate", "The commands of quoratectl meter are: "},
             {"frobnicate", "See quoratectl --help"},
         }) {
        const auto parsed = Arguments::parse(wordsOf(line.c_str()));
        ASSERT_FALSE(parsed) << line;
        EXPECT_THAT(parsed.error().cure.english().toStdString(), testing::HasSubstr(remedy));
    }
    EXPECT_EQ(refusalOf(wordsOf("meter")), text("meter needs a command"));
}

TEST(CommandLine, TheHelpOfAGroupListsOnlyItsCommands)
{
    const QString meter = helpText(accepted("meter --help"));
    EXPECT_TRUE(meter.contains(u"meter retention"));
    EXPECT_FALSE(meter.contains(u"cert verify"));
    EXPECT_TRUE(helpText(accepted("--help cert")).contains(u"cert verify"));
    EXPECT_FALSE(helpText(accepted("cluster --help")).contains(u"clusters remove"));
    EXPECT_TRUE(helpText(accepted("meter report --help")).startsWith(u"quoratectl meter report"));
    EXPECT_EQ(helpText(accepted("frobnicate --help")), helpText(accepted("--help")));
}
/// An option may stand before its command, so it is read before the command is known.
TEST(CommandLine, CommandsAgreeOnWhichOptionsTakeAValue)
{
    std::map<std::string, bool> isSwitch;
    for (const CommandSpec& command : commands()) {
        for (const auto& options : {commonOptions(), command.options}) {
            for (const OptionSpec& option : options) {
                const bool here = *option.value == '\0';
                EXPECT_EQ(isSwitch.try_emplace(option.name, here).first->second, here)
                    << command.words << ' ' << option.name;
            }
        }
    }
}

TEST(CommandLine, WhatRunShowOffersIsACommand)
{
    using enum run::RunCommand;
    for (const auto offer :
         {Resume, Pause, Cancel, RetryStep, SkipStep, ConfirmDone, ConfirmNotDone}) {
        EXPECT_EQ(refusalOf({text("run"), verbOf(offer)}), QString());
    }
}

TEST(CommandLine, NoFileIsWrittenTwiceOrOverWhatIsRead)
{
    const test::TempDir folder;
    const QStringList board{text("cert"), text("list"), text("--table"), folder.path(text("s"))};
    EXPECT_TRUE(refusalOf(board + QStringList{text("--calendar"), folder.path(text("./s"))})
                    .contains(text("Two outputs would be written")));
    EXPECT_EQ(refusalOf(board + QStringList{text("--calendar"), folder.path(text("t"))}),
              QString());
    EXPECT_EQ(refusalOf(board + QStringList{text("--list"), folder.path(text("s"))}), QString())
        << "it is not there";
    folder.write(text("s"), "a.example.org:443\n");
    EXPECT_TRUE(refusalOf(board + QStringList{text("--list"), folder.path(text("./s"))})
                    .contains(text("would overwrite the input file")));
    EXPECT_TRUE(
        refusalOf(QStringList{text("--table"), text("first"), text("--list"), board.last()} + board)
            .contains(text("would overwrite the input file")))
        << "the last value counts";
}

TEST(CommandLine, ANodeIsNotReadAsAVersion)
{
    EXPECT_EQ(planRequestOf(accepted("switchover --to db-2")).value().to, QString());
    EXPECT_EQ(upgradeRequestOf(accepted("upgrade --to 3.5")).value().to, text("3.5"));
    EXPECT_EQ(upgradeRequestOf(accepted("plan --to 3.5")).value().to, text("3.5"));
}

TEST(CommandLine, ADashIsStandardOutput)
{
    const QStringList plan{text("plan"), text("-o")};
    EXPECT_EQ(Arguments::parse(plan + QStringList{text("-")})->outputFile(), QString());
    EXPECT_EQ(Arguments::parse(plan + QStringList{text("p.yaml")})->outputFile(), text("p.yaml"));
    EXPECT_TRUE(refusalOf({text("cert"), text("list"), text("--table"), text("-"),
                           text("--calendar"), text("-")})
                    .contains(text("Two outputs would be written")));
}

} // namespace
} // namespace quorate::ctl
