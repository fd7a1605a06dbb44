// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/change/MemberChanges.h"

// MemberChanges.h for a system definition, whose actions do the work (docs/guide/members.md).
namespace quorate::service {

[[nodiscard]] MemberOffers hostMemberOffers(ClusterService& cluster);
[[nodiscard]] Async<MemberWish> prepareHostWish(ClusterService& cluster, MemberWish wish);
/// The list of hosts changes only after the members have, so an interrupted change can be repeated
/// with the same names. `refusal` is asked until the first step that cannot be undone.
void addHostSteps(Change& change, const MemberWish& wish, ClusterService& cluster,
                  const std::function<std::optional<Error>(const ClusterStatus&)>& refusal);

} // namespace quorate::service
