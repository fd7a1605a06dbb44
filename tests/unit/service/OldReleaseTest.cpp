// SPDX-License-Identifier: GPL-3.0-or-later
// tests/golden/store/release-COMMIT.tar.xz holds what quoratectl of that commit wrote:
//   home/                store and usage store, after one complete upgrade and others in which the
//                        program was killed, so the write-ahead log is still there
//   plan.yaml            the plan of the second upgrade
//   report/evidence.zip  the evidence of the first
//   answers.json         for each command, the values of its JSON output by path, except prose
// Later releases have noted.json instead, with those `answers` and the `flags` of each command.
// Their homes also have two definitions of the user's, and an interrupted upgrade of etcd with its
// plan. An archive with a suffix has a single run, and its tests say how it was made.
// Never regenerate them. If a test fails here, users of that release would be affected too.
#include "core/procedure/plan/Planner.h"
#include "core/service/Services.h"
#include "core/store/RunArchive.h"
#include "core/store/Store.h"
#include "tests/support/ChildProcess.h"
#include "tests/support/Environment.h"
#include "tests/support/StandInHosts.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"
#include "tests/unit/service/ReleaseArchive.h"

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
    void unpack(const char* name) const { test::unpackRelease(name, folder.path()); }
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
    void expectPlan(const char* file, const char* hash) const
    {
        const QByteArray yaml = folder.read(text(file));
        const procedure::Plan plan = procedure::planFromYaml(yaml, text(file)).value();
        EXPECT_EQ(procedure::planHash(plan), text(hash));
        EXPECT_EQ(procedure::toYaml(plan).toStdString(), yaml.toStdString());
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

TEST_F(Release63e04a1, PlanKeepsItsHashAndItsText)
{
    expectPlan("plan.yaml", "90dcd00c8136955fa96894577b0eebd54f0f4bfa4a05e5375069c04028c3b817");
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

/// Each archive has a home in which 0.5 drove one run on the lab's hosts, without its logs and
/// backups, and the answers.json of `run list` and `run show`. The hosts of etcd had one hook
/// before and one after each node. Unless the run is finished, quoratectl was killed:
///   parallel      while the jobs that secure etcd's version were running on all three hosts
///   hook          later in that upgrade, in the first hook
///   scheduled     while a restart of etcd waited for the year 2099
///   missed-start  while a restart of etcd waited for a time that has now passed
///   kubeadm       while kubeadm upgraded the first of three control planes, which was drained
/// kubeadm-finished is the latter after it was resumed. tests/hosts/etcd.sh continues two of them.
class RunOfRelease0af48196 : public OldRelease, public testing::WithParamInterface<const char*> {
    void SetUp() override { unpack((QByteArray("0af48196-") + GetParam()).constData()); }
};

INSTANTIATE_TEST_SUITE_P(Recorded, RunOfRelease0af48196,
                         testing::Values("parallel", "hook", "scheduled", "missed-start", "kubeadm",
                                         "kubeadm-finished"),
                         [](const auto& archive) {
                             return QByteArray(archive.param).replace('-', '_').toStdString();
                         });

TEST_P(RunOfRelease0af48196, CommandsGiveTheRecordedAnswers)
{
    const QJsonObject answers = json("answers.json");
    ASSERT_EQ(answers.size(), 2);
    expectAnswers(answers);
}

TEST_P(RunOfRelease0af48196, CanBeResumedUnlessItIsFinished)
{
    const QJsonValue recorded = json("answers.json").value(u"run list");
    const auto all = openHome();
    const RunViewPtr view = all->runs().view(RunId{recorded[u".runs[0].id"].toString()});
    ASSERT_TRUE(view);
    EXPECT_EQ(
        std::ranges::count(view->offers, run::RunCommand::Resume, &run::CommandOffer::command),
        recorded[u".runs[0].endedAt"].isNull() ? 1 : 0);
    EXPECT_TRUE(all->store().log().verifyActivity());
}

/// 0.5 was killed while the first of two parallel steps was running on three hosts behind the
/// stand-in for ssh. The archive also has the hosts, after the jobs had ended, without their leases
/// and records of the run. Each job appends its name to the file "events".
TEST(JobsOfRelease0af48196, ThoseThatWereStartedAheadDoNotRunAgain)
{
    const test::StandInHosts hosts;
    test::unpackRelease("0af48196-jobs", hosts.path("."));
    ASSERT_EQ(hosts.read("c/events"), "fetch\n");
    const test::ProgramOutcome resumed =
        test::runProgram(test::buildPath(text("bin/quoratectl")),
                         {text("run"), text("resume"), text("--home"), hosts.path("home")});
    EXPECT_EQ(resumed.exitCode, 0) << (resumed.output + resumed.errors).toStdString();
    for (const QByteArray host : {"a", "b", "c"}) {
        EXPECT_EQ(hosts.read(host + "/events"), "fetch\nunpack\n") << host.toStdString();
    }
}

struct RecordedHome {
    const char* name;
    int runs;
    bool isInterrupted;
};

/// Each archive has a home of 0.6, and the answers.json of `run list` and of `run show` for every
/// run. OldHostsTest.cpp describes and resumes "batch". In the others,
/// it upgraded PostgreSQL from 15 to 17 on the lab's hosts:
///   outage       after a rehearsal and an upgrade whose outage was undone, quoratectl was killed
///                while the next upgrade ran pg_upgrade
///   rollback     after a rehearsal and an upgrade that kept a replica, quoratectl was killed
///                while the rollback copied the other nodes
///   rolled-back  that rollback was resumed, and has succeeded
class RunsOfRelease8e7712d8 : public OldRelease, public testing::WithParamInterface<RecordedHome> {
    void SetUp() override { unpack((QByteArray("8e7712d8-") + GetParam().name).constData()); }
};

INSTANTIATE_TEST_SUITE_P(
    Recorded, RunsOfRelease8e7712d8,
    testing::Values(RecordedHome{"batch", 1, true}, RecordedHome{"outage", 3, true},
                    RecordedHome{"rollback", 3, true}, RecordedHome{"rolled-back", 3, false}),
    [](const auto& home) { return QByteArray(home.param.name).replace('-', '_').toStdString(); });

TEST_P(RunsOfRelease8e7712d8, CommandsGiveTheRecordedAnswers)
{
    const QJsonObject answers = json("answers.json");
    ASSERT_EQ(answers.size(), 1 + GetParam().runs);
    expectAnswers(answers);
}

TEST_P(RunsOfRelease8e7712d8, PlansKeepTheirHashesAndAnInterruptedRunCanBeResumed)
{
    const auto all = openHome();
    const RunList list = all->runs().find({}).value();
    ASSERT_EQ(std::ssize(list.runs), GetParam().runs);
    for (const ListedRun& listed : list.runs) {
        const RunSummaryPtr& each = listed.run;
        EXPECT_FALSE(each->isDamaged);
        EXPECT_EQ(procedure::planHash(all->runs().planOf(each->id).value()), each->planHash);
    }
    const ClusterId cluster = all->clusters().clusters().at(0);
    ASSERT_EQ(all->runs().activeRun(cluster).has_value(), GetParam().isInterrupted);
    if (GetParam().isInterrupted) {
        expectResumableAt(*all, cluster,
                          json("answers.json").value(u"run list")[u".runs[0].step"].toInt());
    }
    EXPECT_TRUE(all->store().log().verifyActivity());
}

TEST_P(RunsOfRelease8e7712d8, CompressedRunsGiveTheSameAnswersAndReports)
{
    const auto reports = [this] {
        const auto all = openHome();
        QStringList pages;
        const RunList list = all->runs().find({}).value();
        for (const ListedRun& each : list.runs) {
            if (run::isEnded(each.run->phase)) {
                pages.append(
                    all->runs()
                        .reportHtml(each.run->id)
                        .remove(QRegularExpression(QDate::currentDate().toString(Qt::ISODate)
                                                   + text(".[0-9:.]+"))));
            }
        }
        return pages;
    };
    const QStringList before = reports();
    {
        const auto all = openHome();
        store::RunArchive archive = all->store().journal().archive();
        const std::vector<RunId> ended = archive.pending(GetParam().runs).value();
        EXPECT_EQ(std::ssize(ended), before.size());
        for (const RunId& id : ended) {
            const auto stored = std::pair(all->store().journal().run(id).value(),
                                          all->store().journal().read(id).value());
            ASSERT_TRUE(archive.compress(id));
            EXPECT_TRUE(stored.first == all->store().journal().run(id));
            EXPECT_TRUE(stored.second == all->store().journal().read(id));
        }
    }
    EXPECT_TRUE(reports() == before);
    expectAnswers(json("answers.json"));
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
                               "2ff618520fd6d5a21bc1925189884300725a7ceadc12fe25e2431f0218cec9d9"},
                    NotedFacts{"0af48196", 108, 10, 8, 13,
                               "fb7092dfd16a25e7be4393febd042ee87ae0a7ecd82ef0ad54f119bb3cfe1a27",
                               "6f439fcd8a3accfae1b3135da454f8864a76b63b89defe15639ee06bbc49f754"},
                    NotedFacts{"8e7712d8", 109, 8, 8, 13,
                               "16e08bd65af2ccb8cf96922e011df6e68a2387fd24f8b5aa166c66b3ac7a8788",
                               "a61526e885d31a67836fe6593b47181bc11208d2e6539163ab07aac3a86dcb68"}),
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
        const QString name = command == u"services" ? text("service list") : command;
        const test::ProgramOutcome help = ctl(name + text(" --help"));
        EXPECT_TRUE(help.output.startsWith("quoratectl " + name.toUtf8())) << name.toStdString();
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
