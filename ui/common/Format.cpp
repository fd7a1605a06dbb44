// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/Format.h"

#include "core/base/Text.h"
#include "core/base/TimeWords.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>

#include <cmath>

namespace quorate::ui {
namespace {

struct FormatWords {
    Q_DECLARE_TR_FUNCTIONS(Format)
};

QDateTime localTime(TimePoint at)
{
    return QDateTime::fromMSecsSinceEpoch(at.time_since_epoch().count());
}

} // namespace

QString numberText(qint64 number) { return QLocale().toString(number); }

QString decimalText(double number, int decimals)
{
    return QLocale().toString(number, 'f', decimals);
}

QString bytesText(qint64 bytes)
{
    const int decimals = bytes < 1'000'000'000 ? 0 : 1;
    return QLocale().formattedDataSize(bytes, decimals, QLocale::DataSizeSIFormat);
}

QString rateText(double bytesPerSecond)
{
    return FormatWords::tr("%1/s").arg(bytesText(std::llround(std::max(bytesPerSecond, 0.0))));
}

QString durationText(Millis duration) { return durationWords(duration).translated(); }

QString clockText(TimePoint at) { return localTime(at).toString(QStringLiteral("HH:mm")); }

QString clockSecondsText(TimePoint at)
{
    return localTime(at).toString(QStringLiteral("HH:mm:ss"));
}

QString dateTimeText(TimePoint at)
{
    return localTime(at).toString(QStringLiteral("yyyy-MM-dd HH:mm"));
}

QString utcText(TimePoint at)
{
    return localTime(at).toUTC().toString(QStringLiteral("yyyy-MM-dd HH:mm:ss"))
           + FormatWords::tr(" UTC");
}

QString sensibleTimeText(TimePoint at, TimePoint now)
{
    return localTime(at).date() == localTime(now).date() ? clockText(at) : dateTimeText(at);
}

QString transferText(qint64 done, qint64 total, double bytesPerSecond)
{
    QStringList parts;
    parts.append(total > 0 ? FormatWords::tr("%1 of %2").arg(bytesText(done), bytesText(total))
                           : bytesText(done));
    if (bytesPerSecond >= 1) {
        parts.append(rateText(bytesPerSecond));
        if (total > done) {
            const double seconds = std::ceil(double(total - done) / bytesPerSecond);
            parts.append(
                FormatWords::tr("%1 left").arg(durationText(Millis(qint64(seconds * 1000)))));
        }
    }
    return dotted(parts);
}

QString sentences(const QStringList& parts)
{
    return Text::sentences(verbatim(parts)).translated();
}

QString localTimes(QString text, TimePoint now)
{
    static const QString suffix = QStringLiteral(" UTC");
    constexpr qsizetype kTimeLength = 8; // 10:41:20
    for (qsizetype at = text.indexOf(suffix); at >= 0; at = text.indexOf(suffix, at)) {
        const QTime utc = at >= kTimeLength ? QTime::fromString(
                              text.mid(at - kTimeLength, kTimeLength), QStringLiteral("HH:mm:ss"))
                                            : QTime();
        const bool hasDate = at > kTimeLength + 1 && text.at(at - kTimeLength - 1).isSpace()
                             && text.at(at - kTimeLength - 2).isDigit();
        if (!utc.isValid() || hasDate) { // dated times stay in UTC for comparison elsewhere
            at += suffix.size();
            continue;
        }
        const QTime local = utc.addSecs(localTime(now).offsetFromUtc());
        text.replace(at - kTimeLength, kTimeLength + suffix.size(),
                     local.toString(QStringLiteral("HH:mm:ss")));
    }
    return text;
}

QString inTwoLines(const QString& fingerprint)
{
    const auto half = fingerprint.size() / 2; // the middle character is a colon
    return fingerprint.left(half) + QLatin1Char('\n') + fingerprint.mid(half + 1);
}

QString dotted(const QStringList& parts)
{
    QStringList filled = parts;
    filled.removeAll(QString());
    return filled.join(FormatWords::tr(" · "));
}

} // namespace quorate::ui
