// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/table/TableModel.h"

#include <set>
#include <vector>

class QHeaderView;
class QWidget;

namespace quorate::ui {

/// The space that one column of a TableView asks for, in pixels.
struct ColumnRoom {
    int column = 0;
    int width = 0;
    int least = 0; ///< when it shares the available space
    bool stretch = false;
    int spare = 0; ///< see ColumnInfo
};

/// The spare columns to hide so that the others fit into `room`.
[[nodiscard]] std::set<int> columnsToDrop(std::vector<ColumnRoom> columns, int room);
/// Gives spare space to the stretch columns, or to all columns proportionally. Any shortfall is
/// taken from the stretch columns.
[[nodiscard]] std::vector<ColumnRoom> spreadOver(std::vector<ColumnRoom> columns, int room);

[[nodiscard]] QStringList columnIds(const TableModel& model);
[[nodiscard]] QHeaderView* makeTableHeader(QWidget* parent);

} // namespace quorate::ui
