// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/os/Workstation.h"
#include "tests/integration/ctl/Ctl.h"
#include "tests/support/Environment.h"
#include "tests/support/Test.h"

#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusUnixFileDescriptor>
#include <QDBusVirtualObject>
#include <QDateTime>
#include <QFile>

#include <array>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace quorate::ctltest {
namespace {

/// A stand-in for logind, on a private bus that serves as the system's.
class Logind final : public QDBusVirtualObject {
public:
    Logind()
    {
        m_bus.start(u"dbus-daemon"_s, {u"--nofork"_s, u"--print-address"_s, u"--config-file"_s,
                                       test::sourcePath(u"tests/support/session-bus.conf"_s)});
        m_bus.waitForOutput(QRegularExpression(u"\n"_s));
        const QByteArray address = m_bus.output().trimmed();
        auto bus = QDBusConnection::connectToBus(QString::fromUtf8(address), u"logind"_s);
        EXPECT_TRUE(bus.registerVirtualObject(u"/org/freedesktop/login1"_s, this)
                    && bus.registerService(u"org.freedesktop.login1"_s));
        qputenv("DBUS_SYSTEM_BUS_ADDRESS", address);
    }
    ~Logind() override
    {
        qputenv("DBUS_SYSTEM_BUS_ADDRESS", "disabled:");
        QDBusConnection::disconnectFromBus(u"logind"_s);
        std::ranges::for_each(m_locks, ::close);
    }

    /// The locks whose file descriptor is still open somewhere.
    [[nodiscard]] auto held() const
    {
        return std::ranges::count_if(m_locks, [](int lock) {
            char byte = 0;
            return ::read(lock, &byte, 1) < 0;
        });
    }

    QStringList granted;
    bool isRemoteSession = false;

private:
    [[nodiscard]] QString introspect(const QString& /*path*/) const override { return {}; }
    bool handleMessage(const QDBusMessage& call, const QDBusConnection& bus) override
    {
        if (call.interface() != u"org.freedesktop.login1.Manager" || call.member() != u"Inhibit") {
            return false;
        }
        QMetaObject::invokeMethod(
            this, [this, call, bus] { bus.send(replyTo(call)); }, Qt::QueuedConnection);
        return true;
    }
    QDBusMessage replyTo(const QDBusMessage& call)
    {
        const QStringList words = QVariant(call.arguments()).toStringList();
        std::array<int, 2> ends{};
        if ((isRemoteSession && words.value(0) != u"idle")
            || ::pipe2(ends.data(), O_CLOEXEC | O_NONBLOCK) != 0) {
            return call.createErrorReply(QDBusError::AccessDenied, u"Access denied"_s);
        }
        granted.append(words.join(u'|'));
        m_locks.push_back(ends[0]);
        QDBusUnixFileDescriptor lock;
        lock.giveFileDescriptor(ends[1]);
        return call.createReply(QVariant::fromValue(lock));
    }

    test::ChildProcess m_bus;
    std::vector<int> m_locks;
};

TEST(KeepAwake, LastsExactlyAsLongAsTheWork)
{
    Logind logind;
    auto first = std::make_unique<QObject>();
    auto second = std::make_unique<QObject>();
    os::keepAwake(u"over at once"_s, std::make_unique<QObject>().get());
    os::keepAwake(u"first"_s, first.get());
    test::waitUntil([&] { return logind.granted.size() == 2; });
    logind.isRemoteSession = true;
    os::keepAwake(u"second"_s, second.get());
    test::waitUntil([&] { return logind.granted.size() == 3; });
    EXPECT_EQ(logind.granted.mid(1), QStringList({u"sleep:shutdown|Quorate|first|block"_s,
                                                  u"idle|Quorate|second|block"_s}));
    test::waitUntil([&] { return logind.held() == 2; });
    first.reset();
    test::waitUntil([&] { return logind.held() == 1; });
    second.reset();
    test::waitUntil([&] { return logind.held() == 0; });
}

class CtlWorkstation : public testing::Test {
protected:
    void SetUp() override { ASSERT_TRUE(cluster.isUp()); }

