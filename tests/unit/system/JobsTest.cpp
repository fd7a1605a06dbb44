// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/action/Jobs.h"
#include "tests/unit/system/LocalHosts.h"

#include <QCryptographicHash>

namespace quorate::platform::described {
namespace {

using test::waitFor;

using State = OperationStatus::State;

class NodeJobs : public LocalHosts {
protected:
    /// A job has an environment of its own, so it finds the host's folder through Quorate's.
    static act::Command job(const char* script, const char* check = "")
    {
        const auto inHost = [](const char* text) {
            return u"cd \"$QUORATE_DIR/..\"\n"_s + QString::fromUtf8(text);
        };
        return {.run = {inHost(script)}, .check = {inHost(check)}, .checkSeconds = 30};
    }

    Package package(const QByteArray& bytes)
    {
        write("it's 1.deb", bytes);
        const QByteArray sha256 = QCryptographicHash::hash(bytes, QCryptographicHash::Sha256);
        return {.manifest = {.name = u"x"_s, .version = {2, 0, 0}},
                .sizeBytes = bytes.size(),
                .sha256 = sha256,
                .files = {{u"it's 1.deb"_s, path("it's 1.deb"), bytes.size(), sha256}}};
    }

    static QByteArray stagedPath(const Package& of, const char* name)
    {
        return "a/quorate/" + stagingFolder(of.sha256).toLatin1() + '/' + name;
    }

