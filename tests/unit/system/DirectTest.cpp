// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/feature/ClientProbes.h"
#include "tests/unit/system/LocalHosts.h"

#include <QTcpServer>
#include <QTcpSocket>

namespace quorate::platform::described {
namespace {

using test::waitFor;

class Direct : public LocalHosts {
protected:
    void SetUp() override
    {
        LocalHosts::SetUp();
        ASSERT_TRUE(server.listen(QHostAddress::LocalHost));
        QObject::connect(&server, &QTcpServer::newConnection, &server, [this] {
            QTcpSocket* socket = server.nextPendingConnection();
            QObject::connect(socket, &QTcpSocket::readyRead, socket, [this, socket] {
                received += socket->readAll();
                if (received.endsWith("\r\n\r\n") && received.contains("Content-Length")) {
                    return; // the body follows
                }
                clock->advance(std::exchange(nextDelay, {}));
                socket->write(response);
                socket->disconnectFromHost();
            });
        });
    }

    std::unique_ptr<Platform> openApi()
    {
        return open(
            definitionText(
                "ssh: {shell: none}\nsettings: [{id: api, title: A}]\n"
                R"(actions: {stop-service: {request: {url: "$api/stop/$service", method: POST, body: '{"s": "$service"}'}}})",
                "{ready: .a.ok, version: .a.json.v}", R"(a: {request: {url: "$api/health"}})"),
            {{u"api"_s, u"http://127.0.0.1:%1"_s.arg(server.serverPort())}});
    }

