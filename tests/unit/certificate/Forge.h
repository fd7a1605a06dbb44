// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/certificate/X509.h"

#include <optional>

namespace quorate::test {

/// One extension, written as in a configuration file of openssl.
struct Extension {
    int nid = 0;
    QByteArray value;
};

struct CertificateWish {
    QString name; ///< its CN; empty: no subject
    std::vector<Extension> extensions{};
    int fromDays = -10; ///< from kForged
    int toDays = 100;
    const EVP_MD* digest = EVP_sha256(); ///< null for Ed25519
    bool hasStrangeExtension = false;    ///< a critical one that nobody knows
};

/// "Now" of everything that is forged here: 2026-12-01, so that no answer depends on the day.
constexpr TimePoint kForged = std::chrono::sys_days(std::chrono::year(2026) / 12 / 1);

using certificate::detail::KeyPtr;
using certificate::detail::X509Ptr;

/// A certificate with its key, good or bad, made in memory.
struct Forged {
    X509Ptr x509;
    std::shared_ptr<EVP_PKEY> key;
    [[nodiscard]] QByteArray pem() const;
    [[nodiscard]] QByteArray keyPem() const;
};
/// Signed by `issuer`, or by itself. Without `key`: with a new one on P-256.
[[nodiscard]] Forged forge(const CertificateWish& wish, const Forged* issuer = nullptr,
                           std::shared_ptr<EVP_PKEY> key = nullptr);
/// A CRL of `issuer` that lists `revoked` since yesterday and is good for `days`; DER.
[[nodiscard]] QByteArray forgeCrl(const Forged& issuer, const Forged& revoked, int days = 30);
/// An OCSP response that says the same, signed by `signer`; DER.
[[nodiscard]] QByteArray forgeOcsp(const Forged& issuer, const Forged& revoked,
                                   const Forged& signer);
/// "CA:TRUE" and what else an authority has.
[[nodiscard]] CertificateWish authorityWish(const QString& name);
/// For "a.example.org".
[[nodiscard]] CertificateWish serverWish();

} // namespace quorate::test
