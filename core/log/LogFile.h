// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <memory>

namespace quorate::log {

/// The folder of a home that holds its log files.
[[nodiscard]] QString folderOf(const QString& home);

/// While it lives, every Qt message of this process goes to rotating files in folderOf(home).
/// Create one early in main, and destroy it after all other threads have ended. It never creates
/// the home and never fails: a line that cannot be written is dropped.
class LogFile {
public:
    /// An empty `home` means no file. `program` names the file. With `verbose`, debug lines are
    /// logged too, and every line also goes to standard error.
    LogFile(const QString& home, const QString& program, bool verbose);
    LogFile(const LogFile&) = delete;
    LogFile& operator=(const LogFile&) = delete;
    ~LogFile();

private:
    class Router;
    std::unique_ptr<Router> m_router;
};

} // namespace quorate::log
