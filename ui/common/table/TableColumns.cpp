// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/table/TableColumns.h"

#include <QHeaderView>
#include <QStyleOptionHeader>

#include <algorithm>

namespace quorate::ui {
namespace {

/// Qt does not mirror header titles in right-to-left layouts.
class TableHeader final : public QHeaderView {
public:
    explicit TableHeader(QWidget* parent)
        : QHeaderView(Qt::Horizontal, parent)
    {
        setSectionsClickable(true);
    }

protected:
    void initStyleOptionForIndex(QStyleOptionHeader* option, int section) const override
    {
        QHeaderView::initStyleOptionForIndex(option, section);
        option->textAlignment = QStyle::visualAlignment(layoutDirection(), option->textAlignment);
    }
};

} // namespace

std::set<int> columnsToDrop(std::vector<ColumnRoom> columns, int room)
{
    for (const ColumnRoom& each : columns) {
        room -= each.width;
    }
    std::ranges::stable_sort(columns, std::ranges::greater(), &ColumnRoom::spare);
    std::set<int> dropped;
    for (const ColumnRoom& each : columns) {
        if (room < 0 && each.spare > 0) {
            dropped.insert(each.column);
            room += each.width;
        }
    }
    return dropped;
}

std::vector<ColumnRoom> spreadOver(std::vector<ColumnRoom> columns, int room)
{
    const bool hasStretch = std::ranges::any_of(columns, &ColumnRoom::stretch);
    int left = room;
    int sharing = 0;
    for (const ColumnRoom& each : columns) {
        left -= each.width;
        sharing += !hasStretch || each.stretch ? each.width : 0;
    }
    for (ColumnRoom& each : columns) {
        if (hasStretch ? each.stretch : left > 0) {
            const int natural = each.width;
            each.width =
                std::max(natural + (sharing > 0 ? left * natural / sharing : 0), each.least);
            sharing -= natural;
            left -= each.width - natural; // carry the remainder over to the next column
        }
    }
    return columns;
}

QStringList columnIds(const TableModel& model)
{
    QStringList ids;
    for (const ColumnInfo& info : model.columns()) {
        ids.append(info.id);
    }
    return ids;
}

QHeaderView* makeTableHeader(QWidget* parent) { return new TableHeader(parent); }

} // namespace quorate::ui