    const act::Command held = job("echo ran >>runs; echo working; i=0; until [ -e go ] || [ $((i "
                                  "+= 1)) = 1200 ]; do sleep 0.1; done; echo over");
    const QString key = u"run/1"_s;
};

TEST_F(NodeJobs, AJobOutlivesTheProgramAndRunsOncePerKey)
{
    auto platform = open();
    EXPECT_EQ(waitFor(platform->probe({a}, held, {key}, {}, {})), ProbeOutcome::NotDone);
    ASSERT_TRUE(waitFor(platform->perform({a}, held, {key}, {})).has_value());
    EXPECT_EQ(follow(*platform, key,
                     [](const OperationStatus& status) { return status.output == u"working\n"; })
                  .state,
              State::Running);
    platform = open();
    EXPECT_EQ(waitFor(platform->probe({a}, held, {key}, {}, {})), ProbeOutcome::Running);
    EXPECT_EQ(waitFor(platform->perform({a}, held, {u"run/2"_s}, {})).error().code, u"busy"_s);
    write("a/go", "");
    for (int again = 0; again < 2; ++again) {
        EXPECT_EQ(carryOut(*platform, held).state, State::Succeeded);
    }
    EXPECT_EQ(read("a/runs"), "ran\n");
    test::waitUntil([&] { return follow(*platform, key).output == u"working\nover\n"; });
}

TEST_F(NodeJobs, AKilledJobIsUnknownAndIsNotStartedAgain)
{
    const auto platform = open();
    const act::Command dying = job("echo ran >>runs; kill -9 0");
    for (int again = 0; again < 2; ++again) {
        EXPECT_EQ(codeOf(carryOut(*platform, dying)), u"job-lost"_s);
    }
    EXPECT_EQ(read("a/runs"), "ran\n");
}

TEST_F(NodeJobs, TheFirstFailingCommandOrTheCheckFailsIt)
{
    const auto platform = open();
    EXPECT_THAT(
        carryOut(*platform, job("(exit 7); echo ran >runs")).message.english().toStdString(),
        testing::HasSubstr("status 7"));
    EXPECT_EQ(read("a/runs"), "");
    EXPECT_EQ(
        carryOut(*platform, job("true", "echo . >>tries; [ $(wc -l <tries) = 3 ]"), u"2"_s).state,
        State::Succeeded);
    act::Command unproven = job("true", "false");
    unproven.checkSeconds = 1;
    EXPECT_EQ(codeOf(carryOut(*platform, unproven, u"3"_s)), u"check-failed"_s);
}

TEST_F(NodeJobs, LongOutputIsBoundedAndKeepsItsEnd)
{
    const auto platform = open();
    EXPECT_EQ(carryOut(*platform, job("yes | head -c 40000000; echo last")).state,
              State::Succeeded);
    test::waitUntil([&] { return follow(*platform, key).output.endsWith(u"y\nlast\n"); });
    EXPECT_LE(follow(*platform, key).output.size(), kOutputKeptBytes);
    qint64 bytes = 0;
    for (const QFileInfo& file : QDir(path("a/quorate/jobs/run-1")).entryInfoList(QDir::Files)) {
        bytes += file.size();
    }
    EXPECT_LT(bytes, 26'000'000);
}

TEST_F(NodeJobs, TheLeaseOnOneNodeKeepsAnotherConsoleOut)
{
    const auto first = open();
    const auto second = open();
    write("b/refusal", "No route to host");
    ASSERT_TRUE(waitFor(first->acquireLease(u"anna"_s, u"Upgrade"_s, {})).has_value());
    QFile::remove(path("b/refusal"));
    EXPECT_THAT(
        waitFor(second->acquireLease(u"ben"_s, {}, {})).error().message.english().toStdString(),
        testing::StartsWith("anna has held"));
    EXPECT_FALSE(QFile::exists(path("b/quorate/lease")));
    EXPECT_EQ(codeOf(carryOut(*second, job("echo ran >runs"))), u"lease-held"_s);
    EXPECT_EQ(waitFor(second->readLease({})).value().value_or(Lease{}).note, u"Upgrade"_s);
    EXPECT_TRUE(waitFor(first->releaseLease(u"anna"_s, {})).has_value());
    EXPECT_TRUE(waitFor(second->acquireLease(u"ben"_s, {}, {})).has_value());
    EXPECT_EQ(waitFor(first->renewLease(u"anna"_s, {})).error().kind, ErrorKind::Conflict);
    EXPECT_EQ(read("a/runs"), "");
}

TEST_F(NodeJobs, AnExpiredLeaseStartsNothingButAMissingOneIsTakenAgain)
{
    const auto platform = open();
    ASSERT_TRUE(waitFor(platform->acquireLease(u"anna"_s, {}, {})).has_value());
    const QByteArray expired = read("a/quorate/lease").split(' ').first() + " 0 0\nanna\n\n";
    write("a/quorate/lease", expired); // only on this node, which has missed renewals
    EXPECT_EQ(carryOut(*platform, job("true"), u"0"_s).state, State::Succeeded);
    write("a/quorate/lease", expired);
    clock->advance(kLeaseLife);
    EXPECT_EQ(codeOf(carryOut(*platform, job("true"))), u"lease-expired"_s);
    write("a/quorate/lease", "another-boot 0 999999999\nben\n\n");
    EXPECT_EQ(carryOut(*platform, job("true")).state, State::Succeeded);
    EXPECT_TRUE(read("a/quorate/lease").contains("anna"));
}

TEST_F(NodeJobs, AnUploadResumesAndAWrongPartIsNeverStaged)
{
    const auto platform = open();
    const Package file = package(QByteArray(1'000'000, 'x') + "\ntouch \"$HOST/ran\"\n");

    write(stagedPath(file, ".it's 1.deb.part").constData(), "wrong");
    EXPECT_THAT(waitFor(platform->stage(file, {a}, {}, {})).error().message.english().toStdString(),
                testing::HasSubstr("SHA-256"));
    EXPECT_TRUE(waitFor(platform->observe(a, {})).value().self.stagedPackages.empty());
    write(stagedPath(file, ".it's 1.deb.part").constData(), QByteArray(500'000, 'x'));
    const auto staged = waitFor(platform->stage(file, {a, b}, {}, {}));
    ASSERT_TRUE(staged.has_value()) << describe(staged.error()).english().toStdString();
    EXPECT_EQ(waitFor(platform->observe(a, {})).value().self.stagedPackages,
              std::vector{staged->front()});
    EXPECT_TRUE(read(stagedPath(file, "it's 1.deb").constData()) == read("it's 1.deb"));
    EXPECT_FALSE(QFile::exists(path("a/ran")));
}

// It has not passed the other system's checks.
TEST_F(NodeJobs, APackageIsStagedOnlyForItsOwnSystem)
{
    const Package file = package("content");
    ASSERT_TRUE(waitFor(open()->stage(file, {a}, {}, {})).has_value());
    const auto other = open(definitionText().replace("id: x", "id: other"));
    EXPECT_TRUE(waitFor(other->observe(a, {})).value().self.stagedPackages.empty());
}

TEST_F(NodeJobs, APackageIsCheckedWhenStagedAndAgainBeforeItIsUsed)
{
    const auto platform = open(definitionText(
        R"(package: {verify: 'grep signed "$package" || { echo No signature; exit 1; }'})"));
    EXPECT_THAT(waitFor(platform->stage(package("other"), {a}, {}, {}))
                    .error()
                    .message.english()
                    .toStdString(),
                testing::HasSubstr("No signature"));
    EXPECT_TRUE(waitFor(platform->observe(a, {})).value().self.stagedPackages.empty());
    const Package file = package("signed");
    ASSERT_TRUE(waitFor(platform->stage(file, {a}, {}, {})).has_value());
    act::Command install = job("cat \"$package\" >>installed");
    install.variables[u"package"_s] = stagingFolder(file.sha256) + u"/it's 1.deb"_s;
    EXPECT_EQ(carryOut(*platform, install).state, State::Succeeded);
    write(stagedPath(file, "it's 1.deb").constData(), "changed");
    EXPECT_EQ(codeOf(carryOut(*platform, install, u"2"_s)), u"package-changed"_s);
    EXPECT_EQ(read("a/installed"), "signed");
}

TEST_F(NodeJobs, ABackupSucceedsOnlyOnceItIsDownloaded)
{
    const auto platform = open();
    act::Command backup = job("seq 100000 >\"$backup\"");
    backup.backup = u"data.db"_s;
    backup.folder = path("kept");
    EXPECT_EQ(carryOut(*platform, backup).state, State::Succeeded);
    EXPECT_TRUE(read("kept/a-run-1-data.db").endsWith("\n100000\n"));
    EXPECT_FALSE(QFile::permissions(path("kept/a-run-1-data.db"))
                     .testAnyFlags(QFile::ReadGroup | QFile::ReadOther));
    backup.run.text = u"true"_s;
    EXPECT_EQ(codeOf(carryOut(*platform, backup, u"2"_s)), u"download-failed"_s);
}

} // namespace
} // namespace quorate::platform::described
