// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFile>
#include <QThread>

#include <filesystem>
#include <functional>

namespace quorate {

/// Renames a finished file to `path`, replacing the file there in one step. A virus scanner briefly
/// holds a file that was just closed, so this tries for 3 s. It blocks, but for less than a gap
/// (ADR 12).
[[nodiscard]] inline bool moveIntoPlace(
    QFile& file, const QString& path,
    const std::function<void(unsigned long)>& pause = [](unsigned long ms) { QThread::msleep(ms); })
{
    constexpr unsigned long kFirstPauseMs = 200;
    constexpr int kRetriesMax = 4;
    // A QTemporaryFile may have no name until asked, and keeps its handle until it is given one.
    const QString name = file.fileName();
    file.close();
    file.setFileName(name);
    for (int retries = 0;; ++retries) {
        std::error_code error;
        std::filesystem::rename(name.toStdU16String(), path.toStdU16String(), error);
        if (!error) {
            return true;
        }
        if (retries == kRetriesMax) {
            return false;
        }
        pause(kFirstPauseMs << retries);
    }
}

} // namespace quorate
