// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/Platform.h"

namespace quorate::platform {

/// Forbidden "lease-not-permitted": the lease cannot be written in this namespace.
[[nodiscard]] inline Error leaseNotPermitted(const QString& nameSpace, const Text& why)
{
    return makeError(ErrorKind::Forbidden, QStringLiteral("lease-not-permitted"),
                     Text::tr("The maintenance lease cannot be written in the namespace \"%1\": %2")
                         .arg(nameSpace, why),
                     Text::tr("Grant this user permission to get, create and update leases in that "
                              "namespace, or choose another namespace for the lease when you "
                              "reconnect. All operators must use the same one"));
}

/// Why this user may not hold the lease; nullopt if allowed, or if the platform has no lease. No
/// changes are made without it, because two consoles would not see each other.
[[nodiscard]] inline std::optional<Error> leaseRefusal(const Capabilities& able)
{
    const auto found = able.forbidden.find(QStringLiteral("lease"));
    return found == able.forbidden.end()
               ? std::nullopt
               : std::optional(leaseNotPermitted(able.leaseNamespace, found->second));
}

} // namespace quorate::platform
