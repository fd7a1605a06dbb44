// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Time.h"

#include <QString>
#include <QStringList>

#include <optional>

namespace quorate::ui {

/// Formats numbers, sizes and times for the locale. Times are local; tool tips use UTC.
[[nodiscard]] QString numberText(qint64 number);
[[nodiscard]] QString decimalText(double number, int decimals);
[[nodiscard]] QString bytesText(qint64 bytes); ///< "48.0 GB", powers of ten
[[nodiscard]] QString rateText(double bytesPerSecond);
[[nodiscard]] QString durationText(Millis duration);  ///< "48 s", "12 min", "2 h 05 min", "6 d"
[[nodiscard]] QString clockText(TimePoint at);        ///< "22:34"
[[nodiscard]] QString clockSecondsText(TimePoint at); ///< "22:34:07"
[[nodiscard]] QString dateTimeText(TimePoint at);     ///< "2026-03-02 22:34"
[[nodiscard]] QString utcText(TimePoint at);          ///< "2026-03-02 21:34:07 UTC", for tool tips
/// "22:34" today, else "2026-03-02 22:34".
[[nodiscard]] QString sensibleTimeText(TimePoint at, TimePoint now);
/// "412 MB of 1.0 GB · 96 MB/s · 6 s left"; leaves out what is not known.
[[nodiscard]] QString transferText(qint64 done, qint64 total, double bytesPerSecond);
/// Joins the parts as sentences, each with a full stop. Skips empty parts.
[[nodiscard]] QString sentences(const QStringList& parts);
/// Converts times in `text` to local time, using the UTC offset at `now`. Sentences from core use
/// UTC ("10:41:20 UTC") because they also go into reports.
[[nodiscard]] QString localTimes(QString text, TimePoint now);
/// Splits a fingerprint over two lines, so it is easy to compare and never clipped.
[[nodiscard]] QString inTwoLines(const QString& fingerprint);
/// Joined by " · ", empty parts left out.
[[nodiscard]] QString dotted(const QStringList& parts);

} // namespace quorate::ui
