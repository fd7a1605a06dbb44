// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/alert/Outbox.h"

namespace quorate::service {

[[nodiscard]] QString outboxText(const Outbox& outbox);
/// Nullopt if the text is damaged.
[[nodiscard]] std::optional<Outbox> outboxFrom(const QString& text);

/// What the releases up to 0.5 had alerted, from their settings of these names.
[[nodiscard]] Outbox legacyOutbox(const QString& open, const QString& told,
                                  const QString& stopTold);
/// The key that 0.5 gave to the alert of this need.
[[nodiscard]] QString legacyKey(const Need& need);

} // namespace quorate::service
