// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Ids.h"
#include "core/base/Time.h"
#include "core/base/Version.h"
#include "core/domain/Enums.h"

#include <QByteArray>

#include <vector>

namespace quorate {

/// Which installed versions a package can be applied to: from ≤ v < below.
struct VersionRange {
    Version from{};
    Version below{};
    [[nodiscard]] bool contains(const Version& version) const
    {
        return from <= version && version < below;
    }
    /// ">=14.0.0 <14.2.0"
    [[nodiscard]] static Result<VersionRange> parse(const QString& text);
    [[nodiscard]] QString toString() const;
    bool operator==(const VersionRange&) const = default;
};

/// The manifest in a package's header. Trusted only after the signature has been verified.
struct PackageManifest {
    QString name{}; ///< "mss-appliance"
    SystemKind system = SystemKind::Generic;
    Version version{};
    std::vector<VersionRange> from{};
    QString notes{};
    bool operator==(const PackageManifest&) const = default;
};

/// A file that the vendor ships: a deb, an rpm, an archive or a script.
struct VendorFile {
    QString name{}; ///< on the node
    QString path{}; ///< on this computer
    qint64 sizeBytes = 0;
    QByteArray sha256{};
    bool operator==(const VendorFile&) const = default;
};

/// A package file that has been read in full. Manifest, size, digest and signature are checked in a
/// single pass.
struct Package {
    QString path{};
    PackageManifest manifest{};
    qint64 sizeBytes = 0;
    QByteArray sha256{};    ///< 32 bytes, of the whole file
    QString signedBy{};     ///< subject of the signer's certificate
    QByteArray signature{}; ///< the detached CMS, DER; staged with the file
    /// Empty for a package in our own format. Otherwise `path` is the first file, `sizeBytes` their
    /// sum, `manifest.version` what the running process will report, and `signedBy` says how they
    /// were verified. With several files, `sha256` is that of their `sha256sum` listing.
    std::vector<VendorFile> files{};
    bool operator==(const Package&) const = default;
    [[nodiscard]] PackageId id() const;
};

/// A package stored on a node, as the node lists it.
struct StagedPackage {
    PackageId id{};
    QString name{};
    Version version{};
    qint64 sizeBytes = 0;
    QByteArray sha256{}; ///< as the node computed it
    bool verified = false;
    Text problem{}; ///< the reason, if not verified
    bool operator==(const StagedPackage&) const = default;
};

/// "<name>-<version>"
PackageId packageId(const QString& name, const Version& version);
/// Where a vendor's files are staged, relative to Quorate's folder on the node.
QString stagingFolder(const QByteArray& packageSha256);

} // namespace quorate