    Logind logind;
    PracticeCluster cluster{u"mss"_s, 3, kSpeed};
    Ctl ctl{cluster};
};

TEST_F(CtlWorkstation, staysAwakeForStagingActionsAndAScheduledRun)
{
    const QString package = cluster.package(u"14.2.0"_s);
    const QString plan = ctl.plan(package);
    EXPECT_EQ(ctl.run({u"backup"_s, u"create"_s, u"--yes"_s}).exitCode, 0)
        << ctl.heard().right(600).toStdString();
    const QString tonight = QDateTime::currentDateTimeUtc().addSecs(36'000).toString(Qt::ISODate);
    Followed upgrade(ctl, Ctl::upgradeArguments(plan) << u"--earliest-start"_s << tonight);
    upgrade.process().waitForOutput(QRegularExpression(uR"("scheduled")"_s), Seconds(60));
    test::waitUntil([this] { return logind.granted.size() >= 3; });
    EXPECT_THAT(logind.granted.join(u' ').toStdString(),
                testing::ContainsRegex("being staged.*An action.*scheduled"));
    EXPECT_EQ(logind.granted.size(), 3);
    EXPECT_EQ(logind.held(), 1);
    upgrade.process().killNow();
    test::waitUntil([this] { return logind.held() == 0; });
}

TEST_F(CtlWorkstation, aRunGoesOnWhileNobodyReadsItsOutput)
{
    const QString plan = ctl.plan(cluster.package(u"14.2.0"_s));
    const QString path = cluster.temporary().path(u"pipe"_s);
    ASSERT_EQ(::mkfifo(qPrintable(path), 0600), 0);
    const int fifo = ::open(qPrintable(path), O_RDWR | O_NONBLOCK | O_CLOEXEC);
    ASSERT_GT(::fcntl(fifo, F_SETPIPE_SZ, 4096), 0); // full after the first steps
    test::ChildProcess upgrade;
    upgrade.start(u"sh"_s,
                  QStringList{u"-c"_s, uR"(exec "$@" --verbose >"$0" 2>&1)"_s, path, Ctl::program()}
                      + ctl.options() + Ctl::upgradeArguments(plan));
    ASSERT_TRUE(test::waitUntil([this] { return logind.granted.size() == 2 && logind.held() == 0; },
                                Seconds(90)));
    for (const int node : {1, 2, 3}) {
        EXPECT_EQ(versionOf(cluster, node), u"14.2.0"_s);
    }
    EXPECT_TRUE(upgrade.isRunning()) << "it waits for the reader";
    test::ChildProcess reader;
    reader.start(u"cat"_s, {path});
    EXPECT_EQ(upgrade.waitForEnd(), 0);
    ::close(fifo);
    reader.waitForEnd();
    EXPECT_TRUE(reader.output().contains(R"("result":"succeeded")"));
}

TEST(CtlPassword, mayComeFromWindowsPowerShell)
{
    const test::TempDir folder;
    const auto outcome = test::runProgram(u"sh"_s, {u"-ec"_s, uR"(cd "$1"; umask 077
printf '\377\376p\0\344\0\r\0\n\0' >password
"$0" --home h cert request a.example --key-file key --key-password password
openssl req -x509 -key key -passin pass:pä -subj /CN=a.example -out cert
openssl pkcs12 -export -in cert -inkey key -passin pass:pä -passout pass:pä -out all.p12
printf '\357\273\277pä\r\n' | "$0" --home h cert show all.p12 --password-stdin --json)"_s,
                                                    Ctl::program(), folder.path()});
    EXPECT_EQ(outcome.exitCode, 0) << outcome.errors.toStdString();
    EXPECT_TRUE(outcome.output.contains(R"("keys":[{)")) << outcome.output.toStdString();
}

} // namespace
} // namespace quorate::ctltest
