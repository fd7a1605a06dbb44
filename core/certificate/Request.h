// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/certificate/Certificate.h"

/// Keys and certificates as files, and signing requests.
namespace quorate::certificate {

enum class KeyKind { EcP256, EcP384, Rsa2048, Rsa3072, Rsa4096 };
/// "ec", "ec-p384", "rsa", "rsa-3072", "rsa-4096"; Validation "bad-key-kind".
[[nodiscard]] Result<KeyKind> keyKindFrom(const QString& text);

struct RequestWish {
    QString commonName{};
    QStringList names{}; ///< DNS names and addresses; the common name is always among them
    QString organisation{};
    KeyKind key = KeyKind::EcP256;
};
struct SigningRequest {
    QByteArray pem{}; ///< sent to the authority; not secret
    PrivateKey key{};
};
/// Generates a key and a signing request for it (PKCS#10). Validation error "bad-name" if a name is
/// not allowed in a certificate. RSA takes up to a second.
[[nodiscard]] Result<SigningRequest> makeRequest(const RequestWish& wish);

/// PKCS#8, encrypted with AES-256. The passphrase must not be empty.
[[nodiscard]] Result<QByteArray> lockedKeyPem(const PrivateKey& key, const Secret& passphrase);
/// PKCS#8, not encrypted.
[[nodiscard]] Secret openKeyPem(const PrivateKey& key);
[[nodiscard]] QByteArray chainPem(const std::vector<Certificate>& chain);

} // namespace quorate::certificate
