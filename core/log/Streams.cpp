// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/log/Streams.h"

#include <atomic>
#include <cerrno>
#include <condition_variable>
#include <deque>
#include <mutex>

namespace quorate::log {
namespace {

/// Process-wide, as the streams are.
struct Backlog {
    std::mutex mutex;
    std::condition_variable changed;
    std::deque<std::pair<std::FILE*, QByteArray>> entries;
    qsizetype room = 0; ///< bytes
    bool isOpen = false;
    std::atomic_int outputError = 0;
} backlog;

void noteFailure(const std::FILE* stream, int error)
{
    if (stream == stdout) {
        backlog.outputError = error;
    }
}

void writeNow(std::FILE* stream, const QByteArray& bytes)
{
    const auto size = static_cast<std::size_t>(bytes.size());
    errno = 0;
    if (std::fwrite(bytes.constData(), 1, size, stream) != size || std::fflush(stream) != 0) {
        noteFailure(stream, errno);
    }
}

void writeBacklog()
{
    std::unique_lock lock(backlog.mutex);
    while (true) {
        backlog.changed.wait(lock, [] { return !backlog.entries.empty() || !backlog.isOpen; });
        if (backlog.entries.empty()) {
            return;
        }
        const auto entry = std::move(backlog.entries.front());
        backlog.entries.pop_front();
        lock.unlock();
        writeNow(entry.first, entry.second);
        lock.lock();
        backlog.room += entry.second.size();
    }
}

} // namespace

void writeStream(std::FILE* stream, const QByteArray& bytes)
{
    std::unique_lock lock(backlog.mutex);
    if (!backlog.isOpen) {
        lock.unlock();
        writeNow(stream, bytes);
    } else if (backlog.room > 0) {
        backlog.room -= bytes.size();
        backlog.entries.emplace_back(stream, bytes);
        backlog.changed.notify_one();
    } else {
        noteFailure(stream, ENOBUFS);
    }
}

int outputError() { return backlog.outputError; }

StreamWriter::StreamWriter(qsizetype bytesMax)
{
    const std::lock_guard lock(backlog.mutex);
    backlog.isOpen = true;
    backlog.room = bytesMax;
    m_thread = std::thread(writeBacklog);
}

StreamWriter::~StreamWriter()
{
    std::unique_lock lock(backlog.mutex);
    backlog.isOpen = false;
    lock.unlock();
    backlog.changed.notify_one();
    m_thread.join();
}

bool StreamWriter::exists()
{
    const std::lock_guard lock(backlog.mutex);
    return backlog.isOpen;
}

} // namespace quorate::log
