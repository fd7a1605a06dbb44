// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/PlainFile.h"
#include "core/platform/feature/Trials.h"
#include "core/system/Library.h"
#include "tests/unit/system/LocalHosts.h"

#include <QDirIterator>

namespace quorate::platform::described {
namespace {

class FormatTwo : public LocalHosts {
protected:
    static QByteArray with(const QByteArray& more)
    {
        return definitionText(more).replace("format: 1", "format: 2");
    }
};

TEST_F(FormatTwo, AMisspeltVariableStopsTheScriptButNotInFormatOne)
{
    const QByteArray action = "actions: {resume: {run: 'echo /var/$prot/'}}";
    EXPECT_EQ(codeOf(carryOut(*open(with(action)), act::Resume{})), u"command-failed"_s);
    EXPECT_EQ(carryOut(*open(definitionText(action)), act::Resume{}, u"2"_s).state,
              OperationStatus::State::Succeeded);
}

TEST_F(FormatTwo, AScriptCarriesOnlyTheFunctionsThatItCalls)
{
    const QByteArray yaml = with("actions: {go: {run: outer}}");
    const QByteArray functions =
        "# x\nouter() {\n  # not spare\n  inner\n}\ninner() { echo 1; }\nspare() (\n  :\n)\n";
    const auto first = systems::parseDefinition(yaml, {}, {{.text = functions}});
    ASSERT_TRUE(first.has_value());
    const auto [script, used] = systems::unlinked(first->actions.at(u"go"_s).run.text);
    EXPECT_EQ(script, u"outer"_s);
    EXPECT_EQ(used,
              QStringList({u"outer() {\n  # not spare\n  inner\n}"_s, u"inner() { echo 1; }"_s}));
    EXPECT_TRUE(systems::commandsText(*first).contains(u"inner() { echo 1; }"));
    EXPECT_NE(
        systems::parseDefinition(yaml, {}, {{.text = QByteArray(functions).replace('1', '2')}})
            .value()
            .digest,
        first->digest);
    const auto stray =
        systems::parseDefinition(yaml, {}, {{u"functions.sh"_s, functions + "echo stray\n"}});
    ASSERT_FALSE(stray.has_value());
    EXPECT_TRUE(stray.error().message.english().contains(u"functions.sh:10:1"));
}

TEST_F(FormatTwo, TheShippedLibraryIsReadWhole)
{
    const auto files = QDir(u":/quorate/standard"_s).entryInfoList({u"*.sh"_s});
    ASSERT_FALSE(files.isEmpty());
    for (const QFileInfo& file : files) {
        procedure::yaml::Report report;
        systems::Library().add(readPlainFile(file.filePath(), file.size()).value(), report);
        EXPECT_EQ(report.error.value_or(Error{}).message.english(), QString())
            << qPrintable(file.fileName());
    }
}

class SharedAnswers : public LocalHosts {
protected:
    static QByteArray polling(const QByteArray& answers, const QByteArray& more = {})
    {
        return definitionText(more, "{ready: true, version: \"1\"}", answers)
            .replace("format: 1", "format: 2");
    }

