// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/Time.h"
#include "core/metering/report/SheetPages.h"

#include <QDateTime>
#include <QLocale>

#include <cmath>

namespace quorate::report::pdf {
namespace {

using metering::Period;

constexpr double kPlotHeight = 100;
constexpr double kChartHeight = kPlotHeight + 60; ///< with its title and labels
constexpr double kScaleWidth = 34;                ///< for the labels on the left
constexpr double kTickLength = 3;
constexpr std::size_t kDateLabelsMax = 8;
constexpr PdfPen kAxisPen{.colour = kMuted};
constexpr PdfPen kLimitPen{.colour = kInk, .width = 0.8, .isDashed = true};

/// Maps times and values to the page.
struct Plot {
    QRectF area;
    qint64 from = 0;
    qint64 until = 0;
    double top = 0;

    [[nodiscard]] double x(qint64 time) const
    {
        return area.left() + area.width() * double(time - from) / double(until - from);
    }
    [[nodiscard]] double y(double value) const
    {
        return area.bottom() - area.height() * value / top;
    }
};

/// 1, 2 or 5 times a power of ten, for at most five intervals.
double valueStep(double most)
{
    constexpr double kIntervals = 5;
    constexpr double kDecade = 10;
    const double rough = std::max(most / kIntervals, 1.0);
    const double power = std::pow(kDecade, std::floor(std::log10(rough)));
    for (const double times : {1.0, 2.0, kDecade / 2}) {
        if (rough <= times * power) {
            return times * power;
        }
    }
    return kDecade * power;
}

void drawDates(Pages& pages, const Plot& plot, const metering::Zone& zone)
{
    constexpr qint64 kMonthsFromMs = 120 * metering::kDayMs;
    constexpr qint64 kDaysFromMs = 2 * metering::kDayMs;
    const qint64 length = plot.until - plot.from;
    const auto [period, format] = length > kMonthsFromMs ? std::pair(Period::Month, "MMM yyyy")
                                  : length > kDaysFromMs ? std::pair(Period::Day, "d MMM")
                                                         : std::pair(Period::Hour, "d MMM HH:mm");
    std::vector<qint64> times = zone.bounds(period, plot.from, plot.until - 1);
    std::erase_if(times, [&plot](qint64 time) { return time < plot.from || time >= plot.until; });
    const double y = plot.area.bottom();
    for (std::size_t at = 0; at < times.size(); at += (times.size() - 1) / kDateLabelsMax + 1) {
        const qint64 end = at + 1 < times.size() ? times[at + 1] : plot.until;
        const double x = (plot.x(times[at]) + plot.x(end)) / 2;
        const QDateTime local = QDateTime::fromMSecsSinceEpoch(zone.toLocal(times[at]), kUtc);
        pages.pdf().drawLine({{x, y}, {x, y + kTickLength}}, kAxisPen);
        pages.put({x, y + kTickLength}, QLocale::c().toString(local, QLatin1String(format)),
                  kNoteFont, Qt::AlignHCenter);
    }
    pages.pdf().drawLine({plot.area.bottomLeft(), plot.area.bottomRight()}, kAxisPen);
}

void drawBars(PdfWriter& pdf, const Plot& plot, const std::vector<UsageChart::Bar>& bars)
{
    constexpr double kSpacing = 0.12; // on each side, relative to the bar
    std::vector<QPointF> limit;
    for (const UsageChart::Bar& bar : bars) {
        const double left = plot.x(bar.from);
        const double right = plot.x(bar.until);
        const double space = (right - left) * kSpacing;
        if (bar.peak < 0) {
            pdf.fill({QPointF(left, plot.area.top()), QPointF(right, plot.y(0))}, kShade);
        } else if (bar.peak > 0) {
            pdf.fill({QPointF(left + space, plot.y(bar.peak)), QPointF(right - space, plot.y(0))},
                     bar.severity > Severity::Good ? colourOf(bar.severity) : kAccent);
        }
        if (bar.licences > 0) {
            limit.emplace_back(left, plot.y(bar.licences));
            limit.emplace_back(right, plot.y(bar.licences));
        }
    }
    pdf.drawLine(limit, kLimitPen);
}

void drawChart(Pages& pages, const UsageChart& chart, const metering::Zone& zone)
{
    pages.makeRoom(kChartHeight);
    pages.paragraph(chart.title.english(), kStrongFont);
    pages.paragraph(chart.caption.english(), kNoteFont);
    pages.advance(kGap);
    int most = 1;
    for (const UsageChart::Bar& bar : chart.bars) {
        most = std::max({most, bar.peak, bar.licences});
    }
    const double step = valueStep(most);
    const int steps = int(most / step) + 1;
    const Plot plot{{kMargin + kScaleWidth, pages.y(), pages.width() - kScaleWidth, kPlotHeight},
                    chart.bars.front().from,
                    chart.bars.back().until,
                    steps * step};
    for (int at = 0; at <= steps; ++at) {
        const double y = plot.y(at * step);
        pages.pdf().drawLine({{plot.area.left(), y}, {plot.area.right(), y}}, kRulePen);
        pages.put({plot.area.left() - kTickLength, y - kNoteFont.size / 2 - 1},
                  QString::number(qint64(at * step)), kNoteFont, Qt::AlignRight);
    }
    drawBars(pages.pdf(), plot, chart.bars);
    drawDates(pages, plot, zone);
    pages.advance(kPlotHeight + 3 * kGap);
}

/// From kShade at 0 to kAccent at 1.
PdfColour heatColour(double share)
{
    PdfColour colour = 0;
    for (const PdfColour channel : {0xff0000U, 0xff00U, 0xffU}) {
        colour |= PdfColour(std::lerp(kShade & channel, kAccent & channel, share)) & channel;
    }
    return colour;
}

} // namespace

void drawCharts(Pages& pages, const std::vector<UsageChart>& charts, const metering::Zone& zone)
{
    if (!charts.empty()) {
        pages.section(QStringLiteral("Usage over time"), kChartHeight);
    }
    for (const UsageChart& chart : charts) {
        drawChart(pages, chart, zone);
    }
}

void drawWeek(Pages& pages, const metering::HeatMap& week, const QString& pool)
{
    constexpr double kCellHeight = 12;
    constexpr std::size_t kHoursPerLabel = 3;
    double most = 0;
    for (const auto& day : week) {
        most = std::max(most, std::ranges::max(day));
    }
    if (most <= 0) {
        return;
    }
    pages.section(QStringLiteral("Usage by day and hour"), double(week.size() + 3) * kCellHeight);
    pages.paragraph(
        QStringLiteral(
            "Average hourly peak of %1. The darkest cell is %2; white cells have no data.")
            .arg(pool, QString::number(most, 'f', 1)),
        kNoteFont);
    pages.advance(kGap / 2);
    const std::size_t hours = week.front().size();
    const double width = (pages.width() - kScaleWidth) / double(hours);
    const auto left = [width](std::size_t hour) {
        return kMargin + kScaleWidth + double(hour) * width;
    };
    for (std::size_t day = 0; day < week.size(); ++day) {
        pages.put({kMargin, pages.y()}, QLocale::c().dayName(int(day) + 1, QLocale::ShortFormat),
                  kNoteFont);
        for (std::size_t hour = 0; hour < hours; ++hour) {
            if (const double value = week.at(day).at(hour); value >= 0) {
                pages.pdf().fill({left(hour), pages.y(), width - 1, kCellHeight - 1},
                                 heatColour(value / most));
            }
        }
        pages.advance(kCellHeight);
    }
    for (std::size_t hour = 0; hour < hours; hour += kHoursPerLabel) {
        pages.put({left(hour), pages.y()}, QTime(int(hour), 0).toString(u"HH:mm"), kNoteFont);
    }
    pages.advance(kCellHeight);
}

} // namespace quorate::report::pdf
