// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/feature/Certificates.h"

/// Secrets of the type kubernetes.io/tls. Pure.
namespace quorate::platform::kubernetes {

struct TlsSecret {
    QString nameSpace{};
    QString name{};
    QString version{};
    QByteArray chainPem{};
    std::shared_ptr<const Secret> keyPem{}; ///< never null
};
/// Decodes an API server's response. Private keys, including those in annotations, are removed from
/// the text before parsing, and `body` is wiped. Protocol error "bad-secret".
[[nodiscard]] Result<TlsSecret> takeTlsSecret(QByteArray& body);
/// A merge patch that fails if the secret has changed since it was read. It contains the key, so
/// the caller must wipe it.
[[nodiscard]] QByteArray exchangePatch(const CertificateExchange& exchange);

} // namespace quorate::platform::kubernetes
