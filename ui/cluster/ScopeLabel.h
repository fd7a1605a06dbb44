// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"
#include "ui/common/widget/Labels.h"
#include "ui/context/UiContext.h"

namespace quorate::ui {

/// Marks content that is not limited to the selected cluster, although it appears under that
/// cluster's name. Shows "All clusters" or the cluster it is narrowed to. Content without this
/// label is about the selected cluster. Hidden while only one cluster is known.
class ScopeLabel final : public TextLabel {
    Q_OBJECT

public:
    ScopeLabel(const UiContext& context, QWidget* parent);
    void narrowTo(const service::ClusterService* cluster); ///< null: all

private:
    void refresh();

    const UiContext& m_context;
};

} // namespace quorate::ui
