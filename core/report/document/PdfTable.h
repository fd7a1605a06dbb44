// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/report/document/Pages.h"

#include <functional>

namespace quorate::report::pdf {

constexpr PdfFont kCellFont{.size = 7.5, .colour = kInk};

struct TableRow {
    QStringList cells{};
    PdfFont font = kCellFont;
};

/// Rows are made on demand, because there can be millions.
struct Table {
    QStringList heads{};
    std::size_t count = 0;
    std::function<TableRow(std::size_t)> row{};
    std::set<qsizetype> rightAligned{}; ///< columns
    /// For long lists: the rows are closer, and a cell is one paragraph of at most three lines.
    bool isCompact = false;
};

/// Fills the width of the page, and repeats the heads on each page.
void drawTable(Pages& pages, const Table& table);

} // namespace quorate::report::pdf
