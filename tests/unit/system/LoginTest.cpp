// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/ShellQuote.h"
#include "core/ssh/Config.h"
#include "core/ssh/Prompts.h"
#include "tests/unit/system/LocalHosts.h"

#include <random>

namespace quorate::platform::described {
namespace {

using test::waitFor;

TEST(ShellQuote, ARealShellReadsRandomWordsBackUnchanged)
{
    const QByteArray alphabet = "'\"\\$`\n\r\t !#&()*;<>?[]{}|~=-a\x01\x7f\x81\x88\xff";
    std::mt19937 random(1); // NOLINT(bugprone-random-generator-seed): the same in every run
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
    for (const QString& shell : {u"sh"_s, u"bash"_s}) {
        QProcess process;
        process.start(u"env"_s, {u"LC_ALL=C"_s, shell});
        process.write("eval " + shellQuote(script));
        process.closeWriteChannel();
        ASSERT_TRUE(process.waitForFinished());
        EXPECT_TRUE(process.readAllStandardOutput() == expected) << shell.toStdString();
    }
}

/// Hosts of one cluster that ask for the sudo password.
class SharedPassword : public testing::Test {
protected:
    Async<ssh::SecretPtr> ask(const QString& host)
    {
        return m_prompts.ask(&m_logins[host], {.key = host, .group = u"sudo"_s, .isShared = true});
    }
    QByteArray answerTo(const QString& host) { return waitFor(ask(host)).value()->reveal(); }
    void conclude(const QString& host, ssh::Verdict verdict)
    {
        m_prompts.conclude(&m_logins[host], verdict);
    }

