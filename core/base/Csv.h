// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace quorate {

/// Puts an apostrophe before text that a spreadsheet would run as a formula. Signed numbers stay
/// numbers, and a lone "-" stays a placeholder.
[[nodiscard]] inline QString escapeFormula(QString text)
{
    if (text.size() < 2 || !QStringView(u"=+-@\t\r").contains(text.front())) {
        return text;
    }
    bool isNumber = false;
    const bool isFinite = qIsFinite(text.toDouble(&isNumber)); // "-inf" is a formula
    return isNumber && isFinite ? text : text.prepend(u'\'');
}

/// One CSV record (RFC 4180) without its line ending. Formulas are escaped.
[[nodiscard]] inline QString csvRecord(QStringList cells)
{
    for (QString& cell : cells) {
        cell = escapeFormula(std::move(cell));
        if (cell.contains(u',') || cell.contains(u'"') || cell.contains(u'\n')
            || cell.contains(u'\r')) {
            cell.replace(u'"', QLatin1String("\"\"")).prepend(u'"').append(u'"');
        }
    }
    return cells.join(u',');
}

} // namespace quorate
