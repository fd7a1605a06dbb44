// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Test.h"

#include "core/secret/KeychainStore.h"
#include "tests/support/Missing.h"

#include <QProcess>
#include <QStandardPaths>

#include <csignal>

namespace quorate::secret {
namespace {

using test::waitFor;

/// A real keyring, unlocked with an empty password, in the session bus that the test runs in.
class Keychain : public testing::Test {
protected:
    void SetUp() override
    {
        const QString program =
            QStandardPaths::findExecutable(QStringLiteral("gnome-keyring-daemon"));
        const QByteArray bus = qgetenv("DBUS_SESSION_BUS_ADDRESS");
        if (program.isEmpty() || bus.isEmpty() || bus.startsWith("disabled")) {
            test::reportMissing(
                QStringLiteral("needs gnome-keyring-daemon and a session bus (dbus-run-session)"));
            return;
        }
        m_daemon.start(program, {QStringLiteral("--unlock"), QStringLiteral("--foreground"),
                                 QStringLiteral("--components=secrets")});
        ASSERT_TRUE(m_daemon.waitForStarted());
        m_daemon.write("\n");
        m_daemon.closeWriteChannel();
        ASSERT_TRUE(m_daemon.waitForReadyRead(10'000))
            << "the keyring does not say that it is ready";
        ASSERT_TRUE(test::waitUntil([this] { return keyringProcess() == m_daemon.processId(); }));
    }
    void TearDown() override
    {
        m_daemon.terminate();
        m_daemon.waitForFinished(5000);
    }
    /// Who has the keychain's name on the bus.
    static pid_t keyringProcess()
    {
        QProcess ask;
        ask.start(QStringLiteral("dbus-send"),
                  {QStringLiteral("--session"), QStringLiteral("--print-reply=literal"),
                   QStringLiteral("--dest=org.freedesktop.DBus"), QStringLiteral("/"),
                   QStringLiteral("org.freedesktop.DBus.GetConnectionUnixProcessID"),
                   QStringLiteral("string:org.freedesktop.secrets")});
        ask.waitForFinished();
        return pid_t(ask.readAllStandardOutput().trimmed().split(' ').last().toInt());
    }
    QProcess m_daemon;
    KeychainStore store{nullptr, QStringLiteral("Quorate test")};
};

TEST_F(Keychain, WritesReadsAndRemoves)
{
    const QString key = QStringLiteral("cluster/7/password");
    const auto absent = waitFor(store.read(key), Seconds(20));
    ASSERT_FALSE(absent.has_value());
    EXPECT_EQ(absent.error().code, QStringLiteral("secret-absent"))
        << describe(absent.error()).english().toStdString();
    const auto written =
        waitFor(store.write(key, Secret(QByteArray("p\xc3\xa4ss \"\\"))), Seconds(20));
    ASSERT_TRUE(written.has_value()) << describe(written.error()).english().toStdString();
    const auto read = waitFor(store.read(key), Seconds(20));
    ASSERT_TRUE(read.has_value()) << describe(read.error()).english().toStdString();
    EXPECT_EQ((*read)->reveal(), QByteArray("p\xc3\xa4ss \"\\"));
    EXPECT_TRUE(waitFor(store.remove(key), Seconds(20)).has_value());
    EXPECT_FALSE(waitFor(store.read(key), Seconds(20)).has_value());
}

/// As when it asks to be unlocked on a display that nobody looks at.
TEST_F(Keychain, OneThatDoesNotAnswerIsNamedAndGivenUp)
{
    const QString key = QStringLiteral("cluster/8/password");
    int named = 0;
    KeychainStore patient(nullptr, QStringLiteral("Quorate test"),
                          KeychainStore::kNamedAfter + Millis(500), [&named] { ++named; });
    ASSERT_FALSE(waitFor(store.read(key), Seconds(20))); // somebody answers by now
    const auto keyring = pid_t(m_daemon.processId());
    ASSERT_EQ(::kill(keyring, SIGSTOP), 0);
    const auto late = waitFor(patient.read(key), Seconds(20));
    ASSERT_FALSE(late);
    EXPECT_EQ(late.error().code, QStringLiteral("keychain-timeout"));
    EXPECT_EQ(named, 1);
    EXPECT_TRUE(patient.read(key).isFinished()) << "not once more the whole time";
    ASSERT_EQ(::kill(keyring, SIGCONT), 0);
    EXPECT_TRUE(test::waitUntil([&] { return !patient.read(key).isFinished(); }, Seconds(20)))
        << "it answers again, so it is asked again";
}

TEST(Memory, KeepsAndForgets)
{
    const auto store = makeMemoryStore();
    const QString key = QStringLiteral("k");
    EXPECT_EQ(waitFor(store->read(key)).error().code, QStringLiteral("secret-absent"));
    EXPECT_TRUE(waitFor(store->write(key, Secret(QByteArray("v")))).has_value());
    EXPECT_EQ(waitFor(store->read(key)).value()->reveal(), QByteArray("v"));
    EXPECT_TRUE(waitFor(store->remove(key)).has_value());
    EXPECT_FALSE(waitFor(store->remove(key)).has_value());
}

} // namespace
} // namespace quorate::secret
