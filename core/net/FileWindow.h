// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"

#include <QByteArray>
#include <QFile>

#include <vector>

namespace quorate::net {

/// A sliding window over a file, held in a ring of buffers: [begin, end) is in memory. Private to
/// BulkUpload; not thread-safe.
class FileWindow {
public:
    FileWindow(const QString& path, int slots, qint64 slotBytes);

    /// Storage error if the file is unreadable; Validation "package-changed" if its size differs.
    [[nodiscard]] Result<void> open(qint64 sizeBytes);
    /// Sets where the window starts. Call before the first read.
    void startAt(qint64 offset) { m_begin = m_end = offset; }

    /// Reads up to `max` bytes at `offset`. A read at the end of the window advances it; one
    /// outside goes directly to the file. Returns 0 at end of file, -1 if the file is unreadable or
    /// has shrunk.
    [[nodiscard]] qint64 read(qint64 offset, char* out, qint64 max);
    /// Whether a read at `offset` would evict the oldest buffer.
    [[nodiscard]] bool wouldMove(qint64 offset) const;
    /// Whether `offset` is in the oldest buffer, which the next advance evicts.
    [[nodiscard]] bool isOldest(qint64 offset) const;
    [[nodiscard]] qint64 size() const { return m_size; }
    [[nodiscard]] qint64 bytesRead() const { return m_bytesRead; }

private:
    qint64 readFile(qint64 offset, char* out, qint64 max);
    bool advance();

    QFile m_file;
    qint64 m_slotBytes;
    std::vector<QByteArray> m_slots;
    qint64 m_first = 0; ///< index of the slot that holds `m_begin`
    qint64 m_begin = 0;
    qint64 m_end = 0;
    qint64 m_size = 0;
    qint64 m_bytesRead = 0;
};

} // namespace quorate::net
