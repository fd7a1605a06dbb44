// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/metering/WeekMap.h"

#include "ui/common/Format.h"

#include <QHelpEvent>
#include <QLocale>
#include <QPainter>
#include <QToolTip>

#include <algorithm>

namespace quorate::ui {
namespace {

constexpr int kDaysOfWeek = 7;
constexpr int kHoursOfDay = 24;
constexpr double kBusyShare = 0.85; ///< share of the highest mean at which an hour counts as busy
constexpr double kFaintest = 0.05;  ///< keeps the cells of unused hours visible

QColor mixed(const QColor& from, const QColor& to, double share)
{
    const auto part = [share](double a, double b) { return float(a + (b - a) * share); };
    return QColor::fromRgbF(part(from.redF(), to.redF()), part(from.greenF(), to.greenF()),
                            part(from.blueF(), to.blueF()));
}

QString dayName(int day) { return QLocale().dayName(day + 1, QLocale::ShortFormat); }

} // namespace

WeekMap::WeekMap(const Theme& theme, QWidget* parent)
    : ThemedWidget(theme, parent)
{
    setObjectName(QStringLiteral("weekMap"));
    setAccessibleName(tr("Usage by day and hour"));
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
}

QSize WeekMap::sizeHint() const { return {theme().px(320), theme().px(145)}; }
QSize WeekMap::minimumSizeHint() const { return {theme().px(200), theme().px(100)}; }

void WeekMap::setWeek(const metering::HeatMap& week, double full)
{
    m_week = week;
    m_full = full;
    setAccessibleDescription(busiestText());
    update();
}

QString WeekMap::busiestText() const
{
    const auto highest = [](const auto& hours) { return std::ranges::max(hours); };
    const int day = int(std::ranges::max_element(m_week, {}, highest) - m_week.begin());
    const auto& hours = m_week.at(std::size_t(day));
    const int hour = int(std::ranges::max_element(hours) - hours.begin());
    if (highest(hours) <= 0) {
        return tr("Nothing was in use.");
    }
    // Only the stretch around the busiest hour is named, because busy hours elsewhere say nothing
    // about those between.
    const auto isBusy = [&](int onDay, int atHour) {
        return onDay >= 0 && onDay < kDaysOfWeek && atHour >= 0 && atHour < kHoursOfDay
               && m_week.at(std::size_t(onDay)).at(std::size_t(atHour))
                      >= kBusyShare * highest(hours);
    };
    const auto reach = [&](int dayStep, int hourStep) {
        int steps = 0;
        while (isBusy(day + (steps + 1) * dayStep, hour + (steps + 1) * hourStep)) {
            ++steps;
        }
        return steps;
    };
    const int firstDay = day - reach(-1, 0);
    const int lastDay = day + reach(1, 0);
    const int firstHour = hour - reach(0, -1);
    const int lastHour = hour + reach(0, 1) + 1;
    const QString days = firstDay == lastDay
                             ? dayName(firstDay)
                             : tr("%1 to %2").arg(dayName(firstDay), dayName(lastDay));
    return tr("Busiest: %1, %2:00 to %3:00.").arg(days).arg(firstHour).arg(lastHour);
}

QRectF WeekMap::cellAt(int day, int hour) const
{
    const double left = theme().px(34);
    const double bottom = theme().px(18);
    const double width = (this->width() - left) / kHoursOfDay;
    const double height = (this->height() - bottom) / kDaysOfWeek;
    return visual({left + hour * width, day * height, width - 1, height - 1}, rect());
}

void WeekMap::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(theme().font(TextStyle::Caption));
    const QColor ground = theme().tokens().panel;
    const QColor accent = theme().color(Tone::Accent);
    for (int day = 0; day < kDaysOfWeek; ++day) {
        painter.setPen(theme().color(Tone::Muted));
        const QRectF first = cellAt(day, 0);
        painter.drawText(
            visual({0, day * (first.height() + 1), double(theme().px(34)), first.height()}, rect()),
            Qt::AlignVCenter | Qt::AlignLeft, dayName(day));
        for (int hour = 0; hour < kHoursOfDay; ++hour) {
            const double value = m_week[std::size_t(day)][std::size_t(hour)];
            const double share = m_full > 0 ? std::min(value / m_full, 1.0) : 0.0;
            const QRectF cell = cellAt(day, hour);
            if (value < 0) { // no data: an outline, not a pale cell
                painter.setPen(theme().tokens().line);
                painter.setBrush(Qt::NoBrush);
                painter.drawRect(cell.adjusted(0.5, 0.5, -0.5, -0.5));
            } else {
                painter.setPen(Qt::NoPen);
                painter.setBrush(mixed(ground, accent, kFaintest + (1 - kFaintest) * share));
                painter.drawRoundedRect(cell, 2, 2);
            }
        }
    }
    painter.setPen(theme().color(Tone::Muted));
    for (const int hour : {0, 6, 12, 18}) {
        const QRectF cell = cellAt(kDaysOfWeek - 1, hour);
        painter.drawText(
            QRectF(cell.left(), height() - theme().px(16), theme().px(40), theme().px(16)),
            Qt::AlignBottom | Qt::AlignLeft, QStringLiteral("%1:00").arg(hour));
    }
}

bool WeekMap::event(QEvent* event)
{
    if (event->type() == QEvent::ToolTip) {
        const auto* help = static_cast<QHelpEvent*>(event);
        for (int at = 0; at < kDaysOfWeek * kHoursOfDay; ++at) {
            const int day = at / kHoursOfDay;
            const int hour = at % kHoursOfDay;
            if (cellAt(day, hour).contains(help->pos())) {
                const double value = m_week[std::size_t(day)][std::size_t(hour)];
                QToolTip::showText(help->globalPos(),
                                   value < 0 ? tr("%1 %2:00: no data").arg(dayName(day)).arg(hour)
                                             : tr("%1 %2:00: average peak of %3")
                                                   .arg(dayName(day))
                                                   .arg(hour)
                                                   .arg(decimalText(value, 1)),
                                   this);
                return true;
            }
        }
    }
    return ThemedWidget::event(event);
}

} // namespace quorate::ui
