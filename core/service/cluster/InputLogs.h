// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/Systems.h"

namespace quorate::service {

/// A warning for each host whose sudo would log a secret. Sends none itself, and never fails: a
/// host that cannot be asked gets no secret either.
[[nodiscard]] Async<TextList> inputLogWarnings(const Systems& systems, const ClusterFile& file,
                                               QObject* owner);

} // namespace quorate::service
