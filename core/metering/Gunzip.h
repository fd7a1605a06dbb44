// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"

#include <QIODevice>

#include <memory>

struct z_stream_s;

namespace quorate::metering {

/// Whether so much cannot be real usage. Only a repeated row or tag shrinks by more than 250.
[[nodiscard]] constexpr bool expandsTooMuch(qint64 packedBytes, qint64 expandedBytes)
{
    return expandedBytes > qint64(16) << 20 && expandedBytes > 250 * packedBytes;
}
[[nodiscard]] Error overExpansion();

/// Decompresses a gzip file piece by piece and verifies its checksums. zlib's `gzread` does not
/// fit: it silently drops whatever follows a member, unless another member follows at once.
class Gunzip {
public:
    static constexpr qint64 kBytesMax = qint64(4) << 30; ///< decompressed (docs/limits.md)

    explicit Gunzip(QIODevice& device);
    ~Gunzip();
    Q_DISABLE_COPY_MOVE(Gunzip)

    /// Up to `size` more bytes; none at the end. Errors: "damaged-file", "file-too-large".
    [[nodiscard]] Result<QByteArray> next(qint64 size);

private:
    QIODevice& m_device;
    std::unique_ptr<z_stream_s> m_stream;
    QByteArray m_input;
    qint64 m_packed = 0;
    qint64 m_total = 0;
    bool m_isWhole = false; ///< the input so far ends with a complete member
};

} // namespace quorate::metering
