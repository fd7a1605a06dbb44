// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/plan/Planner.h"
#include "core/report/EvidenceFiles.h"
#include "core/report/LinkedRuns.h"
#include "core/report/Verdict.h"
#include "core/report/released/ArchivePage.h"
#include "tests/support/Environment.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"
#include "tests/unit/report/Runs.h"

#include <QCryptographicHash>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>

#include <array>
#include <functional>

namespace quorate::report {
namespace {

using detail::ZipEntry;
using Entries = std::vector<ZipEntry>;

const Entries& goodEntries()
{
    static const Entries entries = [] {
        const test::TempDir dir;
        const QString path = dir.path(QStringLiteral("good.zip"));
        EXPECT_TRUE(writeEvidence(path, test::sampleEvidence()));
        return *detail::unpackZip(dir.read(QStringLiteral("good.zip")));
    }();
    return entries;
}

QByteArray& contentOf(Entries& entries, const char* name)
{
    const auto found = std::ranges::find(entries, QString::fromLatin1(name), &ZipEntry::name);
    EXPECT_NE(found, entries.end());
    return found->content;
}

/// Of the program that made the sample, to whom only the sample's signer is known.
EvidenceReader reader()
{
    Entries entries = goodEntries();
    return {.program = test::sampleEvidence().program,
            .signers = {*identityOf(contentOf(entries, detail::kSignerName))}};
}

EvidenceVerdict judged(const Entries& entries, const EvidenceReader& by = reader())
{
    const test::TempDir dir;
    const QString path = dir.write(
        QStringLiteral("x.zip"), *detail::packZip(entries, TimePoint(std::chrono::hours(490'000))));
    const auto verdict = verifyEvidence(path, by);
    EXPECT_TRUE(verdict) << (verdict ? "" : describe(verdict.error()).english().toStdString());
    return verdict ? *verdict : EvidenceVerdict{};
}

/// By a reader who has been given the fingerprint of whoever has signed it.
EvidenceVerdict judgedWithItsSigner(Entries entries)
{
    EvidenceReader by = reader();
    by.signers = {*identityOf(contentOf(entries, detail::kSignerName))};
    return judged(entries, by);
}

EvidenceVerdict judgedAfter(const std::function<void(Entries&)>& change,
                            const EvidenceReader& by = reader())
{
    Entries entries = goodEntries();
    change(entries);
    return judged(entries, by);
}

QStringList failuresOf(const EvidenceVerdict& verdict)
{
    QStringList out;
    for (const EvidenceCheck& check : verdict.checks) {
        if (check.state == CheckState::Failed) {
            out << check.id + QStringLiteral(": ") + check.text.english();
        }
    }
    return out;
}

/// Writes manifest and signature anew with a key of the forger's own, under any name.
void signAgainAs(Entries& entries, const QString& name)
{
    auto key = generateSigningKey(name, TimePoint(std::chrono::hours(490'000)));
    const auto signer = makeSigner(*key);
    auto manifest = detail::manifestFrom(contentOf(entries, detail::kManifestName));
    ASSERT_TRUE(manifest && signer);
    for (detail::ManifestFile& file : manifest->files) {
        const QByteArray& content = contentOf(entries, file.name.toLatin1().constData());
        file.bytes = content.size();
        file.sha256 = QCryptographicHash::hash(content, QCryptographicHash::Sha256);
    }
    manifest->signerSha256 = identityOf((*signer)->certificatePem())->sha256;
    contentOf(entries, detail::kManifestName) = detail::toText(*manifest);
    contentOf(entries, detail::kSignatureName) = *(*signer)->sign(detail::toText(*manifest));
    contentOf(entries, detail::kSignerName) = (*signer)->certificatePem();
}

void signAgain(Entries& entries) { signAgainAs(entries, QStringLiteral("eve@desk")); }

QStringList linesOf(const QByteArray& text)
{
    return QString::fromUtf8(text).split(QLatin1Char('\n'));
}

void changeLines(Entries& entries, const std::function<void(QStringList&)>& change)
{
    QByteArray& text = contentOf(entries, detail::kJournalName);
    QStringList lines = linesOf(text);
    change(lines);
    text = lines.join(QLatin1Char('\n')).toUtf8();
}

TEST(Tamper, OneBitOfEachFileIsNoticed)
{
    for (std::size_t at = 0; at < goodEntries().size(); ++at) {
        const QByteArray& good = goodEntries()[at].content;
        for (const qsizetype place :
             {qsizetype(0), good.size() / 3, good.size() / 2, good.size() - 1}) {
            const EvidenceVerdict verdict = judgedAfter([&](Entries& entries) {
                entries[at].content[place] = char(entries[at].content[place] ^ 1);
            });
            EXPECT_EQ(verdict.standing(), Standing::Broken)
                << goodEntries()[at].name.toStdString() << " at " << place;
        }
    }
}

TEST(Tamper, ChangedFileIsNamed)
{
    for (const char* name : {detail::kPlanName, detail::kJournalName, detail::kPageName,
                             detail::kReportName, detail::kActivityName}) {
        const QStringList failures =
            failuresOf(judgedAfter([&](Entries& entries) { contentOf(entries, name) += ' '; }));
        EXPECT_TRUE(failures.contains(
            QStringLiteral("file:%1: %1 does not match the manifest; it was modified")
                .arg(QLatin1String(name))))
            << failures.join(QLatin1Char('|')).toStdString();
    }
}

TEST(Tamper, ManifestAndSignatureBelongTogether)
{
    const QString expected = QStringLiteral(
        "signature: The signature does not match the manifest; one of them was modified");
    EXPECT_TRUE(failuresOf(judgedAfter([](Entries& entries) {
                    contentOf(entries, detail::kManifestName).replace("ops1@desk", "ops2@desk");
                })).contains(expected));
    EXPECT_TRUE(failuresOf(judgedAfter([](Entries& entries) {
                    contentOf(entries, detail::kSignatureName) = QByteArray(64, 'x');
                })).contains(expected));
    EXPECT_TRUE(failuresOf(judgedAfter([](Entries& entries) {
                    contentOf(entries, detail::kSignatureName).clear();
                })).contains(expected));
}

TEST(Tamper, AnotherCertificateIsNotTheManifests)
{
    auto key =
        generateSigningKey(QStringLiteral("eve@desk"), TimePoint(std::chrono::hours(490'000)));
    const QByteArray pem = (*makeSigner(*key))->certificatePem();
    const QStringList failures = failuresOf(
        judgedAfter([&](Entries& entries) { contentOf(entries, detail::kSignerName) = pem; }));
    EXPECT_TRUE(failures.contains(
        QStringLiteral("signature: The certificate does not match the one in the manifest")));
}

TEST(Tamper, AKeyThatNobodyKnowsProvesNothing)
{
    const EvidenceVerdict good = judged(goodEntries());
    const EvidenceVerdict forged = judgedAfter(signAgain);
    EXPECT_EQ(forged.standing(), Standing::Unproven);
    EXPECT_EQ(forged.signer, QStringLiteral("CN=Quorate evidence, eve@desk"));
    EXPECT_NE(forged.signerSha256, good.signerSha256);
}

TEST(Tamper, RemovedRecordIsNamedThoughSignedAgain)
{
    const QStringList failures = failuresOf(judgedAfter([](Entries& entries) {
        changeLines(entries, [](QStringList& lines) { lines.removeAt(6); });
        signAgain(entries);
    }));
    ASSERT_EQ(failures.size(), 1) << failures.join(QLatin1Char('|')).toStdString();
    EXPECT_EQ(
        failures.first(),
        QStringLiteral("journal: The journal is damaged or was modified: record 7 is missing"));
}

TEST(Tamper, ReorderedRecordsAreNamed)
{
    const QStringList failures = failuresOf(judgedAfter([](Entries& entries) {
        changeLines(entries, [](QStringList& lines) { lines.swapItemsAt(3, 4); });
        signAgain(entries);
    }));
    ASSERT_FALSE(failures.isEmpty());
    EXPECT_TRUE(failures.first().endsWith(QStringLiteral("record 4 is missing")))
        << failures.first().toStdString();
}

TEST(Tamper, ChangedRecordIsNamed)
{
    const QStringList failures = failuresOf(judgedAfter([](Entries& entries) {
        changeLines(entries, [](QStringList& lines) {
            lines[0].replace(QStringLiteral("simulator"), QStringLiteral("nobody"));
        });
        signAgain(entries);
    }));
    ASSERT_FALSE(failures.isEmpty());
    EXPECT_TRUE(failures.first().endsWith(QStringLiteral("record 1 was changed")))
        << failures.first().toStdString();
}

TEST(Tamper, CutJournalDoesNotReachTheManifestsEnd)
{
    const QStringList failures = failuresOf(judgedAfter([](Entries& entries) {
        changeLines(entries, [](QStringList& lines) { lines.removeAt(lines.size() - 2); });
        signAgain(entries);
    }));
    ASSERT_FALSE(failures.isEmpty());
    EXPECT_TRUE(
        failures.first().startsWith(QStringLiteral("journal: The journal ends with record")))
        << failures.first().toStdString();
}

TEST(Tamper, ReportThatSaysMoreThanTheJournalIsRefused)
{
    const QStringList failures = failuresOf(judgedAfter([](Entries& entries) {
        QByteArray& text = contentOf(entries, detail::kReportName);
        QJsonObject report = QJsonDocument::fromJson(text).object();
        QJsonArray steps = report.value(QStringLiteral("steps")).toArray();
        QJsonObject second = steps.at(1).toObject();
        second.insert(QStringLiteral("attempts"), 7);
        steps[1] = second;
        report.insert(QStringLiteral("steps"), steps);
        text = detail::reportText(report);
        signAgain(entries);
    }));
    ASSERT_EQ(failures.size(), 1) << failures.join(QLatin1Char('|')).toStdString();
    EXPECT_EQ(
        failures.first(),
        QStringLiteral("report: report.json differs from the journal in: attempts of step 2"));
}

TEST(Tamper, PlanOfAnotherRunIsRefused)
{
    const QStringList failures = failuresOf(judgedAfter([](Entries& entries) {
        QByteArray& plan = contentOf(entries, detail::kPlanName);
        plan.replace("14.2.0", "14.3.0");
        signAgain(entries);
    }));
    ASSERT_FALSE(failures.isEmpty());
    EXPECT_TRUE(failures.first().startsWith(QStringLiteral("plan: plan.yaml:")))
        << failures.first().toStdString();
    EXPECT_TRUE(
        failures.first().endsWith(QStringLiteral("the plan was edited after it was created")));
}

TEST(Tamper, PlanThatIsWholeButAnotherIsRefused)
{
    const QStringList failures = failuresOf(judgedAfter([](Entries& entries) {
        QByteArray& text = contentOf(entries, detail::kPlanName);
        auto plan = procedure::planFromYaml(text, QStringLiteral("plan.yaml"));
        ASSERT_TRUE(plan);
        plan->procedureTitle = QStringLiteral("Another procedure");
        text = procedure::toYaml(*plan);
        signAgain(entries);
    }));
    ASSERT_FALSE(failures.isEmpty());
    EXPECT_EQ(failures.first(),
              QStringLiteral("plan: The plan does not match the hash in the manifest"));
}

TEST(Tamper, ManifestThatClaimsAnotherEndIsRefused)
{
    const QStringList failures = failuresOf(judgedAfter([](Entries& entries) {
        QByteArray& text = contentOf(entries, detail::kManifestName);
        auto manifest = detail::manifestFrom(text);
        ASSERT_TRUE(manifest);
        ASSERT_EQ(manifest->result, QStringLiteral("succeeded"));
        manifest->result = QStringLiteral("cancelled");
        text = detail::toText(*manifest);
        signAgain(entries);
    }));
    ASSERT_FALSE(failures.isEmpty());
    EXPECT_TRUE(failures.first().startsWith(QStringLiteral("replay: The journal ends with")))
        << failures.first().toStdString();
}

TEST(Tamper, ExtraFileIsNamed)
{
    const QStringList failures = failuresOf(judgedAfter([](Entries& entries) {
        entries.push_back({QStringLiteral("notes.txt"), "more"});
    }));
    ASSERT_EQ(failures.size(), 1);
    EXPECT_EQ(failures.first(),
              QStringLiteral("files: Files not listed in the manifest: notes.txt"));
}

TEST(Tamper, EachMissingFileIsNamed)
{
    for (const ZipEntry& entry : goodEntries()) {
        const QStringList failures =
            failuresOf(judgedAfter([&](Entries& entries) { std::erase(entries, entry); }));
        ASSERT_FALSE(failures.isEmpty()) << entry.name.toStdString();
        EXPECT_EQ(failures.first(), QStringLiteral("files: Missing: %1").arg(entry.name));
    }
}

TEST(Tamper, StrippedSignatureIsNotIntact)
{
    const EvidenceVerdict verdict = judgedAfter([](Entries& entries) {
        auto manifest = detail::manifestFrom(contentOf(entries, detail::kManifestName));
        manifest->signerSha256.clear();
        manifest->unsignedBecause = QStringLiteral("of reasons");
        contentOf(entries, detail::kManifestName) = detail::toText(*manifest);
        std::erase_if(entries, [](const ZipEntry& entry) {
            return entry.name == QLatin1String(detail::kSignatureName)
                   || entry.name == QLatin1String(detail::kSignerName);
        });
    });
    EXPECT_EQ(verdict.standing(), Standing::Unsigned);
    EXPECT_FALSE(verdict.isSigned);
}

TEST(Tamper, ChangedPageIsRefusedThoughSignedAgain)
{
    const QStringList failures = failuresOf(judgedAfter([](Entries& entries) {
        contentOf(entries, detail::kPageName) = "<h1>all was fine</h1>";
        signAgain(entries);
    }));
    EXPECT_EQ(failures, QStringList(QStringLiteral(
                            "page: report.html does not match the journal; it was modified")));
}

/// What the archive says of the program that made it is the forger's to choose.
TEST(Tamper, PageOfAnotherVersionIsProvedByAKnownSignerOnly)
{
    EvidenceReader earlier = reader();
    earlier.program = QStringLiteral("quorate 0.3.3");
    const auto reword = [](Entries& entries) {
        contentOf(entries, detail::kPageName).replace("succeeded", "excellent");
        signAgain(entries);
    };
    const EvidenceVerdict strangers = judgedAfter(reword, earlier);
    EXPECT_EQ(strangers.standing(), Standing::Unproven);
    EXPECT_TRUE(strangers.checks.back().text.english().contains(u"report.html cannot be verified"));
    Entries entries = goodEntries();
    reword(entries);
    earlier.signers.push_back(*identityOf(contentOf(entries, detail::kSignerName)));
    EXPECT_EQ(judged(entries, earlier).standing(), Standing::Intact);
}

/// An archive in tests/golden/evidence, which the release in its name wrote. Never regenerate one.
Entries releasedEntries(const char* name)
{
    QFile file(
        test::sourcePath(QStringLiteral("tests/golden/evidence/%1.zip").arg(QLatin1String(name))));
    EXPECT_TRUE(file.open(QIODevice::ReadOnly));
    Entries entries = detail::unpackZip(file.readAll()).value();
    entries.push_back({QString::fromLatin1(detail::kSignatureName), {}});
    entries.push_back({QString::fromLatin1(detail::kSignerName), {}});
    return entries;
}

/// Those of 0af48196 are upgrades of etcd on the lab's hosts. One was killed in its parallel steps
/// and in a hook, and then succeeded. The other was cancelled after its parallel jobs had failed.
/// Those of 8e7712d8 are of the runs that OldReleaseTest.cpp describes, after they had ended.
constexpr std::array kReleased{"63e04a1-succeeded",    "04b68de4-failed",
                               "04b68de4-waiting",     "04b68de4-interrupted",
                               "04b68de4-quorum-lost", "d7009745-taken-over",
                               "d7009745-take-over",   "d7009745-rollback",
                               "0af48196-hooks",       "0af48196-parallel-cancelled",
                               "8e7712d8-batch",       "8e7712d8-undone",
                               "8e7712d8-kept",        "8e7712d8-rollback"};

/// The verdict after `from` has become `to` in `files`, and a stranger has signed the result.
EvidenceVerdict judgedWith(Entries entries, const std::vector<const char*>& files, const char* from,
                           const char* to)
{
    for (const char* file : files) {
        EXPECT_TRUE(contentOf(entries, file).contains(from)) << file << ": " << from;
        contentOf(entries, file).replace(from, to);
    }
    signAgain(entries);
    return judged(entries);
}

TEST(Tamper, EvidenceOfAnEarlierReleaseStaysIntact)
{
    for (const char* name : kReleased) {
        Entries entries = releasedEntries(name);
        signAgain(entries);
        const EvidenceVerdict verdict = judgedWithItsSigner(entries);
        EXPECT_EQ(verdict.standing(), Standing::Intact)
            << name << ": " << verdict.sentence().english().toStdString();
        EXPECT_EQ(verdict.checks.size(), 12U) << name;
    }
}

/// Replaces every sentence that the engine has composed.
void reword(Replayed& run)
{
    const QString other = QStringLiteral("Reworded");
    std::vector<Text*> texts{&run.view.title, &run.view.sentence, &run.view.cause,
                             &run.view.quorumNotice};
    for (run::StepView& step : run.view.steps) {
        texts.insert(texts.end(), {&step.result, &step.waitingFor});
    }
    if (auto& attention = run.view.attention) {
        texts.insert(texts.end(), {&attention->title, &attention->unharmed, &attention->next});
    }
    for (Text* text : texts) {
        *text = text->isEmpty() ? Text() : other;
    }
    for (Moment& moment : run.history.moments) {
        moment.text = moment.kind == u"command" ? moment.text : other;
    }
}

TEST(RewordedEvidence, PagesOfReleasesNeedNoSentenceOfTheEngine)
{
    for (const char* name : kReleased) {
        Entries entries = releasedEntries(name);
        const auto manifest =
            detail::manifestFrom(contentOf(entries, detail::kManifestName)).value();
        const auto plan =
            procedure::planFromYaml(contentOf(entries, detail::kPlanName), {}).value();
        const auto journal =
            detail::journalFromLines(contentOf(entries, detail::kJournalName)).value();
        Replayed run = replayRun(plan, manifest.run, journal, manifest.madeAt).value();
        markRollback(run.view, manifest.rolledBackBy, manifest.isRolledBack);
        reword(run);
        const QString page = released::archivePage(
            manifest.program == u"quorate 0.1.0" ? released::Layout::First
                                                 : released::Layout::Second,
            run, plan, manifest.madeAt,
            QJsonDocument::fromJson(contentOf(entries, detail::kReportName)).object());
        EXPECT_TRUE(released::isSamePage(contentOf(entries, detail::kPageName), page)) << name;
    }
}

TEST(RewordedEvidence, EvidenceOfTheSameVersionInOtherWordsIsIntactButItsWordsAreNotVouchedFor)
{
    const test::SampleRun sample = test::faultyRun(simulate::FaultKind::ReturnsOld);
    EvidenceInput input = test::sampleEvidence();
    input.journal = sample.journal;
    const test::TempDir dir;
    ASSERT_TRUE(writeEvidence(dir.path(QStringLiteral("x.zip")), input));
    Entries entries = detail::unpackZip(dir.read(QStringLiteral("x.zip"))).value();
    const Text matches = judged(entries).checks.back().text;

    Replayed run = replayRun(input.plan, input.run, input.journal, input.madeAt).value();
    reword(run);
    const QJsonObject report = runJson(run.view, input.plan, input.madeAt, run.history);
    contentOf(entries, detail::kReportName) = detail::reportText(report);
    contentOf(entries, detail::kPageName) =
        released::archivePage(released::Layout::Second, run, input.plan, input.madeAt, report)
            .toUtf8();
    signAgain(entries);
    const EvidenceVerdict verdict = judgedWithItsSigner(entries);
    EXPECT_EQ(verdict.standing(), Standing::Intact) << verdict.sentence().english().toStdString();
    EXPECT_NE(verdict.checks.back().text, matches);
    // Unlike those of the releases, this report.json says what the current step waits for.
    EXPECT_EQ(judgedWith(entries, {detail::kPageName}, "<td>Reworded</td></tr>\n<tr class=\"next",
                         "<td>All is well</td></tr>\n<tr class=\"next")
                  .standing(),
              Standing::Broken);
}

TEST(Tamper, ChangedPageOfTheFirstLayoutIsNotIntact)
{
    for (const auto& [from, to] : {std::pair{">succeeded: ", ">failed: "},
                                   {"<td>done<", "<td>failed<"},
                                   {"3 nodes", "4 nodes"},
                                   {"<td>14.1.0</td><td>14.2.0<", "<td>14.1.0</td><td>14.3.0<"},
                                   {"</body>", "<p>Approved</p></body>"}}) {
        EXPECT_EQ(judgedWith(releasedEntries("63e04a1-succeeded"), {detail::kPageName}, from, to)
                      .standing(),
                  Standing::Unproven)
            << to;
    }
}

TEST(Tamper, ChangedPageOfTheSecondLayoutIsRefused)
{
    struct Forgery {
        const char* archive;
        const char* from;
        const char* to;
        bool isInReportToo = false;
    };
    for (const Forgery& forgery : std::initializer_list<Forgery>{
             {"04b68de4-failed", "<b>Failed<", "<b>Succeeded<"},
             {"04b68de4-failed", "result failed", "result succeeded"},
             {"04b68de4-failed", "ended after a failure", "a success"},
             {"04b68de4-failed", "<b>Cause:</b> ", "<b>Cause:</b> None. "},
             {"04b68de4-failed", "<td>14.1.0</td><td>14.1.0<", "<td>14.1.0</td><td>14.2.0<"},
             {"04b68de4-failed", "asked to end the run", "asked the run to pause"},
             {"04b68de4-failed", "</body>", "<p>Approved</p></body>"},
             {"04b68de4-failed", "Wait for the node to be ready", "Celebrate", true},
             {"04b68de4-waiting", "<h2>Action required", "<h2>No action required"},
             {"04b68de4-interrupted", "stable for 60 s<", "stable for 60 s<b>Done</b><"},
             {"04b68de4-interrupted", "snapshot save", "snapshot status", true},
             {"04b68de4-quorum-lost", "Quorum was lost", "Quorum was kept"},
             {"04b68de4-quorum-lost", "SSH is running", "Nothing is running", true}}) {
        std::vector<const char*> files{detail::kPageName};
        if (forgery.isInReportToo) {
            files.push_back(detail::kReportName);
        }
        const EvidenceVerdict verdict =
            judgedWith(releasedEntries(forgery.archive), files, forgery.from, forgery.to);
        EXPECT_EQ(verdict.checks.back().id, u"page");
        EXPECT_EQ(verdict.checks.back().state, CheckState::Failed) << forgery.to;
    }
}

TEST(Tamper, ReportMustSayWhetherTheVersionWasVerified)
{
    for (const char* to : {"\"unverified\": true", "\"other\": false"}) {
        EXPECT_THAT(failuresOf(judgedWith(goodEntries(), {detail::kReportName},
                                          "\"unverified\": false", to)),
                    testing::ElementsAre(testing::Truly([](const QString& failure) {
                        return failure.startsWith(u"report:") && failure.endsWith(u"unverified");
                    })));
    }
}

TEST(Tamper, AStrangerUnderAKnownNameIsSaid)
{
    const auto takeName = [](Entries& entries) {
        signAgainAs(entries, QStringLiteral("OPS1@desk"));
    };
    const EvidenceVerdict verdict = judgedAfter(takeName);
    EXPECT_EQ(verdict.standing(), Standing::Unproven);
    EXPECT_TRUE(verdict.sentence().english().contains(QStringLiteral("uses a different key")))
        << verdict.sentence().english().toStdString();
    // The reader's own name is known to him before he has signed anything.
    const EvidenceReader himself{.program = reader().program,
                                 .signers = {{subjectOf(QStringLiteral("ops1@desk")), {}}}};
    EXPECT_EQ(judgedAfter(takeName, himself).standing(), Standing::Unproven);
}

TEST(Tamper, RawBytesOfTheArchiveNeverPassAsSomethingElse)
{
    const QByteArray good = *detail::packZip(goodEntries(), TimePoint(std::chrono::hours(490'000)));
    for (qsizetype place = 0; place < good.size(); place += good.size() / 200 + 1) {
        QByteArray bad = good;
        bad[place] = char(bad[place] ^ 0x10);
        const auto entries = detail::unpackZip(bad);
        EXPECT_TRUE(!entries || *entries == goodEntries()
                    || judged(*entries).standing() == Standing::Broken)
            << place;
    }
}

TEST(Tamper, FileThatIsNotThereIsAnError)
{
    const auto verdict = verifyEvidence(QStringLiteral("/nowhere/evidence.zip"), {});
    ASSERT_FALSE(verdict);
    EXPECT_EQ(verdict.error().code, QStringLiteral("evidence-unreadable"));
}

TEST(Tamper, HugeArchiveIsNotReadToItsEnd)
{
    const test::TempDir dir;
    const auto verdict = verifyEvidence(dir.write(QStringLiteral("x.zip"), QByteArray(1001, 'x')),
                                        {}, {.archiveBytesMax = 1000});
    ASSERT_FALSE(verdict);
    EXPECT_EQ(verdict.error().code, QStringLiteral("file-too-large"));
}

} // namespace
} // namespace quorate::report
