// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/package/PackageFile.h"

namespace quorate::package::detail {

/// A package file begins with these bytes, the length of the manifest (4 bytes, big-endian), and
/// the manifest.
inline constexpr char kMagic[] = "QPKG1\n";
inline constexpr int kMagicBytes = 6;
inline constexpr int kLengthBytes = 4;
inline constexpr int kManifestBytesMax = 64 * 1024; ///< set by the format
inline constexpr int kHeadBytesMax = kMagicBytes + kLengthBytes + kManifestBytesMax;

struct Head {
    Result<PackageManifest> manifest; ///< trust it only after verifying the signature
    std::optional<qint64> fileBytes;  ///< expected file size according to the manifest
};

/// Parses the package header. `bytes` is the first kHeadBytesMax of the file, or all of it. Errors:
/// "package-not-a-package" if it does not start like a package, "package-truncated" if it ends
/// inside the manifest.
[[nodiscard]] Result<Head> parseHead(const QByteArray& bytes);

} // namespace quorate::package::detail
