// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/certificate/ExchangeService.h"

#include <optional>
#include <vector>

/// Which certificate a replacement is about, and what else is derived from its dry run. Pure.
namespace quorate::service {

/// The pair that `endpoint` serves, or else the default one; null if there is neither.
[[nodiscard]] const platform::CertificatePair*
pairAt(const std::vector<platform::CertificatePair>& pairs, const QString& endpoint);
/// The names that a successor of `current` needs. Either argument may be null.
[[nodiscard]] QStringList namesToRequest(const platform::CertificatePair* pair,
                                         const certificate::Certificate* current);
/// Names the certificate only where it is known which one will be replaced. `pair` may be null.
[[nodiscard]] Text importTitle(const std::optional<ExchangePreview>& preview,
                               const platform::CertificatePair* pair, const QString& clusterName);

/// Whether adding the root as a trusted CA would make this computer trust the new certificate.
[[nodiscard]] bool lacksRoot(const ExchangePreview& preview);
[[nodiscard]] bool lacksRoot(const ExchangeProgress& progress);
/// Takes the problems of each endpoint from a later scan that has found the same certificate.
void takeProblems(ExchangeProgress& progress, const std::vector<certificate::BoardRow>& rows);
/// The dry run as text, for saving.
[[nodiscard]] QString importReport(const ExchangePreview& preview, TimePoint now);

} // namespace quorate::service
