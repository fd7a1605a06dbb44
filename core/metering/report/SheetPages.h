// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/report/Sheet.h"
#include "core/report/document/Pages.h"

// The parts of a PDF report. Lengths are in points (72 per inch).

namespace quorate::report::pdf {

[[nodiscard]] PdfColour colourOf(Severity severity);

void drawCharts(Pages& pages, const std::vector<UsageChart>& charts, const metering::Zone& zone);
void drawWeek(Pages& pages, const metering::HeatMap& week, const QString& pool);

} // namespace quorate::report::pdf
