// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/report/Report.h"

namespace quorate::report::released {

enum class Layout {
    First,  ///< of version 0.1.0
    Second, ///< of 0.3.3 and later
};

/// The report.html of an archive. Its facts come from `run` and `plan`, and the engine's sentences
/// from `report`, which is the archive's report.json.
[[nodiscard]] QString archivePage(Layout layout, const Replayed& run, const procedure::Plan& plan,
                                  TimePoint madeAt, const QJsonObject& report);

/// Whether `page` is the result of `archivePage`. Up to 0.3.3, report.json does not say what the
/// current step waits for, so that cell may hold any text without markup.
[[nodiscard]] bool isSamePage(const QByteArray& page, const QString& rendered);

/// The document up to its title, with the style sheet.
[[nodiscard]] QString pageHead(Layout layout);

} // namespace quorate::report::released
