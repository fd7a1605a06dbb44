// SPDX-License-Identifier: GPL-3.0-or-later
// Requests and commands reach the log, and the secrets that they carry do not.
#include "core/base/Log.h"
#include "core/log/LogFile.h"
#include "core/platform/kubernetes/config/ExecPlugin.h"
#include "tests/support/Canary.h"
#include "tests/transport/HttpFixture.h"
#include "tests/unit/system/LocalHosts.h"

#include <QCryptographicHash>

namespace quorate {
namespace {

constexpr auto kCallSecret = "seven grey cats";
constexpr auto kCallToken = "sevengreycats";

/// A verbose log that must not contain the secrets above.
class WatchedLog {
public:
    WatchedLog()
    {
        m_canary.watch(u"the password"_s, kCallSecret);
        m_canary.watch(u"the token"_s, kCallToken);
    }

    void expectLines(std::initializer_list<const char*> patterns) const
    {
        const std::string all = m_canary.expectNotInLogs(m_home.path()).toStdString();
        for (const char* pattern : patterns) {
            EXPECT_THAT(all, testing::ContainsRegex(pattern));
        }
    }

private:
    test::TempDir m_home;
    log::LogFile m_file{m_home.path(), u"quorate"_s, true};
    test::Canary m_canary;
};

using LoggedRequests = net::Http;
using LoggedCommands = platform::described::LocalHosts;

TEST_F(LoggedRequests, NameMethodPathAndStatusButNothingThatWasSentOrQuoted)
{
    const WatchedLog watched;
    server.onRequest([](const test::FakeRequest& asked, QSslSocket* socket) {
        test::FakeServer::answer(socket, asked.method == "GET" ? 200 : 403,
                                 R"({"detail": ")" + asked.path + asked.body + "\"}");
    });
    request.url.setQuery(u"sig="_s + test::text(kCallToken));
    request.bearer = std::make_shared<const Secret>(kCallToken);
    EXPECT_TRUE(askJson());
    request.method = "POST";
    request.body = kCallSecret;
    EXPECT_FALSE(askJson());
    request.url.setPath(u"/hook/"_s + test::text(kCallToken));
    request.secretPath = true;
    EXPECT_FALSE(askJson());
    answerRaw({}, true);
    const auto cut = askJson();
    ASSERT_FALSE(cut);
    log::failure(cut.error());
    watched.expectLines({"info poll: .status 200, [0-9]+ ms. GET https://[^/]+/thing\n",
                         "info http: .sending. POST https://[^/]+/thing\n",
                         "warning http: .status 403, [0-9]+ ms. POST https://[^/]+/thing\n",
                         "warning http: .status 403, [0-9]+ ms. POST https://[^/]+\n",
                         "warning http: .connection-cut: "});
}

TEST_F(LoggedCommands, IncludePollsJobsAndUploadsButNoSudoPasswordOrOutput)
{
    const WatchedLog watched;
    write("remote/sudo",
          "#!/bin/sh\n[ \"$1\" = -S ] || { echo 'sudo: a password is required' >&2; exit 1; }\n"
          "printf 'Password: '; read -r typed; shift; exec \"$@\"\n");
    QFile::setPermissions(path("remote/sudo"), QFile::ReadOwner | QFile::ExeOwner);
    replies = {kCallSecret};
    const auto hosts = open(platform::described::definitionText("ssh: {sudo: true}\n"));
    ASSERT_TRUE(test::waitFor(hosts->observe(a, {})));
    EXPECT_EQ(prompts.size(), 1U);
    EXPECT_EQ(carryOut(*hosts, act::Command{.run = {u"echo seven grey 'cats'"_s}}).state,
              OperationStatus::State::Succeeded);
    write("x.deb", "bytes");
    const QByteArray sha256 = QCryptographicHash::hash("bytes", QCryptographicHash::Sha256);
    const Package package{.manifest = {.name = u"x"_s, .version = {2, 0, 0}},
                          .sizeBytes = 5,
                          .sha256 = sha256,
                          .files = {{u"x.deb"_s, path("x.deb"), 5, sha256}}};
    EXPECT_TRUE(test::waitFor(hosts->stage(package, {a}, {}, {})));
    watched.expectLines({"info poll: .status 0, 0 ms. a: q_facts; true\n",
                         "info ssh: .status 0, 0 ms. a: start job run/1: echo seven",
                         "info poll: .status 0, 0 ms. a: q_status 'run-1'",
                         "info ssh: .status 0, 0 ms. a: upload [^\n]*x.deb\n"});
}

TEST(LoggedErrors, LeaveOutWhatACredentialPluginPrinted)
{
    namespace kubernetes = platform::kubernetes;
    const WatchedLog watched;
    kubernetes::ExecSpec spec;
    spec.command = u"/bin/sh"_s;
    spec.arguments = QStringList{u"-c"_s, u"echo seven grey cats >&2; exit 1"_s};
    const auto command = kubernetes::describeExec(spec, {});
    ASSERT_TRUE(command);
    const auto ran = test::waitFor(kubernetes::runExec(spec, *command, {}, {}, {}, {}));
    ASSERT_FALSE(ran);
    EXPECT_TRUE(ran.error().message.english().contains(test::text(kCallSecret)))
        << "the user sees it";
    log::failure(ran.error());
    watched.expectLines({"exec-plugin-failed. The credential plug-in /bin/sh exited with code 1"});
    test::drainEvents();
}

} // namespace
} // namespace quorate
