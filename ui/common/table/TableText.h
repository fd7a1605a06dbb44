// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>
#include <QString>

class QAbstractItemModel;

namespace quorate::ui {

/// The headers and the given rows and columns, tab-separated for pasting into email or
/// spreadsheets.
[[nodiscard]] QString tableAsText(const QAbstractItemModel& model, const QList<int>& rows,
                                  const QList<int>& columns);
/// RFC 4180, with headers. Cells that a spreadsheet would treat as formulas get a leading
/// apostrophe.
[[nodiscard]] QString tableAsCsv(const QAbstractItemModel& model, const QList<int>& rows,
                                 const QList<int>& columns);

} // namespace quorate::ui
