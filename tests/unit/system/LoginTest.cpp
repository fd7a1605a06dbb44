// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/ShellQuote.h"
#include "core/ssh/Prompts.h"
#include "tests/unit/system/LocalHosts.h"

#include <random>

namespace quorate::platform::described {
namespace {

using test::waitFor;

TEST(ShellQuote, ARealShellReadsRandomWordsBackUnchanged)
{
    const QByteArray alphabet = "'\"\\$`\n\r\t !#&()*;<>?[]{}|~=-a\x01\x7f\x81\x88\xff";
    std::mt19937 random(1);
    QByteArray script = "printf '%s\\0'";
    QByteArray expected;
    for (int count = 0; count < 5000; ++count) {
        QByteArray word;
        for (auto left = random() % 12; left > 0; --left) {
            word += alphabet.at(qsizetype(random()) % alphabet.size());
        }
        script += ' ' + shellQuote(word);
        expected += word + '\0';
    }
    for (const QString& shell : {u"sh"_qs, u"bash"_qs}) {
        QProcess process;
        process.start(u"env"_qs, {u"LC_ALL=C"_qs, shell});
        process.write("eval " + shellQuote(script));
        process.closeWriteChannel();
        ASSERT_TRUE(process.waitForFinished());
        EXPECT_TRUE(process.readAllStandardOutput() == expected) << shell.toStdString();
    }
}

TEST(SharedPassword, IsGivenToOtherHostsOnlyAfterOneHasAcceptedIt)
{
    QByteArrayList typed{"wrong", "right"};
    ssh::Prompts prompts(
        [&typed](const Prompt&) {
            return ready<ssh::SecretPtr>(std::make_shared<const Secret>(typed.takeFirst()));
        },
        nullptr);
    const QStringList keysOfA{u"sudo a"_qs, u"sudo"_qs};
    const auto first = prompts.ask({}, keysOfA, nullptr);
    const auto ofB = prompts.ask({}, {u"sudo b"_qs, u"sudo"_qs}, nullptr);
    const ssh::SecretPtr wrong = waitFor(first).value();
    EXPECT_EQ(waitFor(prompts.ask({}, keysOfA, wrong)).value()->reveal(), "right");
    EXPECT_FALSE(ofB.isFinished());
    prompts.endTrial(keysOfA.first());
    EXPECT_EQ(waitFor(ofB).value()->reveal(), "right");
}

class Logins : public LocalHosts {
protected:
    /// Cuts the connection, and polls until there is a new one.
    void reconnect(Platform& platform)
    {
        const QByteArray before = read("a/pid");
        QProcess::execute(u"sh"_qs, {u"-c"_qs, u"kill -9 "_qs + QString::fromLatin1(before)});
        test::waitUntil(
            [&] { return waitFor(platform.observe(a, {})) && read("a/pid") != before; });
    }
};

TEST_F(Logins, PollsShareOneConnection)
{
    const auto platform = open();
    for (int poll = 0; poll < 3; ++poll) {
        EXPECT_TRUE(waitFor(platform->observe(a, {})).has_value());
    }
    EXPECT_EQ(read("a/logins"), "login\n");
}

TEST_F(Logins, APasswordIsAskedAgainOnlyIfItWasRejected)
{
    write("a/prompt", "admin@a's password: ");
    replies = {"wrong", "right"};
    const auto platform = open();
    EXPECT_TRUE(waitFor(platform->observe(a, {})).has_value());
    reconnect(*platform);
    ASSERT_EQ(prompts.size(), 2U);
    EXPECT_FALSE(prompts[0].isRetry);
    EXPECT_TRUE(prompts[1].isRetry);
    EXPECT_EQ(prompts[1].host, u"a"_qs);
}

TEST_F(Logins, AOneTimeCodeIsNeverReused)
{
    write("a/prompt", "(admin@a) One-time password: ");
    replies = {"right", "right"};
    const auto platform = open();
    EXPECT_TRUE(waitFor(platform->observe(a, {})).has_value());
    reconnect(*platform);
    ASSERT_EQ(prompts.size(), 2U);
    EXPECT_EQ(prompts[1].kind, Prompt::Kind::OneTimeCode);
}

TEST_F(Logins, ADeclinedQuestionIsNotRepeatedWithEveryPoll)
{
    write("a/prompt", "Are you sure you want to continue connecting (yes/no/[fingerprint])? ");
    const auto platform = open();
    for (int poll = 0; poll < 2; ++poll) {
        EXPECT_EQ(waitFor(platform->observe(a, {})).error().code, u"prompt-declined"_qs);
        clock->advance(std::chrono::hours(1));
    }
    ASSERT_EQ(prompts.size(), 1U);
    EXPECT_EQ(prompts[0].kind, Prompt::Kind::Confirmation);
}

TEST_F(Logins, ADeniedLoginIsNotRepeatedWithEveryPoll)
{
    write("a/refusal", "admin@a: Permission denied (publickey).\r\n");
    const auto platform = open();
    for (int poll = 0; poll < 3; ++poll) {
        EXPECT_EQ(waitFor(platform->observe(a, {})).error().code, u"ssh-denied"_qs);
    }
    EXPECT_EQ(read("a/logins"), "login\n");
}

TEST_F(Logins, NothingFromBeforeASleepIsSent)
{
    const auto platform = open();
    auto started = platform->perform({a}, act::Command{.run = {u"true"_qs}}, {u"k"_qs}, {});
    clock->sleep(std::chrono::hours(1));
    EXPECT_EQ(waitFor(started).error().kind, ErrorKind::Cancelled);
    EXPECT_FALSE(QFile::exists(path("a/quorate/jobs/k")));
}

} // namespace
} // namespace quorate::platform::described
