// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Async.h"
#include "core/certificate/Trust.h"

/// Servers that replicate over HTTPS must trust each other's certificates. They do not reveal which
/// ones they trust, and only a person can add one.
namespace quorate::service {

using TrustMembers = std::vector<certificate::TrustMember>;

/// Fetches each server's certificate. An entry is "HOST" (HTTPS) or anything net::parseEndpoint
/// accepts; otherwise Validation "bad-endpoint". A server that does not respond gets an error.
/// Duplicates are ignored.
[[nodiscard]] Async<TrustMembers> lookAtServers(const QStringList& servers);
/// The name that lookAtServers uses for the entry `written`.
[[nodiscard]] QString serverName(const QString& written);
/// Writes each server's own certificate as NAME.crt, ready for import, and returns the paths.
/// Unless `mayReplace`, fails with Conflict "file-taken" and writes nothing if a different file has
/// one of these names.
[[nodiscard]] Result<QStringList> saveCertificates(const QString& folder,
                                                   const TrustMembers& members, bool mayReplace);
/// Instructions for adding the missing trust: one entry per server that lacks certificates.
[[nodiscard]] TextList trustSteps(const std::vector<certificate::TrustCell>& cells);

} // namespace quorate::service
