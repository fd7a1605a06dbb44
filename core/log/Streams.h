// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

#include <cstdio>
#include <thread>

/// Standard output and standard error, whose reader may stall: a full pipe, Ctrl-S in a terminal,
/// or a selection in the Windows console.
namespace quorate::log {

inline constexpr qsizetype kUnreadBytesMax = 64LL * 1024 * 1024;

/// Writes and flushes the bytes as they are. Can be used on any thread.
void writeStream(std::FILE* stream, const QByteArray& bytes);
/// Why something did not reach standard output, as an errno value. Zero if nothing has failed.
[[nodiscard]] int outputError();

/// While it exists, `writeStream` never waits. A thread writes everything in order; what arrives
/// while `bytesMax` are waiting is dropped. The destructor waits for the reader. One at a time.
class StreamWriter {
public:
    explicit StreamWriter(qsizetype bytesMax = kUnreadBytesMax);
    StreamWriter(const StreamWriter&) = delete;
    StreamWriter& operator=(const StreamWriter&) = delete;
    ~StreamWriter();

    [[nodiscard]] static bool exists();

private:
    std::thread m_thread;
};

} // namespace quorate::log
