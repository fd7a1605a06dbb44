// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/widget/ActionBar.h"
#include "ui/context/UiContext.h"

#include "core/base/Ids.h"

class QMenu;

namespace quorate::ui {

/// "Excluded packages…", which edits the cluster's lasting exclusions.
[[nodiscard]] BarAction exclusionsAction(const UiContext& context, const ClusterId& cluster);

/// Adds the item that excludes these packages on the cluster, or that ends their exclusion.
void addExclusionItem(QMenu& menu, const UiContext& context, const ClusterId& cluster,
                      const QStringList& packages);

} // namespace quorate::ui
