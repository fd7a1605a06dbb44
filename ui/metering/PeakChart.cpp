// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/metering/PeakChart.h"

#include "ui/common/Format.h"
#include "ui/metering/UsageWords.h"

#include <QDateTime>
#include <QGraphicsLayout>
#include <QHelpEvent>
#include <QToolTip>
#include <QtCharts/QAreaSeries>
#include <QtCharts/QCategoryAxis>
#include <QtCharts/QLineSeries>
#include <QtCharts/QValueAxis>

#include <algorithm>
#include <cmath>

namespace quorate::ui {
namespace {

constexpr std::size_t kTimeLabelsMax = 6;
constexpr qint64 kHourLabelsUpTo = 3 * metering::kDayMs;
constexpr qint64 kDayLabelsUpTo = 120 * metering::kDayMs;
constexpr double kHeadroom = 1.08; ///< above the highest value, so its line is not clipped

/// A readable tick interval for the value axis: 1, 2 or 5 times a power of ten.
double tickFor(double most)
{
    const double rough = std::max(most / 3, 1.0);
    const double power = std::pow(10, std::floor(std::log10(rough)));
    for (const double times : {1.0, 2.0, 5.0}) {
        if (rough <= times * power) {
            return times * power;
        }
    }
    return 10 * power;
}

} // namespace

PeakChart::PeakChart(const Theme& theme, const metering::Zone& zone, QWidget* parent)
    : QChartView(parent)
    , m_theme(theme)
    , m_zone(zone)
    , m_times(new QCategoryAxis(this))
    , m_counts(new QValueAxis(this))
{
    setObjectName(QStringLiteral("peakChart"));
    setAccessibleName(tr("Peak usage"));
    setFrameShape(QFrame::NoFrame);
    chart()->legend()->hide();
    chart()->setBackgroundVisible(false);
    chart()->setMargins({});
    chart()->layout()->setContentsMargins(0, 0, 0, 0);
    chart()->addAxis(m_times, Qt::AlignBottom);
    chart()->addAxis(m_counts, Qt::AlignLeft);
    m_times->setLabelsPosition(QCategoryAxis::AxisLabelsPositionOnValue);
    m_times->setProperty("truncateLabels", false); // older versions of Qt Charts have no setter
    m_counts->setLabelFormat(QStringLiteral("%d"));
    m_counts->setTickInterval(1); // with 0, older versions of Qt Charts add ticks forever
    m_counts->setTickType(QValueAxis::TicksDynamic);
    connect(&theme, &Theme::changed, this, &PeakChart::draw);
    styleAxes();
}

QSize PeakChart::sizeHint() const { return {m_theme.px(320), m_theme.px(145)}; }
QSize PeakChart::minimumSizeHint() const { return {m_theme.px(240), m_theme.px(110)}; }

void PeakChart::styleAxes()
{
    const QPen line(m_theme.tokens().line, 1);
    for (QAbstractAxis* axis :
         {static_cast<QAbstractAxis*>(m_times), static_cast<QAbstractAxis*>(m_counts)}) {
        axis->setLabelsColor(m_theme.tokens().muted);
        axis->setLabelsFont(m_theme.font(TextStyle::Caption));
        axis->setLinePen(line);
        axis->setGridLinePen(line);
    }
    m_times->setGridLineVisible(false);
    m_counts->setLineVisible(false);
    setBackgroundBrush(m_theme.tokens().panel);
}

void PeakChart::setSteps(const std::vector<report::UsageStep>& steps, int available)
{
    if (steps != m_steps || available != m_available || m_zone.name() != m_drawnZone) {
        m_drawnZone = m_zone.name();
        m_steps = steps;
        m_available = available;
        draw();
    }
}

void PeakChart::addLine(const QList<QPointF>& points, const QPen& pen)
{
    auto* series = new QLineSeries(chart());

    series->setPen(pen);
    chart()->addSeries(series);
    series->attachAxis(m_times);
    series->attachAxis(m_counts);
    series->replace(points); // last, or each call above would lay the points out again
}

/// Draws one contiguous range of steps.
void PeakChart::drawRun(std::size_t first, std::size_t last)
{
    QList<QPointF> points;
    for (std::size_t at = first; at < last; ++at) {
        points << QPointF(double(m_steps[at].from), m_steps[at].peak)
               << QPointF(double(m_steps[at].until), m_steps[at].peak);
    }
    auto* upper = new QLineSeries(this);
    auto* lower = new QLineSeries(this);
    auto* area = new QAreaSeries(upper, lower);
    upper->setParent(area); // an area does not own its boundary series
    lower->setParent(area);
    QColor fill = m_theme.color(Tone::Accent);
    fill.setAlphaF(0.12F);
    area->setBrush(fill);
    area->setPen(Qt::NoPen);
    chart()->addSeries(area);
    area->attachAxis(m_times);
    area->attachAxis(m_counts);
    lower->replace({QPointF(points.front().x(), 0), QPointF(points.back().x(), 0)});
    upper->replace(points);

    addLine(points,
            QPen(m_theme.color(Tone::Accent), 1, Qt::SolidLine, Qt::FlatCap, Qt::MiterJoin));
}

/// Labels whole hours, days or months of the zone. A QDateTimeAxis knows only this computer's.
void PeakChart::labelTimes(qint64 from, qint64 until)
{
    using metering::Period;
    const auto [period, format] =
        until - from > kDayLabelsUpTo    ? std::pair(Period::Month, tr("MMM yyyy"))
        : until - from > kHourLabelsUpTo ? std::pair(Period::Day, tr("d MMM"))
                                         : std::pair(Period::Hour, tr("ddd HH:mm"));
    std::vector<qint64> times = m_zone.bounds(period, from, until);
    std::erase_if(times, [from, until](qint64 time) { return time < from || time >= until; });
    for (const QString& label : m_times->categoriesLabels()) {
        m_times->remove(label);
    }
    m_times->setRange(double(from), double(until));
    const std::size_t stride = (times.size() + kTimeLabelsMax - 1) / kTimeLabelsMax;
    for (std::size_t at = 0; at < times.size(); at += stride) {
        m_times->append(QLocale().toString(wallClock(times[at], m_zone), format),
                        double(times[at]));
    }
}

void PeakChart::draw()
{
    chart()->removeAllSeries();
    styleAxes();
    setAccessibleDescription(textAlternative());
    if (m_steps.empty()) {
        return;
    }
    const double most =
        std::max({m_available, 1, std::ranges::max(m_steps, {}, &report::UsageStep::peak).peak});
    const qint64 from = m_steps.front().from;
    const qint64 until = m_steps.back().until;
    labelTimes(from, until);
    m_counts->setTickInterval(
        std::max(m_counts->tickInterval(), tickFor(most))); // few ticks meanwhile
    m_counts->setRange(0, most * kHeadroom);
    m_counts->setTickInterval(tickFor(most));

    for (std::size_t first = 0; first < m_steps.size();) {
        std::size_t last = first;
        while (last < m_steps.size() && m_steps[last].peak >= 0) {

            ++last;
        }
        if (last > first) {
            drawRun(first, last);
        }
        first = last + 1;
    }
    if (m_available > 0) {
        QPen limit(m_theme.color(Tone::Bad), 1);
        limit.setDashPattern({4, 3});
        addLine({QPointF(double(from), m_available), QPointF(double(until), m_available)}, limit);
    }
}

QString PeakChart::stepText(const report::UsageStep& step) const
{
    const QString from = timeIn(step.from, m_zone);
    return step.peak < 0
               ? tr("%1: no data").arg(from)
               : tr("%1 to %2: %3")
                     .arg(from, timeIn(step.until, m_zone).section(u' ', 1), numberText(step.peak));
}

QString PeakChart::textAlternative() const
{
    const auto known = [](const report::UsageStep& step) { return step.peak >= 0; };
    const auto highest = std::ranges::max_element(m_steps, {}, &report::UsageStep::peak);
    if (std::ranges::none_of(m_steps, known)) {
        return tr("There is no data for this period.");
    }
    QStringList parts{
        tr("From %1 to %2.")
            .arg(timeIn(m_steps.front().from, m_zone), timeIn(m_steps.back().until, m_zone)),
        tr("Highest peak: %1.").arg(stepText(*highest))};
    if (m_available > 0) {
        const auto full = std::ranges::count_if(
            m_steps, [this](const report::UsageStep& step) { return step.peak >= m_available; });
        parts.append(tr("Intervals at or above the limit of %1: %2 of %3.")
                         .arg(m_available)
                         .arg(full)
                         .arg(m_steps.size()));
    }
    for (std::size_t at = 0; at < m_steps.size(); ++at) {
        if (!known(m_steps[at]) && (at == 0 || known(m_steps[at - 1]))) {
            std::size_t end = at;
            while (end + 1 < m_steps.size() && !known(m_steps[end + 1])) {
                ++end;
            }
            parts.append(
                tr("No data from %1 to %2.")
                    .arg(timeIn(m_steps[at].from, m_zone), timeIn(m_steps[end].until, m_zone)));
        }
    }
    return parts.join(QLatin1Char(' '));
}

bool PeakChart::viewportEvent(QEvent* event)
{
    if (event->type() == QEvent::ToolTip && !m_steps.empty() && !chart()->series().isEmpty()) {
        const auto* help = static_cast<QHelpEvent*>(event);
        const double time =
            chart()->mapToValue(mapToScene(help->pos()), chart()->series().back()).x();
        const auto found = std::ranges::find_if(m_steps, [time](const report::UsageStep& step) {
            return time >= double(step.from) && time < double(step.until);
        });
        if (found != m_steps.end()) {
            QToolTip::showText(help->globalPos(), stepText(*found), this);
            return true;
        }
    }
    return QChartView::viewportEvent(event);
}

} // namespace quorate::ui
