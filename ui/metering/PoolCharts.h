// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/Theme.h"
#include "ui/metering/MeteringController.h"

namespace quorate::ui {

/// A card that follows the selected pool: its peaks over time or, on request, by hour of the week.
[[nodiscard]] QWidget* makePoolCharts(const Theme& theme, const MeteringController& controller,
                                      QWidget* parent);

} // namespace quorate::ui
