// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/package/Signature.h"

class QIODevice;

namespace quorate::package::detail {

using Progress = std::function<void(qint64, qint64)>;
using ChunkSink = std::function<void(const QByteArray&)>;

/// Our own limit; a CMS with a long chain is 10 KB.
inline constexpr qint64 kSignatureBytesMax = qint64{1024} * 1024;

/// The SHA-256 of a file, read once. Passes every chunk to `sink`.
[[nodiscard]] Result<QByteArray> hashFile(const QString& path, const ChunkSink& sink,
                                          const Progress& progress, const std::stop_token& stop);

struct Inputs {
    qint64 sizeBytes = 0;
    QByteArray signature; ///< DER
    const PublisherTrust& trust;
    TimePoint now;
};

/// What inspectPackage does once the files are open; a seam for tests that count reads. The device
/// is read forward, once.
[[nodiscard]] Result<Package> inspectDevice(QIODevice& device, const Inputs& inputs,
                                            const Progress& progress, const std::stop_token& stop);

} // namespace quorate::package::detail
