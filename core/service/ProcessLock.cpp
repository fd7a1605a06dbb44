// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/ProcessLock.h"

#include "core/base/PlainFile.h"

#include <QFile>
#include <QSysInfo>

namespace quorate::service {

std::unique_ptr<QLockFile> processLock(const QString& path)
{
    constexpr qint64 kBytesMax = 4096;    // a few short lines
    constexpr qsizetype kMachineLine = 3; // lines: process, program, host, machine, boot
    const auto text = readPlainFile(path, kBytesMax);
    const QList<QByteArray> lines = text ? text->split('\n') : QList<QByteArray>();
    if (const QByteArray machine = lines.value(kMachineLine);
        !machine.isEmpty() && machine != QSysInfo::machineUniqueId()) {
        QFile::remove(path);
    }
    auto lock = std::make_unique<QLockFile>(path);
    lock->setStaleLockTime(0); // stale only when its process is gone, never by age
    return lock;
}

} // namespace quorate::service
