// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/products/TabbedPane.h"

namespace quorate::ui {

/// "Products": services, activation files, replication and licences.
class ProductsPane final : public TabbedPane {
    Q_OBJECT

public:
    ProductsPane(const UiContext& context, QWidget* parent);
    /// Whether any of its pages has something to show for this cluster.
    [[nodiscard]] static bool hasPages(service::ClusterService& cluster);
};

} // namespace quorate::ui
