// SPDX-License-Identifier: GPL-3.0-or-later
// The report and the evidence of a run on a system with a definition.
#include "core/report/Verdict.h"
#include "core/run/Replay.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"
#include "tests/unit/report/Runs.h"
#include "tests/unit/run/RunPlans.h"

#include <QJsonArray>

namespace quorate::report {
namespace {

QString hostileOutput()
{
    return QString::fromUtf8("<script>%1</script>\n\x1b[2J") + QChar(0) + QStringLiteral("end");
}

/// The first install fails and leaves its service down.
test::SampleRun runWithFailedJob()
{
    procedure::Plan plan = test::primaryPlan(2);
    plan.procedureSha256 = QByteArray(32, 'q');
    plan.userImpact = plan.undo = plan.checks.front().cure = QStringLiteral("None.");
    plan.package->files = {{QStringLiteral("db<1>.deb"), {}, 1000, QByteArray(32, 'f')}};
    plan.package->signedBy = QStringLiteral("PGP key 0123");
    test::RunBench bench(plan);
    bench.start();
    bench.stepTo(QStringLiteral("Install"));
    bench.lookOn();
    bench.feed(run::event::Performed{bench.state.serial, OperationId{QStringLiteral("job")}});
    bench.node(2).state = NodeState::NotReady;
    bench.node(2).version = {};
    bench.look();
    bench.feed(run::event::Followed{
        bench.state.serial,
        OperationStatus{.state = OperationStatus::State::Failed, .output = hostileOutput()}});
    test::SampleRun made{bench.state.id, plan, {}, bench.now};
    for (const run::RunEvent& each : bench.journal) {
        made.journal.push_back(
            run::recordsFor(made.journal.empty() ? nullptr : &made.journal.back(), each, {})
                .front());
    }
    return made;
}

TEST(ActionsReport, ThePageShowsCommandsFilesAndRulesAsText)
{
    const test::SampleRun made = runWithFailedJob();
    const Replayed run = test::replayed(made);
    const QString page = toHtml(runDocument(run.view, made.plan, made.endedAt, run.history));
    for (const char* text : {">install</pre>", "&lt;script&gt;%1&lt;/script&gt;\n\\x1b[2J",
                             "db&lt;1&gt;.deb, SHA-256 6666", "PGP key 0123", "SHA-256 6464",
                             "exactly-one primary", "Nodes ready"}) {
        EXPECT_TRUE(page.contains(QLatin1String(text))) << text;
    }
    for (const char* text :
         {"<script", "oter", ">majority", "a majority", "0.0.0", ">switch</pre>"}) {
        EXPECT_FALSE(page.contains(QLatin1String(text))) << text;
    }
}

TEST(ActionsReport, TheJsonHasTheSameFacts)
{
    const test::SampleRun made = runWithFailedJob();
    const Replayed run = test::replayed(made);
    const QJsonValue json = runJson(run.view, made.plan, made.endedAt, run.history);
    EXPECT_EQ(json[u"definition"][u"rules"][0].toString(), QStringLiteral("exactly-one primary"));
    EXPECT_EQ(json[u"package"][u"files"][0][u"name"].toString(), QStringLiteral("db<1>.deb"));
    EXPECT_EQ(json[u"steps"][4][u"command"].toString(), QStringLiteral("install"));
    EXPECT_EQ(json[u"steps"][4][u"output"].toString(), hostileOutput());
    EXPECT_TRUE(json[u"nodes"][1][u"after"].isNull());
}

TEST(ActionsReport, TheEvidenceVerifies)
{
    const test::SampleRun made = runWithFailedJob();
    EvidenceInput input = test::sampleEvidence();
    input.run = made.id;
    input.plan = made.plan;
    input.journal = made.journal;
    const test::TempDir dir;
    const QString path = dir.path(QStringLiteral("evidence.zip"));
    ASSERT_TRUE(writeEvidence(path, input));
    const auto verdict = verifyEvidence(path, {.program = input.program});
    ASSERT_TRUE(verdict);
    EXPECT_EQ(verdict->standing(), Standing::Intact) << verdict->sentence().english().toStdString();
}

} // namespace
} // namespace quorate::report
