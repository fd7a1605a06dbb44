// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/os/OpenFiles.h"
#include "core/os/Os.h"

#include <QFile>
#include <QProcess>

#include <csignal>
#include <ctime>

#include <sys/prctl.h>
#include <unistd.h>

namespace quorate::os {

Family family() { return Family::Linux; }

void prepareProcess() { allowManyOpenFiles(); }

std::chrono::nanoseconds steadyNow()
{
    timespec now{};
    clock_gettime(CLOCK_BOOTTIME, &now); // steady_clock stops during sleep
    return std::chrono::seconds(now.tv_sec) + std::chrono::nanoseconds(now.tv_nsec);
}

QByteArrayList nativeRoots() { return {}; }

void endWithThisProcess(QProcess& process)
{
    process.setChildProcessModifier([parent = ::getpid()] {
        ::prctl(PR_SET_PDEATHSIG, SIGKILL);
        if (::getppid() != parent) {
            ::_exit(1);
        }
    });
}

QStringList commandLineOf(qint64 pid)
{
    QFile file(QStringLiteral("/proc/%1/cmdline").arg(pid));
    return file.open(QIODevice::ReadOnly)
               ? QString::fromLocal8Bit(file.readAll()).split(QChar(0), Qt::SkipEmptyParts)
               : QStringList();
}

} // namespace quorate::os
