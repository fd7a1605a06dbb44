// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/report/UsageSheets.h"

namespace quorate::report {

/// The indices of matching sessions, newest first. Each word must occur in some field, ignoring
/// case. A million sessions take a few milliseconds, because the search runs over the distinct
/// display names rather than the sessions.
[[nodiscard]] std::vector<quint32> sessionRows(const metering::Usage& usage,
                                               const metering::Selection& selection,
                                               const QStringList& words, bool openOnly,
                                               const Pseudonyms& shown = {});

} // namespace quorate::report
