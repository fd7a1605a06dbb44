// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"
#include "core/service/change/Inspect.h"

namespace quorate::service {

/// The plan, with a notice for each host whose installed version cannot be secured, or that
/// installs updates by itself, and with the warnings of the definition's checks. Never fails: the
/// checks report a host that cannot be asked.
[[nodiscard]] Async<procedure::Plan> withHostNotices(Context& context, ClusterService& cluster,
                                                     const procedure::Plan& plan);

} // namespace quorate::service
