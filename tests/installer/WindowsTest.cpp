// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/MoveIntoPlace.h"
#include "core/os/Workstation.h"
#include "tests/support/Environment.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"

#include <qt_windows.h>

namespace quorate::os {
namespace {

bool mayLogOff()
{
    bool may = true;
    EnumThreadWindows(
        GetCurrentThreadId(),
        [](HWND window, LPARAM result) -> BOOL {
            *reinterpret_cast<bool*>(result) &=
                SendMessageW(window, WM_QUERYENDSESSION, 0, 0) != FALSE;
            return TRUE;
        },
        reinterpret_cast<LPARAM>(&may));
    return may;
}

TEST(Windows, ObjectsToALogoffUntilAllWorkHasEnded)
{
    auto first = std::make_unique<QObject>();
    auto second = std::make_unique<QObject>();
    keepAwake(u"A run"_s, first.get());
    keepAwake(u"An action"_s, second.get());
    first.reset();
    EXPECT_FALSE(mayLogOff());
    second.reset();
    EXPECT_TRUE(mayLogOff());
}

TEST(Windows, AConsoleProgramGetsAWindow)
{
    const test::TempDir folder;
    const QString mark = folder.path(u"seen"_s);
    ASSERT_TRUE(startVisibly(test::buildPath(u"bin/console_probe.exe"_s), {mark}));
    test::waitUntil([&mark] { return QFile::exists(mark); });
}

TEST(Windows, ADownloadWaitsForAProgramThatReadsIt)
{
    const test::TempDir folder;
    QFile part(folder.write(u"backup.part"_s, "data"));
    QFile scanner(part.fileName());
    ASSERT_TRUE(scanner.open(QIODevice::ReadOnly));
    EXPECT_TRUE(
        moveIntoPlace(part, folder.path(u"backup"_s), [&scanner](auto) { scanner.close(); }));
    EXPECT_FALSE(scanner.isOpen()) << "the first attempt must have failed";
    EXPECT_EQ(folder.read(u"backup"_s), "data");
}

} // namespace
} // namespace quorate::os
