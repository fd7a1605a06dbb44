// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Help.h"

#include "tests/support/ChildProcess.h"
#include "tests/support/Languages.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"

#include <QCoreApplication>
#include <QDirIterator>

namespace quorate::ctl {
namespace {

Result<Arguments> parsedLine(QString line)
{
    return Arguments::parse(QProcess::splitCommand(line.replace(u'\'', u'"')));
}

QString helpOf(const QString& line) { return helpText(parsedLine(line).value()); }

QStringList capturesIn(const QString& text, const QString& pattern)
{
    QStringList all;
    for (const auto& match : QRegularExpression(pattern).globalMatch(text)) {
        all.append(match.captured(1));
    }
    return all;
}

QStringList commandsIn(const QString& help)
{
    return capturesIn(help, uR"(\n  (?!help )([a-z][a-z-]*( [a-z][a-z-]*)?) )"_s);
}

TEST(Help, FitsOneScreenInEveryLanguage)
{
    const QString english = helpOf(u"--help"_s);
    test::Spoken language(test::germanTexts());
    QCoreApplication::installTranslator(&language);
    const QString german = helpOf(u"--help"_s);
    EXPECT_NE(german, english);
    for (const QString& help : {english, german}) {
        EXPECT_LE(help.count(u'\n'), 45);
        EXPECT_EQ(capturesIn(help, u"(.{81,})"_s), QStringList());
    }
}

TEST(Help, EveryEverydayCommandHasValidExamples)
{
    const QStringList names = commandsIn(helpOf(u"--help"_s));
    EXPECT_GE(names.size(), 15);
    for (const QString& name : names) {
        const QStringList examples =
            capturesIn(helpOf(u"help "_s + name), uR"(\n  quoratectl (.*))"_s);
        EXPECT_FALSE(examples.isEmpty()) << name.toStdString();
        for (const QString& example : examples) {
            const auto parsed = parsedLine(example);
            ASSERT_TRUE(parsed) << example.toStdString();
            EXPECT_EQ(parsed->command(), name);
        }
    }
}

TEST(Help, AllListsEveryCommand)
{
    const QString all = helpOf(u"help all"_s);
    const QStringList listed = commandsIn(all);
    for (const CommandSpec& command : commands()) {
        const QString name = test::text(command.words);
        const QString help = helpOf(u"help "_s + name);
        EXPECT_EQ(help, helpOf(name + u" --help"_s));
        EXPECT_TRUE(help.startsWith(u"quoratectl "_s + name));
        EXPECT_TRUE(listed.contains(name)) << command.words;
    }
    for (const OptionSpec& option : commonOptions()) {
        EXPECT_TRUE(all.contains(u"\n  %1 "_s.arg(test::text(option.name)))) << option.name;
    }
}

TEST(Help, TakesAGroupAndRejectsATypo)
{
    EXPECT_EQ(helpOf(u"help"_s), helpOf(u"--help"_s));
    EXPECT_EQ(helpOf(u"help cert"_s), helpOf(u"cert --help"_s));
    EXPECT_TRUE(helpOf(u"help clusters"_s).contains(u"clusters remove"));
    EXPECT_FALSE(parsedLine(u"node drain help"_s).value().has("--help"));
    const auto typo = parsedLine(u"help node drian"_s);
    ASSERT_FALSE(typo);
    EXPECT_EQ(typo.error().cure.english(), u"Did you mean quoratectl node drain?"_s);
}

/// The calls in inline code and code blocks, without what the shell takes for itself.
QStringList callsIn(QString page)
{
    QStringList code;
    bool isBlock = false;
    for (QString& part : page.remove(u"\\\n"_s).split(u"```"_s)) {
        code += isBlock ? part.split(u'\n') : capturesIn(part.replace(u'\n', u' '), u"`(.*?)`"_s);
        isBlock = !isBlock;
    }
    return capturesIn(
        code.join(u'\n'),
        uR"((?m)(?:^|[ /(])quoratectl +(?!quorate)([a-z-](?:"[^"\n]*"|'[^'\n]*'|(?!\.( |$)|, )[^\n#|<>);&"'])*))"_s);
}

/// A call may leave out its arguments, and the value of its last option.
bool isValidCall(const QString& call)
{
    if (call.startsWith(u"help")) {
        return parsedLine(call.section(QRegularExpression(u" [A-Z]"_s), 0, 0)).has_value();
    }
    return parsedLine(u"help %1 --help"_s.arg(call)).has_value();
}

