// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace quorate::bench {

/// Adds the figures of the real pane, over the usage data in that home.
void measureMeteringPane(const QString& home);

} // namespace quorate::bench
