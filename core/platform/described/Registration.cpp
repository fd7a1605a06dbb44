// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/DescribedPlatform.h"

namespace quorate::platform::described {

/// SSH has its own trust and accounts, so there is nothing to reach, fetch or look up beforehand.
Registration registration(const Surroundings& around)
{
    Registration out;
    out.make = [around, connections = std::make_shared<QPointer<Connections>>()](
                   const PlatformRequest& request) {
        if (connections->isNull()) {
            *connections = new Connections(around);
        }
        return makeDescribedPlatform(request, **connections);
    };
    return out;
}

} // namespace quorate::platform::described
