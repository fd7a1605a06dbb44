// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/metering/Zone.h"

#include <QJsonObject>
#include <QStringList>
#include <QVariantList>

#include <functional>
#include <vector>

namespace quorate::report {

/// A table in a report. Rows are generated on demand, so there can be millions. Cells are strings,
/// numbers, times (QDateTime) or null.
struct Sheet {
    QString name{};      ///< in JSON: "peaks"
    QString title{};     ///< for display
    QStringList keys{};  ///< column keys in JSON and CSV
    QStringList heads{}; ///< column headings for display
    std::size_t count = 0;
    std::function<QVariantList(std::size_t)> row{};
};

/// A time as a cell.
[[nodiscard]] QVariant moment(qint64 utc);
/// Formats a cell for display. Times look like "2024-03-01 10:00", in `zone`.
[[nodiscard]] QString cellText(const QVariant& cell, const metering::Zone& zone);
/// "2024-03-01T10:00:00+01:00"
[[nodiscard]] QString isoIn(qint64 utc, const metering::Zone& zone);

/// Times are in UTC.
[[nodiscard]] QJsonObject rowJson(const Sheet& sheet, std::size_t row);
/// The header or a row, without a line ending. Cells are escaped against formula injection.
[[nodiscard]] QString csvHead(const Sheet& sheet);
[[nodiscard]] QString csvRow(const Sheet& sheet, std::size_t row, const metering::Zone& zone);

/// The opening content of a PDF.
struct Cover {
    QString title{};
    QStringList lines{};
    std::vector<double> curve{}; ///< drawn as steps; negative: a gap
    double limit = 0;            ///< a line across the curve; 0: none
    QString curveText{};         ///< the curve's caption
    QString headline{};          ///< in bold, before the lines
    QString curveFrom{};         ///< labels for the two ends of the time axis
    QString curveUntil{};
};
/// An A4 document with all rows of all sheets. Characters that it cannot display are marked,
/// and explained in the footer of their page.
[[nodiscard]] Result<QByteArray> toPdf(const Cover& cover, const std::vector<Sheet>& sheets,
                                       const metering::Zone& zone);

} // namespace quorate::report
