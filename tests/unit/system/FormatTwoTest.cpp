// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/PlainFile.h"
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
    EXPECT_EQ(codeOf(carryOut(*open(with(action)), act::Resume{})), u"command-failed"_qs);
    EXPECT_EQ(carryOut(*open(definitionText(action)), act::Resume{}, u"2"_qs).state,
              OperationStatus::State::Succeeded);
}

TEST_F(FormatTwo, AScriptCarriesOnlyTheFunctionsThatItCalls)
{
    const QByteArray yaml = with("actions: {go: {run: outer}}");
    const QByteArray functions =
        "# x\nouter() {\n  # not spare\n  inner\n}\ninner() { echo 1; }\nspare() (\n  :\n)\n";
    const auto first = systems::parseDefinition(yaml, {}, functions);
    ASSERT_TRUE(first.has_value());
    const auto [script, used] = systems::unlinked(first->actions.at(u"go"_qs).run.text);
    EXPECT_EQ(script, u"outer"_qs);
    EXPECT_EQ(used,
              QStringList({u"outer() {\n  # not spare\n  inner\n}"_qs, u"inner() { echo 1; }"_qs}));
    EXPECT_TRUE(systems::commandsText(*first).contains(u"inner() { echo 1; }"));
    EXPECT_NE(
        systems::parseDefinition(yaml, {}, QByteArray(functions).replace('1', '2')).value().digest,
        first->digest);
    const auto stray = systems::parseDefinition(yaml, {}, functions + "echo stray\n");
    ASSERT_FALSE(stray.has_value());
    EXPECT_TRUE(stray.error().message.english().contains(u"functions.sh:10:1"));
}

TEST_F(FormatTwo, TheShippedLibraryIsReadWhole)
{
    const auto files = QDir(u":/quorate/standard"_qs).entryInfoList({u"*.sh"_qs});
    ASSERT_FALSE(files.isEmpty());
    for (const QFileInfo& file : files) {
        procedure::yaml::Report report;
        systems::Library().add(readPlainFile(file.filePath(), file.size()).value(), report);
        EXPECT_EQ(report.error.value_or(Error{}).message.english(), QString())
            << qPrintable(file.fileName());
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
    carryOut(*platform, act::Drain{}, u"2"_qs);
    EXPECT_TRUE(test::waitUntil([&] { return follow(*platform, u"2"_qs).output == u"<***>"; }));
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

TEST_F(FormatTwo, AnActionRunsOnAnotherHostWithoutTheNodesSecrets)
{
    QDir().mkpath(path("lb"));
    const QByteArray yaml = with(R"yaml(
settings: [{id: balancer}, {id: password, secret: true, env: DB_PWD}]
actions: {drain: {host: $balancer, run: 'echo "$node${DB_PWD-}" >>"$HOST/drained"'}}
)yaml");
    EXPECT_EQ(carryOut(*open(yaml, {{u"balancer"_qs, u"lb"_qs}}), act::Drain{}).state,
              OperationStatus::State::Succeeded);
    EXPECT_TRUE(carryOut(*open(yaml), act::Drain{}, u"2"_qs)
                    .message.english()
                    .startsWith(u"Nothing was run"));
    EXPECT_EQ(codeOf(carryOut(*open(yaml, {{u"balancer"_qs, u"-oX=y"_qs}}), act::Drain{}, u"3"_qs)),
              u"bad-address"_qs);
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
    drainAfterPolls({}, u"1"_qs);
    write("a/down", "");
    drainAfterPolls({.localDataToo = true}, u"2"_qs);
    EXPECT_EQ(read("a/drained"), "a\n");
    EXPECT_EQ(read("b/drained"), "atrue\n");
}

TEST_F(FormatTwo, APackageThatOneHostRefusesIsUploadedToNone)
{
    write("x.rpm", "x");
    const Package package{.sizeBytes = 1, .files = {{u"x.rpm"_qs, path("x.rpm"), 1, {}}}};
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
    const Package package{.sizeBytes = 1, .files = {{u"x.rpm"_qs, path("x.rpm"), 1, {}}}};
    const auto platform = open(with("package: {accept: 'echo No space left; seq 9; false'}"));
    const auto staged = test::waitFor(platform->stage(package, {a}, {}, {}));
    ASSERT_FALSE(staged.has_value());
    EXPECT_TRUE(staged.error().message.english().endsWith(u"No space left … 7 / 8 / 9"));
}

} // namespace
} // namespace quorate::platform::described
