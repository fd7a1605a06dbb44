// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/ProcessGroup.h"

#include <QProcess>

#ifdef Q_OS_UNIX
#include <csignal>
#include <unistd.h>
#endif

namespace quorate {

void giveOwnGroup([[maybe_unused]] QProcess& process)
{
#ifdef Q_OS_UNIX
    process.setChildProcessModifier([] { ::setpgid(0, 0); });
#endif
}

void giveOwnSession([[maybe_unused]] QProcess& process)
{
#ifdef Q_OS_UNIX
    process.setChildProcessModifier([] { ::setsid(); });
#endif
}

void killGroup(QProcess& process)
{
#ifdef Q_OS_UNIX
    if (process.processId() > 0) {
        ::kill(-pid_t(process.processId()), SIGKILL);
    }
#endif
    process.kill();
}

} // namespace quorate
