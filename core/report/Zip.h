// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/base/Time.h"

#include <QByteArray>

#include <vector>

namespace quorate::report {

/// Limits for reading an untrusted archive. Our own choice: an overnight run on seven nodes writes
/// a journal of about 50 MB.
struct EvidenceLimits {
    int filesMax = 16; ///< twice as many as we write
    qint64 fileBytesMax = 256LL * 1024 * 1024;
    qint64 totalBytesMax = 512LL * 1024 * 1024;
    qint64 archiveBytesMax = 256LL * 1024 * 1024; ///< compressed
};

namespace detail {

struct ZipEntry {
    QString name;
    QByteArray content;
    bool operator==(const ZipEntry&) const = default;
};

/// All entries get time `at`, owner 0 and mode 0644. Same input, same bytes, but only within one
/// time zone: ZIP stores local time as well as UTC.
[[nodiscard]] Result<QByteArray> packZip(const std::vector<ZipEntry>& entries, TimePoint at,
                                         const EvidenceLimits& limits = {});

/// Unpacks in memory. The limits apply to the actual output, not to the declared sizes. Validation
/// errors: "evidence-not-an-archive", "evidence-damaged", "evidence-too-many-files",
/// "evidence-too-large", "evidence-unsafe-name", "evidence-file-twice".
[[nodiscard]] Result<std::vector<ZipEntry>> unpackZip(const QByteArray& bytes,
                                                      const EvidenceLimits& limits = {});

} // namespace detail
} // namespace quorate::report
