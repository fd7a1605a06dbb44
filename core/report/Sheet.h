// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/Zone.h"

#include <QJsonObject>
#include <QStringList>
#include <QVariantList>

#include <functional>
#include <vector>

namespace quorate::report {

/// A table of a report. Its rows are made when they are written, so that there can be millions.
/// Cells are texts, numbers, times (QDateTime) or nothing.
struct Sheet {
    QString name{};      ///< in JSON: "peaks"
    QString title{};     ///< for people
    QStringList keys{};  ///< of the columns, in JSON and CSV
    QStringList heads{}; ///< of the columns, for people
    std::size_t count = 0;
    std::function<QVariantList(std::size_t)> row{};
};

/// A time as a cell.
[[nodiscard]] QVariant moment(qint64 utc);
/// Of a cell, for people: "2024-03-01 10:00" in their zone.
[[nodiscard]] QString cellText(const QVariant& cell, const metering::Zone& zone);
/// "2024-03-01T10:00:00+01:00"
[[nodiscard]] QString isoIn(qint64 utc, const metering::Zone& zone);

/// Times are in UTC.
[[nodiscard]] QJsonObject rowJson(const Sheet& sheet, std::size_t row);
/// The head, or a row; without its line end. No cell can be a formula to a spreadsheet.
[[nodiscard]] QString csvHead(const Sheet& sheet);
[[nodiscard]] QString csvRow(const Sheet& sheet, std::size_t row, const metering::Zone& zone);

/// What a PDF begins with, in this order.
struct Cover {
    QString title{};
    QStringList lines{};
    std::vector<double> curve{}; ///< drawn as steps; negative: a gap
    double limit = 0;            ///< a line across the curve; 0: none
    QString curveText{};         ///< what it shows, in words
};
/// An A4 document with all rows of all sheets. Letters that its font lacks are written as "?".
[[nodiscard]] QByteArray toPdf(const Cover& cover, const std::vector<Sheet>& sheets,
                               const metering::Zone& zone);

} // namespace quorate::report
