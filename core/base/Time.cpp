// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/Time.h"

#include "core/base/TimeWords.h"

#include <QDateTime>
#include <QRegularExpression>
#include <QTimeZone>

#include <algorithm>

namespace quorate {

QString toIso(TimePoint time)
{
    const auto at = QDateTime::fromMSecsSinceEpoch(time.time_since_epoch().count(), kUtc);
    return at.toString(Qt::ISODateWithMs);
}

Result<TimePoint> fromIso(const QString& text)
{
    // Qt parses a time without a zone as local time, so the result would depend on the machine.
    static const QRegularExpression form(QRegularExpression::anchoredPattern(
        QStringLiteral("[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,9})?(Z|[+-"
                       "][0-9]{2}:[0-9]{2})")));
    const QDateTime at = QDateTime::fromString(text, Qt::ISODateWithMs);
    if (!at.isValid() || !form.match(text).hasMatch()) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-time"),
                    Text::tr("\"%1\" is not an ISO 8601 time").arg(text.left(40)),
                    Text::tr("Include the time zone, for example 2026-11-21T10:04:05Z"));
    }
    return TimePoint(Millis(at.toUTC().toMSecsSinceEpoch()));
}

QString toDurationText(Millis duration) { return durationWords(duration).english(); }

QString upperBoundText(Millis duration)
{
    using namespace std::chrono;
    const Seconds whole = ceil<Seconds>(duration);
    return toDurationText(whole <= kShownInMinutes ? whole
                          : whole <= kShownInDays  ? Seconds(ceil<minutes>(whole))
                                                   : Seconds(ceil<days>(whole)));
}

} // namespace quorate