    /// "STATUS|TEXT|ERROR" of the answer a, which has the script, and of b and c.
    QStringList printedBy(const QByteArray& script)
    {
        const auto platform = open(
            polling("c: {from: a}, b: {from: a}, z: {run: echo own}, a: {run: '" + script + "'}"));
        const Trial trial = test::waitFor(platform->offered<Trials>().value()->trial(a)).value();
        EXPECT_EQ(trial.answers.keys(), QStringList({u"a"_s, u"b"_s, u"c"_s, u"z"_s}));
        EXPECT_EQ(trial.answers[u"z"][u"text"].toString(), u"own\n"_s);
        QStringList all;
        for (const QString& name : {u"a"_s, u"b"_s, u"c"_s}) {
            const QJsonValue answer = trial.answers[name];
            const int status = answer[u"status"].toInt(-1);
            EXPECT_EQ(answer[u"ok"].toBool(), status == 0);
            all.append(u"%1|%2|%3"_s.arg(QString::number(status), answer[u"text"].toString(),
                                         answer[u"error"].toString()));
        }
        return all;
    }
};

TEST_F(SharedAnswers, EachHasItsOwnStatusTextAndError)
{
    EXPECT_EQ(printedBy("echo 1; echo x >&2; next_answer 3 c; printf 2; next_answer 0 b; "
                        "echo y >&2; exit 4"),
              QStringList({u"3|1\n|x"_s, u"4||y"_s, u"0|2|"_s}));
}

TEST_F(SharedAnswers, OneThatIsNotReachedEndsAsTheScriptDid)
{
    EXPECT_EQ(printedBy("echo x >&2; next_answer 0 b; printf 2; die y"),
              QStringList({u"0||x"_s, u"1|2|y"_s, u"1||y"_s}));
}

TEST_F(SharedAnswers, ALongErrorStaysWithItsAnswer)
{
    const QStringList all = printedBy("echo x >&2; next_answer 1 b; seq 5000 >&2; next_answer 2 c");
    EXPECT_EQ(all.first(), u"1||"_s);
    EXPECT_TRUE(all.at(1).endsWith(u"\n5000"));
    EXPECT_EQ(all.last(), u"0||"_s);
}

TEST_F(SharedAnswers, AllFailIfTheOutputCannotBeDivided)
{
    for (const auto& [script, reason] : std::vector<std::pair<QByteArray, QString>>{
             {"next_answer 0 z", u"\"next_answer 0 z\" needs"_s},
             {"next_answer 0 b; next_answer 0 b", u"\"next_answer 0 b\" needs"_s},
             {"next_answer fine b", u"\"next_answer fine b\" needs"_s},
             {"next_answer 0 b; seq 300000", u"The output exceeds 1 MiB"_s}}) {
        for (const QString& answer : printedBy(script)) {
            EXPECT_TRUE(answer.startsWith(u"-1||"_s + reason)) << qPrintable(answer);
        }
    }
}

TEST_F(SharedAnswers, MustNameAScriptThatPrintsThem)
{
    const QByteArray good = "a: {run: next_answer 0 b}, b: {from: a}";
    for (const auto& [yaml, reason] : std::vector<std::pair<QByteArray, const char*>>{
             {polling("b: {from: a}"), "must name another answer"},
             {polling("b: {from: b}"), "must name another answer"},
             {polling(good + ", c: {from: b}"), "must name another answer"},
             {polling("a: {request: {url: 'http://h/'}}, b: {from: a}"),
              "must name another answer"},
             {polling("a: {run: id}, b: {from: a}"), "never calls next_answer"},
             {polling(good + ", c: {from: a, run: id}"), "cannot be combined"},
             {polling(good, "ssh: {shell: bare}"), "requires a POSIX shell"},
             {polling(good).replace("format: 2", "format: 1"), "from"}}) {
        const auto read = systems::parseDefinition(yaml, {});
        ASSERT_FALSE(read.has_value()) << yaml.constData();
        EXPECT_THAT(read.error().message.english().toStdString(), testing::HasSubstr(reason));
    }
}

TEST_F(FormatTwo, ASecretReachesAJobWithoutTheDiskOrArguments)
{
    const QByteArray secret = "hunter2 '$x\n.";
    replies = {secret};
    write("expected", secret);
    const auto platform = open(with(R"yaml(
settings: [{id: password, secret: true, env: DB_PWD}, {id: token, secret: true, optional: true}]
actions:
  resume:
    run: |
      test -z "$token"
      printf %s "$DB_PWD" | cmp - "$HOST/../expected"
      cat /proc/$$/cmdline /proc/$PPID/cmdline >"$HOST/arguments" || :
  drain: {run: 'printf "<%s>" "$password"'}
)yaml"));
    EXPECT_EQ(carryOut(*platform, act::Resume{}).state, OperationStatus::State::Succeeded);
    QByteArray disk;
    for (QDirIterator files(path("a"), QDir::Files, QDirIterator::Subdirectories);
         files.hasNext();) {
        disk += readPlainFile(files.next(), 1'000'000).value_or(QByteArray());
    }
    EXPECT_TRUE(disk.contains("DB_PWD"));
    EXPECT_FALSE(disk.contains("hunter2"));
    carryOut(*platform, act::Drain{}, u"2"_s);
    EXPECT_TRUE(test::waitUntil([&] { return follow(*platform, u"2"_s).output == u"<***>"; }));
    EXPECT_EQ(prompts.size(), 1U);
}

TEST_F(FormatTwo, ADeclinedSecretIsNotAskedForAtEveryPoll)
{
    const auto platform = open(with("settings: [{id: password, secret: true, env: DB_PWD}]"));
    for (const NodeId& node : {a, b, a}) {
        EXPECT_FALSE(test::waitFor(platform->observe(node, {})).has_value());
    }
    EXPECT_EQ(prompts.size(), 1U);
}

TEST_F(FormatTwo, ASecretThatNobodyEntersIsNamedWithTheFaultOfTheKeychain)
{
    opening.findSecret = [](const QString&) {
        return ready<ssh::SecretPtr>(
            fail(ErrorKind::Storage, u"keychain-locked"_s, u"The keychain is locked"_s));
    };
    const auto platform = open(with("settings: [{id: password, secret: true, env: DB_PWD}]"));
    const Error error = test::waitFor(platform->observe(a, {})).error();
    EXPECT_EQ(error.kind, ErrorKind::Unauthorized);
    EXPECT_TRUE(error.message.english().contains(u"\"password\""));
    EXPECT_TRUE(error.message.english().contains(u"The keychain is locked"));
}

TEST_F(FormatTwo, AnActionRunsOnAnotherHostWithoutTheNodesSecrets)
{
    QDir().mkpath(path("lb"));
    const QByteArray yaml = with(R"yaml(
settings: [{id: balancer}, {id: password, secret: true, env: DB_PWD}]
actions: {drain: {host: $balancer, run: 'echo "$node${DB_PWD-}" >>"$HOST/drained"'}}
)yaml");
    EXPECT_EQ(carryOut(*open(yaml, {{u"balancer"_s, u"lb"_s}}), act::Drain{}).state,
              OperationStatus::State::Succeeded);
    EXPECT_TRUE(carryOut(*open(yaml), act::Drain{}, u"2"_s)
                    .message.english()
                    .startsWith(u"Nothing was run"));
    EXPECT_EQ(codeOf(carryOut(*open(yaml, {{u"balancer"_s, u"-oX=y"_s}}), act::Drain{}, u"3"_s)),
              u"bad-address"_s);
    EXPECT_EQ(read("lb/drained") + read("a/drained"), "a\n");
}

TEST_F(FormatTwo, AnActionForAnyNodeOfAKindRunsOnAReadyOne)
{
    const auto platform = open(R"yaml(
format: 2
id: demo
title: Demo
rules: [{at-least: 1}]
poll: {answers: {p: {run: 'test ! -e "$HOST/down"'}}, jq: '{ready: .p.ok}'}
actions: {drain: {host: any member, repeatable: true, run: 'echo "$node${local_data_too-}" >>"$HOST/drained"'}}
)yaml");
    const auto drainAfterPolls = [&](const act::Drain& drain, const QString& key) {
        for (const NodeId& node : {a, b}) {
            ASSERT_TRUE(test::waitFor(platform->observe(node, {})));
        }
        EXPECT_EQ(carryOut(*platform, drain, key).state, OperationStatus::State::Succeeded);
    };
    drainAfterPolls({}, u"1"_s);
    write("a/down", "");
    drainAfterPolls({.localDataToo = true}, u"2"_s);
    EXPECT_EQ(read("a/drained"), "a\n");
    EXPECT_EQ(read("b/drained"), "atrue\n");
}

TEST_F(FormatTwo, APackageThatOneHostRefusesIsUploadedToNone)
{
    write("x.rpm", "x");
    const Package package{.sizeBytes = 1, .files = {{u"x.rpm"_s, path("x.rpm"), 1, {}}}};
    const auto platform =
        open(with("package: {accept: 'echo \"not $package_name\"; [ $node = a ]'}"));
    const auto staged = test::waitFor(platform->stage(package, {a, b}, {}, {}));
    ASSERT_FALSE(staged.has_value());
    EXPECT_TRUE(staged.error().message.english().endsWith(u"b cannot use this package: not x.rpm"));
    EXPECT_EQ(staged.error().kind, ErrorKind::Validation) << "waiting does not help";
    EXPECT_FALSE(QFile::exists(path("a/quorate/packages")));
}

TEST_F(FormatTwo, ARefusalQuotesTheCauseAboveItsLastLines)
{
    write("x.rpm", "x");
    const Package package{.sizeBytes = 1, .files = {{u"x.rpm"_s, path("x.rpm"), 1, {}}}};
    const auto platform = open(with("package: {accept: 'echo No space left; seq 9; false'}"));
    const auto staged = test::waitFor(platform->stage(package, {a}, {}, {}));
    ASSERT_FALSE(staged.has_value());
    EXPECT_TRUE(staged.error().message.english().endsWith(u"No space left … 7 / 8 / 9"));
}

} // namespace
} // namespace quorate::platform::described
