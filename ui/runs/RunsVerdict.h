// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/widget/HeadlineBar.h"
#include "ui/upgrade/list/RunListing.h"

namespace quorate::ui {

/// Whether anything waits or is under way, whatever the listing's search and period.
[[nodiscard]] HeadlineBar::Content runsVerdict(const RunListing& listing);

} // namespace quorate::ui
