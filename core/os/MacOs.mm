// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/os/OpenFiles.h"
#include "core/os/Os.h"

#import <Foundation/Foundation.h>
#include <sys/sysctl.h>

namespace quorate::os {

Family family() { return Family::MacOs; }

void prepareProcess()
{
    allowManyOpenFiles();
    // A program started from the Finder lacks the folders of Homebrew and MacPorts.
    qputenv("PATH", qgetenv("PATH") + ":/opt/homebrew/bin:/usr/local/bin:/opt/local/bin");
    // App Nap delays the timers of a hidden window, which Quorate would take for sleep.
    [[[NSProcessInfo processInfo]
        beginActivityWithOptions:NSActivityUserInitiatedAllowingIdleSystemSleep
                          reason:@"Polling clusters"] retain];
}

std::chrono::nanoseconds steadyNow() { return std::chrono::steady_clock::now().time_since_epoch(); }

void endWithThisProcess(QProcess& /*process*/) {}

QStringList commandLineOf(qint64 pid)
{
    int name[] = {CTL_KERN, KERN_PROCARGS2, int(pid)};
    std::size_t size = 0;
    if (::sysctl(name, 3, nullptr, &size, nullptr, 0) != 0) {
        return {};
    }
    QByteArray bytes(qsizetype(size), '\0');
    if (::sysctl(name, 3, bytes.data(), &size, nullptr, 0) != 0 || size < sizeof(int)) {
        return {};
    }
    // The number of arguments, the program's path, the arguments, and then the environment.
    const int count = *reinterpret_cast<const int*>(bytes.constData());
    return QString::fromUtf8(bytes.left(qsizetype(size)).mid(sizeof(int)))
        .split(QChar(0), Qt::SkipEmptyParts)
        .mid(1, count);
}

} // namespace quorate::os
