// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/report/UsageBoard.h"
#include "core/metering/store/UsageFile.h"
#include "ui/common/widget/HeadlineBar.h"

class QComboBox;
class QWidget;

namespace quorate::ui {

class Theme;
/// The verdict in one sentence, and the finding that matters most.
[[nodiscard]] HeadlineBar::Content headlineOf(const report::UsageVerdict& verdict);
/// All findings, and what to do about them.
[[nodiscard]] QString findingsOf(const report::UsageVerdict& verdict);

/// Lists all time zones. Typing searches them; `textActivated` reports the choice.
[[nodiscard]] QComboBox* makeZoneCombo(QWidget* parent);
/// Selects the one zone that the typed text matches. If there is none, shows the selected zone
/// again and returns false.
bool settleZone(QComboBox& zones);
/// Opens a dialog with `current` selected. `chosen` is called only if it is accepted.
void askZone(const Theme& theme, const QString& current, QWidget* parent,
             const std::function<void(const QString&)>& chosen);
/// "2026-03-02 22:34"
[[nodiscard]] QString timeIn(qint64 utc, const metering::Zone& zone);
/// The local date and time, for QLocale to format.
[[nodiscard]] QDateTime wallClock(qint64 utc, const metering::Zone& zone);

/// "Imported 184 sessions and 19 denials.", with what was skipped or assumed, except the notes
/// `seen`.
[[nodiscard]] QString importWords(const store::ImportedFile& file, const TextList& seen);
/// A licence type or enforcement for display.
[[nodiscard]] QString termWord(const QString& term);
/// "With a limit of 80, 14 requests would have been denied, on 3 different days. …"
[[nodiscard]] QString whatIfWords(const report::UsageBoard& board, const report::PoolUse& use,
                                  int licences, const metering::WhatIf& found,
                                  const metering::Zone& zone);
/// "Last 30 days of data", "All data", "March 2026"
[[nodiscard]] QString rangeWords(const report::UsageQuestion& question);
[[nodiscard]] QString periodWords(metering::Period period);               ///< "Day"
[[nodiscard]] QString fieldWord(const metering::Names& names, int field); ///< "Machine"
/// The fields, other than the pool, by which this data can be filtered and grouped.
[[nodiscard]] std::vector<int> fieldsInUse(const metering::Names& names);

} // namespace quorate::ui
