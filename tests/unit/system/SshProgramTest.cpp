// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ssh/Diagnosis.h"
#include "core/ssh/Transfer.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"

namespace quorate::ssh {
namespace {

class SshProgram : public testing::Test {
protected:
    void TearDown() override { qunsetenv("QUORATE_SSH"); }

    /// Chooses a stand-in for ssh that runs `script` instead of logging in.
    void choose(const QByteArray& version, const QByteArray& script) const
    {
        const QString path = folder.write(u"Program Files/ssh"_s,
                                          "#!/bin/sh\ncase $1 in -G) exit ;; -V) echo " + version
                                              + ", LibreSSL 2.6.5 >&2; exit ;; esac\n" + script);
        QFile::setPermissions(path, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        qputenv("QUORATE_SSH", path.toUtf8());
    }

    [[nodiscard]] static Result<Output> logIn(const QString& config = {})
    {
        Prompts prompts(
            [](const Prompt&) {
                ADD_FAILURE() << "the operator was asked";
                return ready<SecretPtr>(fail(cancelledError()));
            },
            nullptr);
        QObject owner;
        return test::waitFor(
            runBare({{.host = u"a"_s, .config = config}, prompts, &owner}, u"true"_s, Seconds(60)));
    }

    [[nodiscard]] static std::string failureOf(const Result<Output>& login)
    {
        return login ? std::string() : describe(login.error()).english().toStdString();
    }

    test::TempDir folder;
};

TEST_F(SshProgram, GetsNoConnectTimeoutIfItWouldWaitItOut)
{
    for (const auto& [version, seconds] :
         {std::pair("OpenSSH_for_Windows_7.7p1", 0), std::pair("OpenSSH_for_Windows_8.1p1", 0),
          std::pair("OpenSSH_for_Windows_8.6p1", 10), std::pair("OpenSSH_for_Windows_10.0p2", 10),
          std::pair("OpenSSH_7.4p1", 10), std::pair("unknown", 10)}) {
        choose(version, R"(all=$*; rest=${all#*ConnectTimeout=}; exit "${rest%% *}")");
        const auto login = logIn();
        ASSERT_TRUE(login.has_value()) << failureOf(login);
        EXPECT_EQ(login->status, seconds) << version;
    }
}

TEST_F(SshProgram, IsNamedIfItDropsTheQuestionOrIsMissing)
{
    choose("OpenSSH_for_Windows_7.7p1", R"("$SSH_ASKPASS"; exit 255)");
    EXPECT_THAT(failureOf(logIn()), testing::HasSubstr("(OpenSSH_for_Windows_7.7p1) does not"));
    qputenv("QUORATE_SSH", folder.path(u"no-such-ssh"_s).toUtf8());
    EXPECT_THAT(failureOf(logIn()), testing::HasSubstr("no-such-ssh"));
}

TEST_F(SshProgram, ACutAtSudoIsNoDenialOnWindows)
{
    choose(
        "OpenSSH_for_Windows_9.5p1",
        R"(read -r line; read -r command marker; printf %s "${marker%R}S"; exec cat >/dev/null)");
    Prompts prompts({}, nullptr);
    Client client({.host = u"a"_s, .sudo = true}, prompts, nullptr);
    test::ValueSpy<> spoke(&client.process(), &QProcess::readyReadStandardOutput);
    test::ValueSpy<int, Error> ended(&client, &Client::ended);
    client.start();
    ASSERT_TRUE(spoke.waitForCount(1));
    Q_EMIT client.process().finished(-1, QProcess::NormalExit); // no Unix process can
    ASSERT_EQ(ended.count(), 1);
    EXPECT_EQ(std::get<Error>(ended.values().front()).kind, ErrorKind::Transport);
}

/// With the real ssh. The first jump host is a command that only leaves a mark.
TEST_F(SshProgram, ReachesJumpHostsFromAFolderWithSpaces)
{
    const QString mark = folder.path(u"reached"_s);
    const QByteArray outer =
        "\nHost outer\nProxyCommand touch " + mark.toUtf8() + "\nHost *\nProxyCommand false\n";
    for (const QByteArray hops :
         {"outer,inner", "inner\nHost inner\nProxyJump outer", "%p@outer"}) {
        const auto login =
            logIn(folder.write(u"Jane O'Doe (IT)/config"_s, "Host a\nProxyJump " + hops + outer));
        EXPECT_TRUE(QFile::remove(mark)) << hops.toStdString() << ": " << failureOf(login);
    }
    EXPECT_THAT(
        failureOf(logIn(folder.write(u"my config"_s, "Host a\nProxyJump outer,inner" + outer))),
        testing::ContainsRegex("open user config.*Rename the file"));
}

TEST(SshDiagnosis, NamesTheLocalNetworkSettingOnlyWhereItCanBeTheCause)
{
    const auto names = [](const QString& why, os::Family system) {
        return diagnose(u"a"_s, u"ssh: connect to host a port 22: "_s + why, false, system)
            .cure.english()
            .contains(u"Local Network");
    };
    EXPECT_TRUE(names(u"No route to host"_s, os::Family::MacOs));
    EXPECT_FALSE(names(u"No route to host"_s, os::Family::Linux));
    EXPECT_FALSE(names(u"Connection refused"_s, os::Family::MacOs));
}

} // namespace
} // namespace quorate::ssh
