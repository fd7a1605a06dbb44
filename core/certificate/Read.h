// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/certificate/Certificate.h"

namespace quorate::certificate {

/// Our own limits. For comparison, the system roots are 150 certificates in 0.25 MB.
struct ReadLimits {
    static constexpr qsizetype kBytesMax = 8 * 1024 * 1024;
    static constexpr int kCertificatesMax = 2000;
    static constexpr int kKeysMax = 50;
    /// Key derivation rounds per file: about one second. OWASP recommends 600,000 for a password
    /// (2023), and a PKCS#12 file needs three derivations.
    static constexpr qint64 kRoundsMax = 2'000'000;
    static constexpr int kFilesMax = 2000; ///< per folder or archive; /etc/ssl/certs has 300
    static constexpr int kNestingMax = 4;  ///< archives and base64 inside one another
    static constexpr qsizetype kUnpackedMax = 4 * kBytesMax; ///< all archive entries of one file
};

/// Reads certificates, keys, CRLs and OCSP responses, detecting the format from the content: DER,
/// PKCS#7, PKCS#12, JKS, JCEKS, ZIP, keys as PKCS#1, PKCS#8 or SEC1, and PEM or base64 embedded in
/// any text. The empty password is always tried. Whatever might hold a certificate but was not read
/// becomes a problem with `isGap`.
[[nodiscard]] Bundle readBundle(const QByteArray& bytes, const Secret& password = {});
/// The certificates (DER) and the stapled OCSP response of a handshake.
[[nodiscard]] Bundle readServed(const QByteArrayList& certificates, const QByteArray& staple = {});

} // namespace quorate::certificate
