// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/report/UsageBoard.h"

#include <QByteArray>

namespace quorate::ui {

/// The question as the JSON that the settings keep for a saved report.
[[nodiscard]] QByteArray savedReport(const report::UsageQuestion& question);
/// The reverse. Filters on fields beyond the data's number of `fields` are dropped.
[[nodiscard]] report::UsageQuestion savedQuestion(const QByteArray& json, int fields);

} // namespace quorate::ui
