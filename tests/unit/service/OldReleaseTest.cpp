// SPDX-License-Identifier: GPL-3.0-or-later
// tests/golden/store/release-COMMIT.tar.xz holds what quoratectl of that commit wrote:
//   home/                store and usage store, after one complete upgrade and others in which the
//                        program was killed, so the write-ahead log is still there
//   plan.yaml            the plan of the second upgrade
//   report/evidence.zip  the evidence of the first
//   answers.json         for each command, the values of its JSON output by path, except prose
// Later releases have noted.json instead, with those `answers` and the `flags` of each command.
// Their homes also have two definitions of the user's, and an interrupted upgrade of etcd with its
// plan.
// Never regenerate them. If a test fails here, users of that release would be affected too.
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
#include <QRegularExpression>

namespace quorate::service {
namespace {

using test::text;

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
    void unpack(const char* commit) const
    {
        const QString archive = text("tests/golden/store/release-%1.tar.xz").arg(text(commit));
        ASSERT_EQ(run(text(QUORATE_CMAKE),
                      {text("-E"), text("tar"), text("xf"), test::sourcePath(archive)})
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
    [[nodiscard]] test::ProgramOutcome ctl(const QString& command) const
    {
        return run(test::buildPath(text("bin/quoratectl")),
                   command.split(u' ') << text("--home") << folder.path(text("home")));
    }
    [[nodiscard]] QJsonObject json(const char* file) const
    {
        return QJsonDocument::fromJson(folder.read(text(file))).object();
    }
    [[nodiscard]] auto openHome() const
    {
        Services::Options options;
        options.home = folder.path(text("home"));
        options.useKeychain = false;
        return Services::open(options).value();
    }

    void expectAnswers(const QJsonObject& answers) const
    {
        constexpr int kUnsignedEvidence = 3;
        for (const QString& command : answers.keys()) {
            SCOPED_TRACE(command.toStdString());
            const test::ProgramOutcome outcome = ctl(command + text(" --json"));
            EXPECT_EQ(outcome.exitCode, command.startsWith(text("verify")) ? kUnsignedEvidence : 0)
                << outcome.errors.toStdString();
            QJsonObject current;
            flatten(QJsonDocument::fromJson(outcome.output).object(), {}, current);
            EXPECT_EQ(incompatibilities(answers[command].toObject(), current).join(u'\n'),
                      QString());
        }
    }
    procedure::Plan expectPlan(const char* file, const char* hash) const
    {
        const QByteArray yaml = folder.read(text(file));
        procedure::Plan plan = procedure::planFromYaml(yaml, text(file)).value();
        EXPECT_EQ(procedure::planHash(plan), text(hash));
        EXPECT_EQ(procedure::toYaml(plan).toStdString(), yaml.toStdString());
        return plan;
    }

    test::TempDir folder;
};

void expectResumableAt(Services& all, const ClusterId& cluster, int step)
{
    const RunViewPtr view = all.runs().view(all.runs().activeRun(cluster).value());
    ASSERT_TRUE(view);
    EXPECT_EQ(view->stepNumber, step);
    EXPECT_EQ(view->attention.value().code, text("interrupted"));
    EXPECT_THAT(view->offers, testing::Contains(testing::Field(&run::CommandOffer::command,
                                                               run::RunCommand::Resume)));
}

void expectActivity(Services& all, std::size_t entries)
{
    EXPECT_EQ(all.store().log().activity(100).value().size(), entries);
    EXPECT_TRUE(all.store().log().verifyActivity());
}

class Release63e04a1 : public OldRelease {
    void SetUp() override { unpack("63e04a1"); }
};

TEST_F(Release63e04a1, CommandsGiveTheRecordedAnswers)
{
    const QJsonObject answers = json("answers.json");
    ASSERT_EQ(answers.size(), 8);
    expectAnswers(answers);
}

TEST_F(Release63e04a1, HomeKeepsItsActivityLogAndItsInterruptedRun)
{
    const auto all = openHome();
    expectResumableAt(*all, all->clusters().clusters().at(0), 11);
    expectActivity(*all, 8);
}

TEST_F(Release63e04a1, PlanKeepsItsHashItsTextAndItsProcedure)
{
    const procedure::Plan plan =
        expectPlan("plan.yaml", "90dcd00c8136955fa96894577b0eebd54f0f4bfa4a05e5375069c04028c3b817");
    EXPECT_THAT(procedure::loadProcedures().value(),
                testing::Contains(testing::Field(&procedure::Procedure::formerSha256,
                                                 testing::Contains(plan.procedureSha256))));
}

/// The archive has only the home of a colleague who took over an upgrade of etcd, and was killed.
TEST_F(OldRelease, AnInterruptedTakeOverOfD7009745CanBeResumed)
{
    unpack("d7009745-take-over");
    const auto all = openHome();
    expectResumableAt(*all, all->clusters().clusters().at(0), 13);
    expectActivity(*all, 3);
    EXPECT_EQ(all->runs().view(RunId{text("07f5f42e")})->lineage.previous.value, text("18b00759"));
}

struct NotedFacts {
    const char* commit;
    int commands;
    int practiceStep; ///< where the interrupted runs stand
    int etcdStep;
    std::size_t activityEntries;
    const char* practicePlanHash;
    const char* etcdPlanHash;
};

class NotedRelease : public OldRelease, public testing::WithParamInterface<NotedFacts> {
    void SetUp() override { unpack(GetParam().commit); }
};

INSTANTIATE_TEST_SUITE_P(
    Releases, NotedRelease,
    testing::Values(NotedFacts{"04b68de4", 83, 10, 6, 13,
                               "0f399851ce582ade6acbb2cad6a8a6cfa2f2145a05e8af1e9b56261835879436",
                               "1126c0ae2c24facf059e6512e0ff221fe7f1f6385efcff204476bedf672f51bb"},
                    NotedFacts{"d7009745", 103, 10, 9, 13,
                               "61b10b07ed3e4d2b0f9be9e783047af9c308153b0bf7fec062190996e40bc0bf",
                               "2ff618520fd6d5a21bc1925189884300725a7ceadc12fe25e2431f0218cec9d9"}),
    [](const auto& release) { return release.param.commit; });

TEST_P(NotedRelease, CommandsGiveTheRecordedAnswers)
{
    const QJsonObject answers = json("noted.json").value(u"answers").toObject();
    ASSERT_EQ(answers.size(), 9);
    expectAnswers(answers);
}

TEST_P(NotedRelease, CommandsKeepTheirFlags)
{
    const QJsonObject flags = json("noted.json").value(u"flags").toObject();
    ASSERT_EQ(flags.size(), GetParam().commands);
    const QByteArray global = ctl(text("help all")).output;
    for (const QString& command : flags.keys()) {
        const test::ProgramOutcome help = ctl(command + text(" --help"));
        EXPECT_TRUE(help.output.startsWith("quoratectl " + command.toUtf8()))
            << command.toStdString();
        const QStringList words =
            QString::fromUtf8(global + help.output).split(QRegularExpression(text("[^\\w-]+")));
        for (const QString& flag : flags[command].toVariant().toStringList()) {
            // The notes cut each flag off at its first digit.
            EXPECT_TRUE(words.contains(flag == u"--sha" ? text("--sha256") : flag))
                << (command + u' ' + flag).toStdString();
        }
    }
}

TEST_P(NotedRelease, HomeKeepsItsActivityLogAndItsInterruptedRuns)
{
    const auto all = openHome();
    expectResumableAt(*all, ClusterId{text("24e196fb7bf6")}, GetParam().practiceStep);
    expectResumableAt(*all, ClusterId{text("377d661de076")}, GetParam().etcdStep);
    expectActivity(*all, GetParam().activityEntries);
}

TEST_P(NotedRelease, PlansKeepTheirHashesAndTheirTexts)
{
    expectPlan("plan.yaml", GetParam().practicePlanHash);
    expectPlan("home/etcd-plan.yaml", GetParam().etcdPlanHash);
}

TEST_P(NotedRelease, DefinitionsOfTheUserLoadWithTheirProcedures)
{
    const QByteArray listed = ctl(text("system list --json")).output;
    for (const auto& [system, procedures] :
         {std::pair{"galera", "galera-cold-start, galera-upgrade"}, {"redis", "redis-upgrade"}}) {
        EXPECT_TRUE(listed.contains(QByteArray(R"("id":")") + system + '"')) << system;
        const test::ProgramOutcome checked = ctl(text("system check home/systems/") + text(system));
        EXPECT_EQ(checked.exitCode, 0) << checked.errors.toStdString();
        EXPECT_TRUE(checked.output.contains(procedures)) << checked.output.toStdString();
    }
}

} // namespace
} // namespace quorate::service
