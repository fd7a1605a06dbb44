// SPDX-License-Identifier: GPL-3.0-or-later
// tests/golden/store/release-63e04a1.tar.xz holds what quoratectl of that commit wrote:
//   home/                store (schema 8) and usage store, after one complete upgrade and a second
//                        in which the program was killed, so the write-ahead log is still there
//   plan.yaml            the plan of the second upgrade
//   report/evidence.zip  the evidence of the first
//   answers.json         for each command, the values of its JSON output by path, except prose
// Never regenerate it. If a test fails here, users of that release would be affected too.
#include "core/procedure/load/Loader.h"
#include "core/procedure/plan/Planner.h"
#include "core/service/Services.h"
#include "core/store/Store.h"
#include "tests/support/ChildProcess.h"
#include "tests/support/Environment.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace quorate::service {
namespace {

using test::text;

constexpr const char* kPlanHash =
    "90dcd00c8136955fa96894577b0eebd54f0f4bfa4a05e5375069c04028c3b817";

/// Adds every scalar in `value` to `scalars`, under a path such as ".runs[0].id".
void flatten(const QJsonValue& value, const QString& path, QJsonObject& scalars)
{
    if (value.isObject()) {
        for (const QString& key : value.toObject().keys()) {
            flatten(value[key], path + u'.' + key, scalars);
        }
    } else if (value.isArray()) {
        for (qsizetype at = 0; at < value.toArray().size(); ++at) {
            flatten(value[at], path + text("[%1]").arg(at), scalars);
        }
    } else {
        scalars.insert(path, value);
    }
}

/// New fields are compatible. Missing or changed values are not, nor is a list that has grown.
QStringList incompatibilities(const QJsonObject& recorded, const QJsonObject& current)
{
    QStringList found;
    const QStringList recordedPaths = recorded.keys();
    for (const QString& path : recordedPaths) {
        if (current[path] != recorded[path]) {
            found.append(QDebug::toString(recorded[path]) + text(" at %1 is now ").arg(path)
                         + QDebug::toString(current[path]));
        }
    }
    const auto wasRecorded = [&recordedPaths](const QString& start) {
        return std::ranges::any_of(
            recordedPaths, [&start](const QString& path) { return path.startsWith(start); });
    };
    for (const QString& path : current.keys()) {
        const QString list = path.left(path.lastIndexOf(u'[') + 1);
        const QString element = path.left(path.lastIndexOf(u']') + 1);
        if (wasRecorded(list) && !wasRecorded(element)) {
            found.append(element + text(" is new"));
        }
    }
    return found;
}

class OldRelease : public testing::Test {
protected:
    void SetUp() override
    {
        ASSERT_EQ(run(text(QUORATE_CMAKE),
                      {text("-E"), text("tar"), text("xf"),
                       test::sourcePath(text("tests/golden/store/release-63e04a1.tar.xz"))})
                      .exitCode,
                  0);
    }
    /// Runs a program in the unpacked folder.
    [[nodiscard]] test::ProgramOutcome run(const QString& program, const QStringList& words) const
    {
        test::ChildProcess process;
        process.setWorkingDirectory(folder.path());
        process.start(program, words);
        return {process.waitForEnd(), process.output(), process.errors()};
    }

    test::TempDir folder;
};

TEST_F(OldRelease, CommandsGiveTheRecordedAnswers)
{
    constexpr int kUnsignedEvidence = 3;
    const QJsonObject answers = QJsonDocument::fromJson(folder.read(text("answers.json"))).object();
    ASSERT_EQ(answers.size(), 8);
    for (const QString& command : answers.keys()) {
        SCOPED_TRACE(command.toStdString());
        const test::ProgramOutcome outcome = run(
            test::buildPath(text("bin/quoratectl")),
            command.split(u' ') << text("--json") << text("--home") << folder.path(text("home")));
        EXPECT_EQ(outcome.exitCode, command.startsWith(text("verify")) ? kUnsignedEvidence : 0)
            << outcome.errors.toStdString();
        QJsonObject current;
        flatten(QJsonDocument::fromJson(outcome.output).object(), {}, current);
        EXPECT_EQ(incompatibilities(answers[command].toObject(), current).join(u'\n'), QString());
    }
}

TEST_F(OldRelease, HomeKeepsItsActivityLogAndItsInterruptedRun)
{
    Services::Options options;
    options.home = folder.path(text("home"));
    options.useKeychain = false;
    const auto all = Services::open(options).value();

    const ClusterId cluster = all->clusters().clusters().at(0);
    const RunViewPtr view = all->runs().view(all->runs().activeRun(cluster).value());
    ASSERT_TRUE(view);
    EXPECT_EQ(view->stepNumber, 11);
    EXPECT_EQ(view->attention.value().code, text("interrupted"));
    EXPECT_EQ(all->store().log().activity(100).value().size(), 8U);
    EXPECT_TRUE(all->store().log().verifyActivity());
}

TEST_F(OldRelease, PlanKeepsItsHashItsTextAndItsProcedure)
{
    const QByteArray yaml = folder.read(text("plan.yaml"));
    const procedure::Plan plan = procedure::planFromYaml(yaml, text("plan.yaml")).value();
    EXPECT_EQ(procedure::planHash(plan), text(kPlanHash));
    EXPECT_EQ(procedure::toYaml(plan).toStdString(), yaml.toStdString());
    EXPECT_THAT(procedure::loadProcedures().value(),
                testing::Contains(testing::Field(&procedure::Procedure::formerSha256,
                                                 testing::Contains(plan.procedureSha256))));
}

} // namespace
} // namespace quorate::service
