// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/Result.h"
#include "core/metering/Reading.h"
#include "core/metering/TableHead.h"
#include "core/metering/TextSource.h"
#include "core/metering/Workbook.h"

#include <QBuffer>
#include <QStringList>

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <utility>

namespace quorate::metering {
namespace {

Result<Preview> previewText(QIODevice& device, const ReadOptions& options)
{
    constexpr std::size_t kSamples = 3;
    const auto head = detail::guessHead(device, options);
    auto rows = head ? detail::openRows(device, options, *head) : fail(head.error());
    if (!rows) {
        return fail(std::move(rows).error());
    }
    Preview preview{.columns = head->cells, .meanings = detail::meaningsOf(*head)};
    while (preview.samples.size() < kSamples && rows->nextRow()) {
        QStringList cells;
        for (const std::string_view cell : rows->cells()) {
            cells.append(decoded(cell).trimmed());
        }
        preview.samples.push_back(cells);
    }
    return preview;
}

/// The columns and samples of a text file, or of the largest sheet of a workbook.
Result<Preview> previewColumns(QIODevice& device, const ReadOptions& options)
{
    if (isZip(device)) {
        auto sheets = readWorkbook(device);
        if (!sheets || sheets->empty()) {
            return sheets ? Result<Preview>(Preview()) : fail(std::move(sheets).error());
        }
        QBuffer largest(&std::ranges::max_element(*sheets, {}, [](const Worksheet& sheet) {
                             return sheet.csv.size();
                         })->csv);
        largest.open(QIODevice::ReadWrite);
        return previewText(largest, options);
    }
    return previewText(device, options);
}

} // namespace

Result<Preview> previewTable(QIODevice& device, ReadOptions options)
{
    options.rowsMax = Preview::kRowsMax;
    auto reading = readUsage(device, options);
    const bool isTable =
        reading ? !reading->head.isEmpty()
                : reading.error().code == QLatin1String("no-columns") || !options.columns.empty();
    auto preview = isTable ? previewColumns(device, options) : Preview();
    if (preview && reading) {
        preview->reading = *std::move(reading);
    } else if (preview) {
        preview->error = std::move(reading).error();
    }
    return preview;
}

} // namespace quorate::metering
