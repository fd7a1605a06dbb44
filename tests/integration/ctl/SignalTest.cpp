// SPDX-License-Identifier: GPL-3.0-or-later
// A signal while quoratectl waits for a person, in a terminal and through the stand-in for ssh.
#include "core/service/Services.h"
#include "core/service/cluster/Systems.h"
#include "tests/integration/ctl/Ctl.h"
#include "tests/support/StandInHosts.h"

#include <array>
#include <csignal>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

namespace quorate::ctltest {
namespace {

enum class Leaving : std::uint8_t { Terminate, ControlC, CloseTerminal };

/// quoratectl in a terminal of its own.
class InTerminal {
public:
    explicit InTerminal(const QStringList& arguments)
        : m_terminal(::posix_openpt(O_RDWR | O_NOCTTY | O_NONBLOCK | O_CLOEXEC))
    {
        EXPECT_TRUE(::grantpt(m_terminal) == 0 && ::unlockpt(m_terminal) == 0);
        m_process.setChildProcessModifier([name = QByteArray(::ptsname(m_terminal))] {
            ::setsid();
            const int own = ::open(name.constData(), O_RDWR | O_CLOEXEC);
            if (own < 0) {
                ::_exit(EXIT_FAILURE);
            }
            ::ioctl(own, TIOCSCTTY, 0);
            for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
                ::dup2(own, stream);
            }
            std::signal(SIGHUP, SIG_DFL); // the tests may run under nohup, or in the background
            std::signal(SIGINT, SIG_DFL);
        });
        m_process.start(Ctl::program(), arguments);
    }
    ~InTerminal()
    {
        m_process.kill();
        m_process.waitForFinished();
        ::close(m_terminal);
    }
    Q_DISABLE_COPY_MOVE(InTerminal)

    testing::AssertionResult shows(const char* words)
    {
        test::waitUntil([&] { return screen().contains(words) || hasEnded(); }, Seconds(60));
        return testing::AssertionResult(screen().contains(words)) << m_screen.toStdString();
    }
    void leave(Leaving how)
    {
        switch (how) {
        case Leaving::Terminate: m_process.terminate(); break;
        case Leaving::ControlC: EXPECT_EQ(::write(m_terminal, "\x03", 1), 1); break;
        case Leaving::CloseTerminal: ::close(std::exchange(m_terminal, -1)); break;
        }
    }
    testing::AssertionResult ends()
    {
        test::waitUntil(
            [this] {
                screen(); // or the program would block on a full terminal
                return hasEnded();
            },
            Seconds(30));
        return testing::AssertionResult(hasEnded()) << m_screen.toStdString();
    }
    [[nodiscard]] bool hasLeftEchoOff() const
    {
        termios settings{};
        return ::tcgetattr(m_terminal, &settings) == 0 && (settings.c_lflag & tcflag_t(ECHO)) == 0;
    }
    [[nodiscard]] int exitCode() const { return m_process.exitCode(); }

private:
    [[nodiscard]] bool hasEnded() const { return m_process.state() == QProcess::NotRunning; }
    const QByteArray& screen()
    {
        std::array<char, 4096> chunk{};
        for (ssize_t count = 0; (count = ::read(m_terminal, chunk.data(), chunk.size())) > 0;) {
            m_screen.append(chunk.data(), count);
        }
        return m_screen;
    }

    int m_terminal;
    QProcess m_process;
    QByteArray m_screen;
};

/// A restart lasts as long as the file "busy" exists.
constexpr const char* kSignalledSystem = R"yaml(
format: 2
id: demo
title: demo
ssh: {sudo: false}
rules: [{at-least: 1}]
poll:
  answers: {started: {run: 'cat "$HOST/started"'}}
  jq: '{ready: true, version: "1.0", member: $node, instance: "\($node)\(.started.text)"}'
actions:
  restart:
    restarts: service
    run: 'printf 1 >>"$HOST/started"; while [ -e "$HOST/../busy" ]; do sleep 0.1; done'
    check: 'true'
)yaml";

