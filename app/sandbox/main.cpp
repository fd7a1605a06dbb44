// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/cli/Commands.h"
#include "core/os/Os.h"

#include <QCoreApplication>

int main(int argc, char** argv)
{
    quorate::os::prepareProcess();
    if (argc > 1 && qstrcmp(argv[1], "supervise") == 0) {
        quorate::os::closeInheritedFiles(); // a daemon must not keep the caller's files open
    }
    const QCoreApplication app(argc, argv);
    return quorate::sandbox::run(QCoreApplication::arguments().mid(1));
}