    QByteArrayList typed;
    Resolver<ssh::SecretPtr> openPrompt; ///< once `typed` is used up
    bool isPromptOpen = false;

private:
    std::map<QString, QObject> m_logins;
    ssh::Prompts m_prompts{[this](const Prompt&) {
                               isPromptOpen = typed.isEmpty();
                               return isPromptOpen
                                          ? openPrompt.future()
                                          : ready<ssh::SecretPtr>(
                                              std::make_shared<const Secret>(typed.takeFirst()));
                           },
                           nullptr};
};

TEST_F(SharedPassword, IsGivenToOtherHostsOnlyAfterOneHasAcceptedIt)
{
    typed = {"wrong", "right"};
    const auto first = ask(u"a"_s);
    const auto ofB = ask(u"b"_s);
    EXPECT_EQ(waitFor(first).value()->reveal(), "wrong");
    EXPECT_EQ(answerTo(u"a"_s), "right");
    EXPECT_FALSE(ofB.isFinished());
    conclude(u"a"_s, ssh::Verdict::Accepted);
    EXPECT_EQ(waitFor(ofB).value()->reveal(), "right");
}

TEST_F(SharedPassword, IsNotPassedOnAfterALoginWithoutAVerdict)
{
    typed = {"doubtful", "right"};
    EXPECT_EQ(answerTo(u"a"_s), "doubtful");
    conclude(u"a"_s, ssh::Verdict::Unknown);
    EXPECT_EQ(answerTo(u"b"_s), "right");
}

TEST_F(SharedPassword, ThatIsDeclinedForOneHostDoesNotBlameItForTheOthers)
{
    const auto first = ask(u"a"_s);
    test::waitUntil([this] { return isPromptOpen; });
    openPrompt.resolve(fail(ErrorKind::Unauthorized, u"prompt-declined"_s, u"Not for a"_s));
    EXPECT_EQ(waitFor(first).error().message.english(), u"Not for a"_s);
    conclude(u"a"_s, ssh::Verdict::Abandoned);
    const Error error = waitFor(ask(u"b"_s)).error();
    EXPECT_EQ(error.code, u"prompt-declined"_s);
    EXPECT_TRUE(error.message.english().startsWith(u"sudo asks"));
}

TEST_F(SharedPassword, KeepsServingTheOthersWhenOneHostRejectsIt)
{
    typed = {"right"};
    EXPECT_EQ(answerTo(u"a"_s), "right");
    conclude(u"a"_s, ssh::Verdict::Accepted);
    EXPECT_EQ(answerTo(u"b"_s), "right");
    const auto again = ask(u"b"_s);
    test::waitUntil([this] { return isPromptOpen; });
    EXPECT_EQ(answerTo(u"c"_s), "right");
    openPrompt.resolve(fail(cancelledError()));
    EXPECT_FALSE(waitFor(again).has_value());
    conclude(u"b"_s, ssh::Verdict::Abandoned);
    EXPECT_EQ(answerTo(u"d"_s), "right");
    EXPECT_FALSE(waitFor(ask(u"b"_s)).has_value());
}

TEST(SecondFactor, IsNotMistakenForAName)
{
    EXPECT_TRUE(ssh::asksForCode(u"(admin@a) Verification code:"_s));
    EXPECT_TRUE(ssh::asksForCode(u"Second Factor:"_s));
    EXPECT_FALSE(ssh::asksForCode(u"(admin@code.example) Password:"_s));
    EXPECT_FALSE(ssh::asksForCode(u"[sudo] password for otp-admin:"_s));
    EXPECT_FALSE(ssh::asksForCode(u"Enter passphrase for key 'code/key':"_s));
}

TEST(JumpHost, IsReadFromTheConfiguration)
{
    const auto read = [](const char* line) {
        const auto jump = ssh::jumpIn(u"user me\r\n"_s + test::text(line) + u"\r\n"_s, u"file"_s);
        return !jump ? "none"
               : jump->arguments.isEmpty()
                   ? "not shared"
                   : QString(jump->name + u": "_s + jump->arguments.join(u' ')).toStdString();
    };
    EXPECT_EQ(read("port 22"), "none");
    EXPECT_EQ(read("proxyjump gate"), "gate: -F file -- gate");
    EXPECT_EQ(read("proxyjump %r@gate"), "gate: -F file -l me -- gate");
    EXPECT_EQ(read("proxyjump one,two:2,me@corp@[fd00::1]:2222"),
              "fd00::1: -F file -J one,two:2 -l me@corp -p 2222 -- fd00::1");
    EXPECT_EQ(read("proxyjump gate.%h"), "not shared");
    EXPECT_EQ(read("proxycommand ssh -q gate -W '[%h]:%p' -p 2"), "gate: gate -p 2");
    EXPECT_EQ(read("proxycommand ssh -W %h:%p $(pick)"), "not shared");
    EXPECT_EQ(read("proxycommand ssh gate nc %h %p"), "not shared");
    EXPECT_EQ(read("proxycommand tunnel ssh --hostname %h"), "none");
}

class Logins : public LocalHosts {
protected:
    /// Cuts the connection, and polls until there is a new one.
    void reconnect(Platform& platform)
    {
        const QByteArray before = read("a/pid");
        QProcess::execute(u"sh"_s, {u"-c"_s, u"kill -9 "_s + QString::fromLatin1(before)});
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

TEST_F(Logins, BashFetchesALongRequestWithHeadAndReadsItItselfIfHeadFails)
{
    const QByteArray umlauts = QByteArray("\xc3\xa4").repeated(3000); // two bytes each
    const QByteArray yaml =
        definitionText({}, "{ready: (.a.text | length == 3000), version: \"1.0\"}",
                       "a: {run: 'printf " + umlauts + "'}");
    write("remote/sh", "#!/bin/bash\nexec bash --posix \"$@\"\n");
    for (const QByteArray& onRequest : QByteArrayList{":", "exit 1"}) {
        write("a/taken", "");
        write("remote/head",
              "#!/bin/bash\nif [ \"$1\" = -c ] && [ \"$2\" -gt 6000 ] && [ \"$2\" -lt 60000 ]; "
              "then echo $2 >>$HOST/taken; "
                  + onRequest + "; fi\nexec /usr/bin/head \"$@\"\n");
        for (const char* program : {"remote/sh", "remote/head"}) {
            QFile::setPermissions(path(program),
                                  QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        }
        const auto platform = open(yaml);
        for (int poll = 0; poll < 2; ++poll) {
            EXPECT_EQ(waitFor(platform->observe(a, {})).value().self.state, NodeState::Ready);
        }
        EXPECT_GE(read("a/taken").count('\n'), 2) << onRequest.toStdString();
    }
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
    EXPECT_EQ(prompts[1].host, u"a"_s);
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
        EXPECT_EQ(waitFor(platform->observe(a, {})).error().code, u"prompt-declined"_s);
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
        EXPECT_EQ(waitFor(platform->observe(a, {})).error().code, u"ssh-denied"_s);
    }
    EXPECT_EQ(read("a/logins"), "login\n");
}

TEST_F(Logins, ADeniedLoginIsNotRepeatedWithEveryBareCommand)
{
    write("a/refusal", "admin@a: Permission denied (publickey).\r\n");
    ssh::Prompts none({}, nullptr);
    QObject owner;
    const auto run = [&] {
        return waitFor(ssh::runBare({{.host = u"a"_s}, none, &owner}, u"true"_s, kRequestTimeout));
    };
    for (int poll = 0; poll < 3; ++poll) {
        EXPECT_EQ(run().error().code, u"ssh-denied"_s);
    }
    EXPECT_EQ(read("a/logins"), "login\n");
    QFile::remove(path("a/refusal"));
    none.forgetRefusals();
    EXPECT_TRUE(run().has_value());
}

TEST_F(Logins, ARequestForANewPasswordIsNeverAnswered)
{
    write("a/prompt", "(admin@a) New password: ");
    EXPECT_EQ(waitFor(open()->observe(a, {})).error().code, u"account-expired"_s);
    EXPECT_TRUE(prompts.empty());
}

TEST_F(Logins, APromptHoldsUpNoOtherHost)
{
    write("a/prompt", "admin@a's password: ");
    std::optional<Resolver<ssh::SecretPtr>> unanswered;
    ssh::Prompts slow([&unanswered](const Prompt&) { return unanswered.emplace().future(); },
                      nullptr);
    ssh::Shell first({.host = u"a"_s}, {}, slow, clock, nullptr);
    ssh::Shell second({.host = u"b"_s}, {}, slow, clock, nullptr);
    const auto waiting = first.run("true", kRequestTimeout);
    test::waitUntil([&] { return unanswered.has_value(); });
    EXPECT_TRUE(waitFor(second.run("true", kRequestTimeout)).has_value());
    EXPECT_FALSE(waiting.isFinished());
}

TEST_F(Logins, TheRequestToTouchAKeyIsShownUntilItIsTouched)
{
    write("a/notice", "Confirm user presence");
    QStringList shown;
    ssh::Prompts notices({}, nullptr, [&](const Text& text) {
        shown << text.english();
        QFile::remove(path("a/notice"));
    });
    ssh::Shell shell({.host = u"a"_s}, {}, notices, clock, nullptr);
    EXPECT_TRUE(waitFor(shell.run("true", kRequestTimeout)).has_value());
    test::waitUntil([&] { return shown.size() == 2; });
    EXPECT_EQ(shown, (QStringList{u"SSH is waiting for you: Confirm user presence"_s, {}}));
}

TEST_F(Logins, APasswordThatSudoDoesNotReadIsNotRun)
{
    write("remote/sudo", R"(#!/bin/sh
[ "$1" = -S ] || { echo 'sudo: a password is required' >&2; exit 1; }
printf 'Password: '
dd bs=1 count=1 >/dev/null 2>&1
shift
exec "$@"
)");
    QFile::setPermissions(path("remote/sudo"), QFile::ReadOwner | QFile::ExeOwner);
    replies = {R"( touch "$HOST/ran")"};
    EXPECT_TRUE(waitFor(open(definitionText("ssh: {sudo: true}\n"))->observe(a, {})).has_value());
    EXPECT_EQ(prompts.size(), 1U);
    EXPECT_FALSE(QFile::exists(path("a/ran")));
}

TEST_F(Logins, NothingFromBeforeASleepIsSent)
{
    const auto platform = open();
    auto started = platform->perform({a}, act::Command{.run = {u"true"_s}}, {u"k"_s}, {});
    clock->sleep(std::chrono::hours(1));
    const Error error = waitFor(started).error();
    EXPECT_EQ(error.kind, ErrorKind::Cancelled);
    EXPECT_TRUE(error.message.english().contains(u"this computer was suspended"));
    EXPECT_FALSE(QFile::exists(path("a/quorate/jobs/k")));
}

} // namespace
} // namespace quorate::platform::described