TEST(Manual, AWrongCallIsFound)
{
    QStringList calls =
        callsIn(u"Use `quoratectl node\ndrian` or `quoratectl plan -o`.\n```sh\n"
                "$ quoratectl status \\\n--yes\nbin/quoratectl nodes # --no\n```"_s);
    EXPECT_EQ(calls.removeIf(isValidCall), 2);
    EXPECT_EQ(calls, QStringList({u"node drian"_s, u"status --yes"_s}));
}

TEST(Manual, CallsOnlyCommandsAndOptionsThatExist)
{
    QStringList pages{test::sourcePath(u"README.md"_s)};
    for (QDirIterator it(test::sourcePath(u"docs"_s), {u"*.md"_s}, QDir::Files,
                         QDirIterator::Subdirectories);
         it.hasNext();) {
        pages.append(it.next());
    }
    qsizetype valid = 0;
    for (const QString& page : pages) {
        QStringList calls = callsIn(test::textOfFile(page));
        valid += calls.removeIf(isValidCall);
        EXPECT_EQ(calls, QStringList()) << page.toStdString();
    }
    EXPECT_GT(valid, 100);
}

/// In the script, $0 is that file of installer/linux, and $1 is quoratectl.
QString printedByBash(const QString& script, const QString& file, const QStringList& more = {})
{
    const test::ProgramOutcome outcome = test::runProgram(
        u"bash"_s,
        QStringList{u"-uc"_s, script, test::sourcePath(u"installer/linux/"_s + file),
                    test::buildPath(u"bin/quoratectl"_s)}
            + more,
        Seconds(120));
    EXPECT_EQ(outcome.errors, QByteArray());
    return QString::fromUtf8(outcome.output).trimmed();
}

TEST(BashCompletion, OffersCommandsAndTheirOptions)
{
    const QString script = uR"(source "$0"; COMP_WORDS=("$@") COMP_CWORD=$(($# - 1))
        registered=($(complete -p quoratectl)); "${registered[-2]}" "$1"; echo "${COMPREPLY[*]}")"_s;
    for (const auto& [line, choices] : {std::pair{"up", "updates upgrade"},
                                        {"serv", "service"},
                                        {"backup t", "test"},
                                        {"he", "help"},
                                        {"help al", "alerts all"},
                                        {"help run take", "take-over"},
                                        {"upgrade --sh", "--sha256"},
                                        {"status --sh", ""},
                                        {"node drain a --yes --gr", "--grace"},
                                        {"status --js", "--json"},
                                        {"--cluster backup sta", "status"},
                                        {"--cluster = backup sta", "status"},
                                        {"--home ", ""},
                                        {"verify ", ""}}) {
        EXPECT_EQ(printedByBash(script, u"completion.bash"_s, test::text(line).split(u' ')),
                  test::text(choices))
            << line;
    }
}

TEST(BashCompletion, OffersProceduresAndSystems)
{
    const test::TempDir home;
    home.write(u"systems/etcd-mine/system.yaml"_s, "");
    const QString script = uR"(source "$0"; COMP_WORDS=("$@") COMP_CWORD=$(($# - 1))
        _quoratectl "$1"; echo "${COMPREPLY[*]}")"_s;
    for (const auto& [line, choices] : {std::pair{"plan --procedure galera-rest", "galera-restart"},
                                        {"plan --procedure = service-st", "service-start"},
                                        {"connect --system et", "etcd etcd-mine"},
                                        {"system new x --copy pat", "patroni"},
                                        {"system test et", "etcd etcd-mine"},
                                        {"system test etcd et", ""}}) {
        const QStringList words =
            QStringList{u"--home"_s, home.path()} + test::text(line).split(u' ');
        EXPECT_EQ(printedByBash(script, u"completion.bash"_s, words), test::text(choices)) << line;
    }
}

TEST(ManPage, HasEveryCommandAndTheGlobalOptions)
{
    const QString page = printedByBash(uR"("$0" "$1" 1.0 quorate | gzip -d)"_s, u"man-page.sh"_s);
    EXPECT_EQ(capturesIn(page, uR"(\n\.SS (.*))"_s), commandsIn(helpOf(u"help all"_s)));
    EXPECT_TRUE(page.contains(uR"(\-\-home DIR)"));
}

} // namespace
} // namespace quorate::ctl
