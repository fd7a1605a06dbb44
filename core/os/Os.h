// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QFileDevice>
#include <QStringList>

#include <chrono>
#include <cstdio>
#include <functional>
#include <memory>

class QObject;
class QProcess;

/// Everything that differs between operating systems. Unix.cpp and Windows.cpp implement it.
namespace quorate::os {

enum class Family { Linux, MacOs, Windows };
[[nodiscard]] Family family();

/// Call at the start of main. On Windows, the standard streams then carry unchanged bytes, and the
/// console shows UTF-8. On macOS, programs are found as in a shell, and App Nap is held off.
void prepareProcess();

/// The name of the account that this process runs as. No variable can change it.
[[nodiscard]] QString userName();

/// Monotonic time that includes the time during which the computer slept.
[[nodiscard]] std::chrono::nanoseconds steadyNow();

/// Flushes an open file to the disk.
[[nodiscard]] bool syncFile(int handle);
/// Flushes a folder to the disk, which makes a rename in it durable.
void syncFolder(const QString& folder);
/// Identifies the file that is at `path` now, so that a replacement can be noticed. Empty if there
/// is none.
[[nodiscard]] QByteArray fileIdentity(const QString& path);

/// The file's permissions. On Windows, those of "others" are what the access list grants to broad
/// groups such as Everyone and Users.
[[nodiscard]] QFileDevice::Permissions permissionsOf(const QFileDevice& file);
/// What a new file gets by default.
[[nodiscard]] QFileDevice::Permissions usualFilePermissions();
/// Lets only the current user access an existing file or folder.
[[nodiscard]] bool makePrivate(const QString& path);

/// The root certificates (DER) of a system that keeps them where OpenSSL does not look.
[[nodiscard]] QByteArrayList nativeRoots();

/// The 256 characters of a single-byte encoding such as windows-1251. Empty if it is unknown, or if
/// Qt has to provide such encodings on this system.
[[nodiscard]] QString codePage(const QString& encoding);

/// Prevents child processes from inheriting the open file.
void keepFromChildren(std::FILE* file);

/// Call before starting the process. Gives it its own process group, so that its children can be
/// killed with it.
void giveOwnGroup(QProcess& process);
/// Like giveOwnGroup, and also detaches the process from the terminal.
void giveOwnSession(QProcess& process);
/// Kills the process and its group. Does nothing if it is not running.
void killGroup(QProcess& process);
/// Kills this process and its group, if that was started with giveOwnSession. Not on Windows.
void killOwnGroup();
/// Call before starting the process. It is killed when this one ends, except on macOS.
void endWithThisProcess(QProcess& process);
/// Closes all files but the standard streams. Call it before anything is opened.
void closeInheritedFiles();
/// The arguments of a running process, its program first. Empty if it has ended.
[[nodiscard]] QStringList commandLineOf(qint64 pid);
enum class Ending { Ask, Kill };
/// Ends another process. Windows cannot ask it to end, and always kills it.
void endProcess(qint64 pid, Ending how);
/// Limits the memory of this process, and ends it with the status kOutOfTime once it has used this
/// much more processor time. Zero cancels that.
void limitThisProcess(std::size_t memoryBytes, std::chrono::milliseconds processorTime);
inline constexpr int kOutOfTime = 124;

/// Makes a write to a closed pipe fail instead of ending this process.
void ignoreBrokenPipes();
/// While the result exists, Ctrl-C and a request to terminate call `handler` in the event loop
/// instead of ending this process. Only one may exist at a time. Null if they cannot be caught.
[[nodiscard]] std::unique_ptr<QObject> catchInterrupts(const std::function<void()>& handler);

[[nodiscard]] bool isTerminal(std::FILE* file);
enum class Echo { On, Off };
/// Reads one line from the terminal without blocking, and restores the terminal's settings
/// afterwards or when `owner` is destroyed. The line lacks its line feed if Ctrl-C or Ctrl-D ended
/// it. Returns false, and never calls `done`, if there is no terminal.
[[nodiscard]] bool readTerminalLine(Echo echo, QObject* owner,
                                    const std::function<void(QByteArray)>& done);

} // namespace quorate::os
