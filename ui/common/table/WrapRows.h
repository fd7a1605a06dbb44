// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QHeaderView>
#include <QTableView>

namespace quorate::ui {

/// Wraps long cells instead of eliding them. Every row is measured, so this suits short tables.
inline void wrapRows(QTableView& table)
{
    table.setWordWrap(true);
    table.setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    table.verticalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    QObject::connect(table.horizontalHeader(), &QHeaderView::sectionResized, &table,
                     &QTableView::resizeRowsToContents, Qt::QueuedConnection);
}

} // namespace quorate::ui
