// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Updates.h"

namespace quorate::product {

/// Names the security fixes that their dependencies block; empty if there are none.
[[nodiscard]] Text blockedFixesText(const UpdateSurvey& hosts);

/// What must be said below the offers of the hosts' repositories, or in their place.
[[nodiscard]] Text repositoryState(const UpdateSurvey& hosts, bool hasOffers, TimePoint now);

} // namespace quorate::product