    QTcpServer server;
    Millis nextDelay{0};
    QByteArray received;
    QByteArray response = "HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n{\"v\": \"9.1R18\"}";
};

TEST_F(Direct, ASystemCanBePolledByRequestsAlone)
{
    const auto platform = openApi();
    EXPECT_EQ(waitFor(platform->observe(a, {})).value().self.version.toString(), u"9.1R18"_s);
    response.replace("200", "503");
    EXPECT_EQ(waitFor(platform->observe(a, {})).value().self.state, NodeState::NotReady);
    server.close();
    EXPECT_EQ(waitFor(platform->observe(a, {})).error().kind, ErrorKind::Transport);
    EXPECT_EQ(read("a/logins"), "");
    EXPECT_FALSE(platform->capabilities().lease);
}

TEST_F(Direct, ValuesStayTextInARequest)
{
    EXPECT_EQ(carryOut(*openApi(), act::StopService{u"a\"b?$node"_s}).state,
              OperationStatus::State::Succeeded);
    EXPECT_THAT(received.toStdString(), testing::StartsWith("POST /stop/a%22b%3F"));
    EXPECT_THAT(received.toStdString(), testing::EndsWith(R"({"s": "a\"b?$node"})"));
}

TEST_F(Direct, ARequestWithoutAResponseIsUnknownAndIsNotSentAgain)
{
    response.clear();
    const act::StopService stop{u"web"_s};
    const auto platform = openApi();
    for (int again = 0; again < 2; ++again) {
        EXPECT_EQ(codeOf(carryOut(*platform, stop)), u"job-lost"_s);
    }
    const auto restarted = openApi();
    EXPECT_EQ(waitFor(restarted->probe({a}, stop, {u"run/1"_s}, {}, {})), ProbeOutcome::Failed);
    EXPECT_EQ(received.count("POST"), 1);
}

using Attempts = std::vector<ClientAttempt>;

QByteArray definitionWithProbe(const QByteArray& instruction)
{
    return definitionText("probe: {title: Reads, " + instruction + '}')
        .replace("format: 1", "format: 2");
}

void collectProbe(Platform& platform, Attempts& attempts, bool isLast = false)
{
    std::ranges::copy(
        waitFor(platform.offered<ClientProbes>().value()->collect({u"a"_s}, isLast)).value(),
        std::back_inserter(attempts));
}

qint64 refusedMs(const Attempts& attempts)
{
    Millis total{0};
    for (const ClientAttempt& attempt : attempts) {
        total += attempt.isServed ? Millis(0) : attempt.until - attempt.from;
    }
    return total.count();
}

TEST_F(Direct, AnInterruptionLastsUntilARequestIsAnswered)
{
    const auto platform = open(definitionWithProbe(
        "request: {url: 'http://127.0.0.1:" + QByteArray::number(server.serverPort()) + "/'}"));
    Attempts attempts;
    for (const char* status : {"200", "503", "200", "200"}) {
        response.replace(response.indexOf(' ') + 1, 3, status);
        clock->advance(Millis(500));
        nextDelay = Millis(700);
        collectProbe(*platform, attempts);
    }
    EXPECT_EQ(refusedMs(attempts), 700 + 500 + 700);
    EXPECT_EQ(attempts.at(1).reason.english(), u"HTTP status 503"_s);
}

TEST_F(LocalHosts, AnInterruptionLastsUntilAProbeScriptIsAnswered)
{
    const auto platform =
        open(definitionWithProbe(R"(run: 'if mkdir "$HOST/once"; then exit 1; fi; sleep 0.8')"));
    Attempts attempts;
    ASSERT_TRUE(test::waitUntil([&] {
        collectProbe(*platform, attempts);
        return std::ranges::any_of(attempts, &ClientAttempt::isServed);
    }));
    collectProbe(*platform, attempts, true);
    EXPECT_GE(refusedMs(attempts), 500 + 800 - 10); // the uptime has steps of 10 ms
}

TEST_F(LocalHosts, AProbeScriptSaysWhatItSaw)
{
    for (const auto& [script, hasData, reason] :
         {std::tuple(R"(echo first; printf "no \033primary\n\n" >&2; exit 1)", true,
                     R"(no \x1bprimary)"),
          std::tuple("sleep 60", true, "No response within 2 s"),
          std::tuple("fail_unknown no client", false, "no client"),
          std::tuple(R"(timeout 1 sh -c "while true; do true; done"; die Connection refused)", true,
                     "Connection refused"),
          std::tuple("exit 127", false, "It cannot run on a"),
          std::tuple("while true; do true; done", false, "a was too busy")}) {
        const auto platform = open(definitionWithProbe("run: '" + QByteArray(script) + '\''));
        Attempts attempts;
        ASSERT_TRUE(test::waitUntil([&] {
            collectProbe(*platform, attempts);
            return !attempts.empty();
        }));
        collectProbe(*platform, attempts, true);
        EXPECT_FALSE(attempts.front().isServed) << script;
        EXPECT_EQ(attempts.front().hasData, hasData) << script;
        EXPECT_EQ(attempts.front().reason.english().toStdString(), reason);
    }
}

TEST_F(LocalHosts, AProbeShowsNoPartOfASecretWhereItsLineIsCut)
{
    for (const auto& [padding, reason] :
         {std::pair(290, std::string(290, '0') + "***" + std::string(7, '0')),
          std::pair(3990, std::string("The last line of output is too long to show."))}) {
        replies = {"hunter2-hunter2"};
        const auto platform =
            open(definitionWithProbe("run: 'printf %0" + QByteArray::number(padding)
                                     + R"(d%s%020d 0 "$password" 0; exit 1')")
                 + "\nsettings: [{id: password, secret: true}]\n");
        Attempts attempts;
        ASSERT_TRUE(test::waitUntil([&] {
            collectProbe(*platform, attempts);
            return !attempts.empty();
        }));
        collectProbe(*platform, attempts, true);
        EXPECT_EQ(attempts.front().reason.english().toStdString(), reason);
    }
}

TEST_F(Direct, BareCommandsAreSentAsTheyAreAndTakeOnlyPlainValues)
{
    const auto platform =
        open(definitionText("ssh: {shell: bare}\nactions: {stop-service: {run: 'touch "
                            "$HOST/$service', check: 'test -e $HOST/$service'}}",
                            "{ready: true, version: .a.text}", "a: {run: 'printf 2.11'}"));
    EXPECT_EQ(waitFor(platform->observe(a, {})).value().self.version.toString(), u"2.11"_s);
    EXPECT_EQ(carryOut(*platform, act::StopService{u"web"_s}).state,
              OperationStatus::State::Succeeded);
    EXPECT_EQ(codeOf(carryOut(*platform, act::StopService{u"x y"_s}, u"2"_s)), u"command-failed"_s);
    EXPECT_FALSE(QFile::exists(path("a/x")));
}

} // namespace
} // namespace quorate::platform::described
