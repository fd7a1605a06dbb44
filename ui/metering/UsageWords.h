// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/report/UsageBoard.h"
#include "core/metering/store/UsageFile.h"
#include "ui/common/theme/Glyph.h"
#include "ui/common/theme/Tokens.h"

class QComboBox;
class QWidget;

namespace quorate::ui {

class Theme;
/// The headline above the figures: the peak and the verdict.
struct UsageHeadline {
    Glyph glyph = Glyph::None;
    Tone tone = Tone::Plain;
    QString text{};
};
[[nodiscard]] UsageHeadline headlineOf(const report::UsageBoard& board, const metering::Zone& zone);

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

/// Says which period has only sums and what was deleted; empty if nothing was.
[[nodiscard]] QString deletedWords(const metering::Deleted& deleted, const metering::Zone& zone);
/// "1,204 records were added.", with what was skipped or assumed, except the notes `seen`.
[[nodiscard]] QString importWords(const store::ImportedFile& file, const TextList& seen);
/// A licence type or enforcement for display.
[[nodiscard]] QString termWord(const QString& term);
/// "With a limit of 80, 14 requests would have been denied, on 3 different days. …"
[[nodiscard]] QString whatIfWords(const report::UsageBoard& board, int licences,
                                  const metering::WhatIf& found, const metering::Zone& zone);
/// "Last 30 days of data", "All data", "March 2026"
[[nodiscard]] QString rangeWords(const report::UsageQuestion& question);
[[nodiscard]] QString periodWords(metering::Period period);               ///< "By day"
[[nodiscard]] QString fieldWord(const metering::Names& names, int field); ///< "Machine"
/// The fields, other than the pool, by which this data can be filtered and grouped.
[[nodiscard]] std::vector<int> fieldsInUse(const metering::Names& names);
/// "Peak usage per 6 hours"
[[nodiscard]] QString stepWords(int hours);

} // namespace quorate::ui
