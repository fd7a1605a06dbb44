// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/certificate/ExchangeService.h"
#include "ui/context/UiContext.h"

namespace quorate::ui {

/// The certificate replacement or rollback that is being monitored; null if there is none.
[[nodiscard]] inline const service::ExchangeProgress* activeExchange(const UiContext& context,
                                                                     const ClusterId& cluster)
{
    return context.exchanges != nullptr ? context.exchanges->active(cluster) : nullptr;
}

} // namespace quorate::ui
