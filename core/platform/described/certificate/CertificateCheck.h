// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/feature/Certificates.h"
#include "core/procedure/check/Checks.h"

namespace quorate::platform::described {

/// Whether the certificates that a restart would load are within their dates. An expired CA counts
/// only if a certificate here depends on it and no renewed copy exists.
[[nodiscard]] procedure::CheckResult
checkCertificates(const NodeId& node, const std::vector<CertificateSite>& sites, TimePoint now);

} // namespace quorate::platform::described
