// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Retry.h"

namespace quorate::service {

/// Retries for releasing the lease while the cluster cannot respond. Our own choice: electing a
/// leader takes a second or two (etcd: 1 s), and an exiting caller waits for this.
inline constexpr RetryPolicy kReleaseRetry{
    .attemptsMax = 4, .delayFirst = Millis(500), .delayMax = Millis(2000)};

} // namespace quorate::service
