// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Test.h"

#include "core/os/Os.h"
#include "tests/support/TempDir.h"

#include <QCoreApplication>
#include <QFile>

namespace quorate::os {
namespace {

TEST(Os, APrivateFileGrantsNothingToOthers)
{
    const test::TempDir folder;
    const QString path = folder.write(QStringLiteral("pass wörd"), "secret");
    if (family() != Family::Windows) { // where Qt cannot grant it
        ASSERT_TRUE(QFile::setPermissions(path, QFile::ReadOwner | QFile::ReadOther));
        EXPECT_TRUE(permissionsOf(QFile(path)).testFlag(QFile::ReadOther));
    }
    ASSERT_TRUE(makePrivate(path));
    EXPECT_FALSE(permissionsOf(QFile(path)).testAnyFlags(QFile::ReadGroup | QFile::ReadOther));
    EXPECT_EQ(folder.read(QStringLiteral("pass wörd")), "secret");
    EXPECT_FALSE(makePrivate(path + u'2'));
}

TEST(Os, OnlyARunningProcessHasACommandLine)
{
    EXPECT_TRUE(commandLineOf(QCoreApplication::applicationPid()).value(0).contains(u"os_unit"));
    EXPECT_TRUE(commandLineOf(0).isEmpty());
}

} // namespace
} // namespace quorate::os
