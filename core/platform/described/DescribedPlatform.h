// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/host/Hosts.h"

namespace quorate::platform::described {

/// `connections` must outlive the platform.
[[nodiscard]] std::unique_ptr<Platform> makeDescribedPlatform(const PlatformRequest& request,
                                                              Connections& connections);

} // namespace quorate::platform::described
