// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Environment.h"

#include "core/os/Os.h"
#include "tests/support/Selection.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <QCoreApplication>
#include <QHostAddress>
#include <QLocale>
#include <QStandardPaths>
#include <QTcpServer>

namespace quorate::test {

void prepareProcess()
{
    os::prepareProcess();
    qputenv("DBUS_SYSTEM_BUS_ADDRESS", "disabled:"); // no test keeps this computer awake
    QStandardPaths::setTestModeEnabled(true);
    QLocale::setDefault(QLocale::c());
}

int runAllTests(int argc, char** argv)
{
    QCoreApplication::setApplicationName(QStringLiteral("quorate-test"));
    ::testing::InitGoogleMock(&argc, argv);
    if (!selectOwnSuites(QCoreApplication::arguments().first())) {
        return EXIT_FAILURE;
    }
    return RUN_ALL_TESTS();
}

/// The ports lie below those that the system gives to outgoing connections, which could take one
/// while its server restarts. Listening on a block's last port keeps other tests off the block.
quint16 freePort()
{
    constexpr int kFirst = 10'000;
    constexpr int kEnd = 19'000;
    constexpr int kBlock = 12;
    for (int first = kFirst; first < kEnd; first += kBlock) {
        auto claim = std::make_unique<QTcpServer>();
        bool isFree = claim->listen(QHostAddress::LocalHost, quint16(first + kBlock - 1));
        for (int port = first; isFree && port < first + kBlock - 1; ++port) {
            isFree = QTcpServer().listen(QHostAddress::LocalHost, quint16(port));
        }
        if (isFree) {
            claim.release()->setParent(QCoreApplication::instance());
            return quint16(first);
        }
    }
    ADD_FAILURE() << "no free loopback port";
    return 0;
}

QString sourcePath(const QString& relative)
{
    static const QString root =
        qEnvironmentVariable("QUORATE_SOURCE_DIR", QStringLiteral(QUORATE_SOURCE_DIR));
    return root + QLatin1Char('/') + relative;
}

QString buildPath(const QString& relative)
{
    static const QString root =
        qEnvironmentVariable("QUORATE_BINARY_DIR", QStringLiteral(QUORATE_BINARY_DIR));
    return root + QLatin1Char('/') + relative;
}

} // namespace quorate::test
