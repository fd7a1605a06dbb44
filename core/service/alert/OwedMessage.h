// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/alert/Outbox.h"

namespace quorate::service {

/// What the entry's channel is to get next: the alert or its resolution. If it is late, it says
/// when it happened.
[[nodiscard]] Alert owedMessage(const Outbox& outbox, const OutboxAlert& alert,
                                const OutboxEntry& entry, TimePoint now);

} // namespace quorate::service
