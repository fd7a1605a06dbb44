// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/package/PackageFile.h"

#include <QStringList>

namespace quorate::package {

/// What a vendor's files can be verified against. Every field may be empty.
struct VendorTrust {
    QStringList sha256{};   ///< as typed: digests, or lines of `sha256sum`
    QString keyring{};      ///< a file of PGP keys (armored or binary) or certificates (PEM)
    QByteArray publisher{}; ///< PEM; used unless `keyring` holds certificates
};

struct CheckedFile {
    VendorFile file{};
    Text verifiedBy{}; ///< empty if nothing in VendorTrust applies to this file
};

/// Names the files after their paths. Leaves out the signatures of other files in the list.
[[nodiscard]] std::vector<VendorFile> vendorFilesAt(const QStringList& paths);

/// Reads each file once, for its SHA-256 and for the signatures beside it (.asc, .sig, .p7s) that
/// `trust` has keys for. Blocking. Errors: "package-file-name", "package-empty", "bad-sha256",
/// "package-sha256-mismatch", "keyring-unreadable", "gpgv-missing", and those of inspectPackage
/// about reading and signatures.
[[nodiscard]] Result<std::vector<CheckedFile>>
checkVendorFiles(const std::vector<VendorFile>& files, const VendorTrust& trust, TimePoint now,
                 const std::function<void(qint64, qint64)>& progress = {},
                 const std::stop_token& stop = {});

/// The group "version" of `pattern` in a file name. Without a pattern, the usual names of deb, rpm
/// and other files are understood. Empty if there is none.
[[nodiscard]] QString versionInName(const QString& name, const QString& pattern);

/// The SHA-256 of a single file, or of the `sha256sum` listing of several.
[[nodiscard]] QByteArray combinedSha256(const std::vector<VendorFile>& files);

} // namespace quorate::package
