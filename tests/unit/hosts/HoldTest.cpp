// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/system/LocalHosts.h"

namespace quorate::platform::described {
namespace {

class HeldHosts : public LocalHosts {
protected:
    std::unique_ptr<Platform> openHeld(const QString& port)
    {
        return open(definitionText(R"(ssh: {hold: {fallback-port: $rescue, advice: Use the console}}
settings: [{id: rescue, title: R}]
actions:
  take-backup: {backup: data, run: 'cp "$HOST/data" "$backup"'}
  verify-fallback-port: {check: 'true'}
)"),
                    {{u"rescue"_s, port}});
    }

    void stopServer(const char* file) { write(file, "ssh: connect to host a: Connection refused"); }
};

TEST_F(HeldHosts, RunJobsAndDownloadBackupsAfterTheServerHasStopped)
{
    const QByteArray data = QByteArray("a\0\n\xff"
                                       "b",
                                       5)
                                .repeated(500'000);
    write("a/data", data);
    const auto platform = openHeld({});
    ASSERT_TRUE(test::waitFor(platform->observe(a, {})));
    stopServer("a/refusal");
    const OperationStatus status = carryOut(*platform, act::TakeBackup{path("copies")});
    ASSERT_EQ(status.state, OperationStatus::State::Succeeded)
        << status.message.english().toStdString();
    EXPECT_TRUE(read("copies/a-run-1-data") == data);
    EXPECT_EQ(read("a/logins"), "login\n");
}

TEST_F(HeldHosts, KeepTheConnectionWhileACommandIsOverdue)
{
    ssh::Prompts none({}, nullptr);
    ssh::Shell shell({.host = u"a"_s, .isHeld = true}, {}, none, clock, nullptr);
    const auto slow =
        shell.run(R"(until [ -e "$HOST/go" ]; do sleep 0.02; done; echo late)", Millis(1));
    EXPECT_EQ(test::waitFor(slow).error().kind, ErrorKind::Timeout);
    write("a/go", "x");
    Result<ssh::Output> next;
    test::waitUntil([&] {
        next = test::waitFor(shell.run("echo next", kRequestTimeout));
        return next.has_value();
    });
    EXPECT_EQ(next.value().text, "next\n");
    EXPECT_EQ(read("a/logins"), "login\n");
}

TEST_F(HeldHosts, UseTheSecondServerOrSayWhatToDo)
{
    stopServer("a/refusal");
    EXPECT_TRUE(test::waitFor(openHeld(u"2222"_s)->observe(a, {})));
    stopServer("a/second-refusal");
    EXPECT_EQ(test::waitFor(openHeld(u"2222"_s)->observe(a, {})).error().cure,
              u"Use the console"_s);
}

TEST_F(HeldHosts, VerifyTheSecondServerWithOneNewLogin)
{
    const auto verified = [this](const QString& port) {
        const auto platform = openHeld(port);
        const Act gate =
            platform->capabilities().definition->actions.at(systems::kVerifyFallbackPort);
        return carryOut(*platform, gate).state == OperationStatus::State::Succeeded;
    };
    EXPECT_TRUE(verified(u"2222"_s));
    EXPECT_FALSE(verified({}));
    EXPECT_FALSE(verified(u"22"_s));
    stopServer("a/second-refusal");
    EXPECT_FALSE(verified(u"2222"_s));
    EXPECT_EQ(read("a/logins").count('\n'), 2);
}

} // namespace
} // namespace quorate::platform::described