constexpr const char* kSignalledProcedure = R"yaml(
format: 1
id: demo-guided
title: Guided restart
system: demo
source: {document: Test, section: Signals}
users: {cut-off: false, impact: None.}
undo: None is needed.
needs-package: false
stabilisation: 10 s
parameters:
  - {id: ask-first, type: flag, title: Ask first, default: false}
steps:
  - each:
      order: leader-last
      steps:
        - {do: manual, title: Approve, instructions: Ask., question: "Is it approved?", only-with: ask-first, limit: 24 h}
        - {do: gate, title: Quorum check, limit: 2 min}
        - {do: run, action: restart, title: Restart, limit: 30 min}
        - {do: manual, title: Inspect, instructions: Look., question: "Is it fine?", limit: 24 h}
        - {do: wait-back, title: Wait, limit: 30 min}
)yaml";

class CtlSignal : public testing::TestWithParam<Leaving> {
protected:
    void SetUp() override
    {
        hosts.write("home/systems/demo/system.yaml", kSignalledSystem);
        hosts.write("home/systems/demo/demo-guided.yaml", kSignalledProcedure);
        {
            const auto services =
                service::Services::open({.home = hosts.path("home"), .useKeychain = false}).value();
            ASSERT_TRUE(services->systems().accept(*services->systems().find(u"demo"_s).value()));
        }
        call("connect --system demo a b c --environment test");
    }
    [[nodiscard]] QStringList wordsOf(const QByteArray& line) const
    {
        return QStringList{u"--home"_s, hosts.path("home")} + QString::fromUtf8(line).split(u' ');
    }
    QJsonObject call(const QByteArray& line, int exitCode = 0)
    {
        const Said said =
            saidOf(test::runProgram(Ctl::program(), wordsOf(line + " --json"), Seconds(90)));
        EXPECT_EQ(said.exitCode, exitCode) << (line + said.errors + said.output).toStdString();
        return said.last();
    }
    QStringList upgrade(const QByteArray& options = {})
    {
        const QByteArray plan = hosts.path("local/plan.yaml").toUtf8();
        call("plan --procedure demo-guided --nodes a -o " + plan + options);
        return wordsOf("upgrade --accept manual-steps --plan " + plan);
    }
    [[nodiscard]] QByteArray onHosts(const QByteArray& file) const
    {
        return hosts.read("a/" + file) + hosts.read("b/" + file) + hosts.read("c/" + file);
    }
    [[nodiscard]] QByteArray leases() const { return onHosts("quorate/lease"); }
    void awaitRestart() const
    {
        test::waitUntil([this] { return !onHosts("started").isEmpty(); }, Seconds(60));
    }
    /// Drops the connection to b, which asks for a code from now on.
    void makeHostAsk() const
    {
        hosts.write("b/prompt", "One-time code:");
        const int shell = hosts.read("b/pid").trimmed().toInt();
        ASSERT_GT(shell, 1);
        ::kill(shell, SIGKILL);
    }
    void expectInterrupted(InTerminal& program)
    {
        ASSERT_TRUE(program.ends());
        EXPECT_EQ(program.exitCode(), 1);
        EXPECT_FALSE(program.hasLeftEchoOff());
        EXPECT_EQ(call("run show").value(u"run")[u"attention"][u"code"].toString(), u"interrupted");
    }
    void expectSuccessAfterInspection()
    {
        EXPECT_EQ(call("run confirm").value(u"result").toString(), u"succeeded");
        EXPECT_EQ(onHosts("started"), "1");
    }
    void resumeUntilInspection(const char* command)
    {
        InTerminal resumed(wordsOf(command));
        ASSERT_TRUE(resumed.shows("Is it fine?"));
        resumed.leave(GetParam());
        expectInterrupted(resumed);
        EXPECT_EQ(leases(), "");
    }

    test::StandInHosts hosts;
};

TEST_P(CtlSignal, endsTheWaitAtAManualStepWithOrWithoutANodeOutOfService)
{
    InTerminal program(upgrade(" --param ask-first=true") << u"--yes"_s);
    ASSERT_TRUE(program.shows("Is it approved?"));
    ASSERT_NE(leases(), "");
    program.leave(GetParam());
    expectInterrupted(program);
    EXPECT_EQ(leases(), "");

    resumeUntilInspection("run confirm");
    expectSuccessAfterInspection();
}

