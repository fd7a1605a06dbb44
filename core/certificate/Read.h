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
};

/// Reads certificates and keys, detecting the format from the content: PEM embedded in any text,
/// DER, PKCS#7, PKCS#12, or keys as PKCS#1, PKCS#8 or SEC1. Bare base64 works too. If `password` is
/// empty, PKCS#12 is tried with both an empty and a null password.
[[nodiscard]] Bundle readBundle(const QByteArray& bytes, const Secret& password = {});

} // namespace quorate::certificate
