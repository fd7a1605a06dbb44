// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/os/Os.h"

#include <QFileInfo>
#include <QProcess>

#include <io.h>
#include <qt_windows.h>

namespace quorate::os {

Family family() { return Family::Windows; }

QString userName() { return qEnvironmentVariable("USERNAME", QStringLiteral("operator")); }

std::chrono::nanoseconds steadyNow() { return std::chrono::steady_clock::now().time_since_epoch(); }

bool syncFile(int handle) { return _commit(handle) == 0; }

void keepFromChildren(std::FILE* file)
{
    SetHandleInformation(reinterpret_cast<HANDLE>(_get_osfhandle(_fileno(file))),
                         HANDLE_FLAG_INHERIT, 0);
}

void syncFolder(const QString& /*folder*/) {} // NTFS journals renames

QByteArray fileIdentity(const QString& path)
{
    return QFileInfo::exists(path) ? "there" : ""; // an open file cannot be moved or deleted
}

void giveOwnGroup(QProcess& /*process*/) {}

void giveOwnSession(QProcess& /*process*/) {}

void killGroup(QProcess& process) { process.kill(); }

void ignoreBrokenPipes() {} // Windows has no such signal

bool isTerminal(std::FILE* file) { return _isatty(_fileno(file)) != 0; }

// The following are not implemented on Windows. A jq program has only its parent's timeout there,
// Ctrl-C ends the process (a run can still be resumed), and the terminal asks no questions.

void limitThisProcess(std::size_t /*memoryBytes*/, std::chrono::seconds /*timeout*/) {}

std::unique_ptr<QObject> catchInterrupts(const std::function<void()>& /*handler*/)
{
    return nullptr;
}

bool readTerminalLine(Echo /*echo*/, QObject* /*owner*/,
                      const std::function<void(QByteArray)>& /*done*/)
{
    return false;
}

} // namespace quorate::os
