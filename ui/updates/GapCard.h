// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/EstateUpdates.h"
#include "ui/common/table/SnapshotTableModel.h"
#include "ui/context/UiContext.h"

#include <QWidget>

namespace quorate::ui {

class Fold;
class TableView;

/// A folded list of the clusters or hosts whose updates are not known, each with the reason. It is
/// hidden while there are none.
class GapCard final : public QWidget {
public:
    GapCard(const UiContext& context, const char* name, QWidget* parent);
    /// The first few names follow the title.
    void setGaps(const Text& title, const std::vector<product::EstateGap>& gaps);
    /// The ID of a row is that of the cluster, a line end, and that of the node.
    [[nodiscard]] TableView& table() { return *m_table; }

private:
    Fold* m_fold = nullptr;
    TableView* m_table = nullptr;
    SnapshotTableModel<product::EstateGap>* m_model = nullptr;
};

} // namespace quorate::ui
