// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/feature/Certificates.h"
#include "core/service/cluster/Change.h"

namespace quorate::service {

/// The change that gives a cluster a new certificate, or its former one. Its step is not an act, so
/// the private key stays in memory and never reaches the store. `sha256` identifies the
/// certificate.
[[nodiscard]] Change exchangeChange(const platform::CertificateExchange& exchange,
                                    const QByteArray& sha256, const Text& title);

} // namespace quorate::service
