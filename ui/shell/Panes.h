// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/cluster/NodeActions.h"
#include "ui/shell/PaneStack.h"

namespace quorate::ui {

/// All panes, in the order of their tabs. Both arguments must outlive them.
[[nodiscard]] std::vector<PaneStack::Entry> allPanes(const UiContext& context, NodeActions& nodes);
/// The sidebar's pages for all clusters. They never get a cluster.
[[nodiscard]] std::vector<PaneStack::Entry> sidePanes(const UiContext& context);

} // namespace quorate::ui
