// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/context/UiContext.h"

namespace quorate::ui {

/// Asks for a folder, writes a cluster file for each cluster, and says what a colleague still
/// needs.
void exportClusters(const UiContext& context);

} // namespace quorate::ui