TEST_P(CtlSignal, endsTheWaitAtAManualStepThatComesBeforeThePause)
{
    hosts.write("busy", "");
    InTerminal program(upgrade() << u"--yes"_s);
    awaitRestart();
    program.leave(GetParam());
    test::waitUntil(
        [this] { return call("run show").value(u"run")[u"phase"].toString() == u"pausing"; });
    QFile::remove(hosts.path("busy"));
    expectInterrupted(program);
    EXPECT_EQ(leases(), "");
}

TEST_P(CtlSignal, pausesARunThatWasStillResuming)
{
    InTerminal program(upgrade(" --param ask-first=true") << u"--yes"_s);
    ASSERT_TRUE(program.shows("Is it approved?"));
    program.leave(GetParam());
    expectInterrupted(program);

    // While its files are locked, the lease cannot be taken.
    std::array<QFile, 2> locks{QFile(hosts.path("a/quorate/lease.lock")),
                               QFile(hosts.path("b/quorate/lease.lock"))};
    for (QFile& lock : locks) {
        ASSERT_TRUE(lock.open(QIODevice::ReadOnly) && ::flock(lock.handle(), LOCK_EX) == 0);
    }
    InTerminal resumed(wordsOf("run confirm"));
    ASSERT_TRUE(resumed.shows("Approve"));
    resumed.leave(GetParam());
    std::ranges::for_each(locks, &QFile::close);
    ASSERT_TRUE(resumed.ends());
    EXPECT_EQ(call("run show").value(u"run")[u"attention"][u"code"].toString(), u"paused");
    EXPECT_EQ(leases() + onHosts("started"), "");
}

TEST_P(CtlSignal, endsTheWaitForASignInDuringARun)
{
    hosts.write("busy", "");
    InTerminal program(upgrade() << u"--yes"_s);
    awaitRestart();
    makeHostAsk();
    ASSERT_TRUE(program.shows("One-time code:"));
    program.leave(GetParam());
    expectInterrupted(program);
    EXPECT_EQ(hosts.read("a/quorate/lease") + hosts.read("c/quorate/lease"), "");

    QFile::remove(hosts.path("b/prompt"));
    QFile::remove(hosts.path("busy"));
    resumeUntilInspection("run resume");
    EXPECT_EQ(onHosts("started"), "1");
}

TEST_P(CtlSignal, beginsNoWaitForASignInLater)
{
    hosts.write("busy", "");
    InTerminal program(upgrade() << u"--yes"_s);
    awaitRestart();
    program.leave(GetParam());
    test::waitUntil(
        [this] { return call("run show").value(u"run")[u"phase"].toString() == u"pausing"; });
    makeHostAsk();
    expectInterrupted(program);
    EXPECT_EQ(hosts.read("a/quorate/lease") + hosts.read("c/quorate/lease"), "");
}

TEST_P(CtlSignal, endsTheWaitForASignInBeforeAnyWorkAndRestoresTheEcho)
{
    hosts.write("b/prompt", "One-time code:");
    InTerminal program(wordsOf("status"));
    ASSERT_TRUE(program.shows("One-time code:"));
    program.leave(GetParam());
    EXPECT_TRUE(program.ends());
    EXPECT_NE(program.exitCode(), 0);
    EXPECT_FALSE(program.hasLeftEchoOff());
}

TEST_P(CtlSignal, endsTheWaitForAConfirmation)
{
    InTerminal program(wordsOf("patch --procedure demo-guided --nodes a --accept manual-steps"));
    ASSERT_TRUE(program.shows("Type yes"));
    program.leave(GetParam());
    EXPECT_TRUE(program.ends());
    EXPECT_EQ(leases() + onHosts("started"), "");
}

std::string nameOfLeaving(const testing::TestParamInfo<Leaving>& each)
{
    return std::array{"terminate", "controlC", "closeTerminal"}.at(each.index);
}

INSTANTIATE_TEST_SUITE_P(Leaving, CtlSignal,
                         testing::Values(Leaving::Terminate, Leaving::ControlC,
                                         Leaving::CloseTerminal),
                         nameOfLeaving);

} // namespace
} // namespace quorate::ctltest
