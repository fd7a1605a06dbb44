// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/home/HappenedChart.h"

#include "core/base/VisibleText.h"
#include "ui/common/Format.h"

#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>
#include <cmath>

namespace quorate::ui {
namespace {

constexpr int kBarHeight = 16;
constexpr int kShortest = 3; ///< minimum width in pixels, so short spans stay visible
constexpr std::chrono::hours kTick{6};

} // namespace

HappenedChart::HappenedChart(const Theme& theme, QWidget* parent)
    : ThemedWidget(theme, parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setAccessibleName(tr("Events by cluster"));
}

void HappenedChart::setData(const HappenedData& given)
{
    HappenedData data = given;
    for (HappenedLane& lane : data.lanes) {
        for (HappenedSpan& span : lane.spans) {
            span.label = visibleText(span.label);
        }
    }
    if (data == m_data) {
        return;
    }
    m_data = std::move(data);
    QStringList spoken;
    for (const HappenedLane& lane : m_data.lanes) {
        QStringList parts;
        for (const HappenedSpan& span : lane.spans) {
            if (!span.label.isEmpty()) {
                parts.append(QStringLiteral("%1 %2").arg(clockText(span.start), span.label));
            }
        }
        spoken.append(QStringLiteral("%1: %2").arg(
            lane.title, parts.isEmpty() ? tr("no events") : parts.join(QStringLiteral(", "))));
    }
    setAccessibleDescription(spoken.join(QLatin1Char('\n')));
    onThemeChanged();
}

void HappenedChart::onThemeChanged()
{
    const QFontMetricsF metrics(theme().font(TextStyle::Body));
    m_widestTitle = 0;
    for (const HappenedLane& lane : m_data.lanes) {
        m_widestTitle = std::max(m_widestTitle, metrics.horizontalAdvance(lane.title));
    }
    ThemedWidget::onThemeChanged();
}

int HappenedChart::laneHeight() const { return theme().rowHeight(); }

double HappenedChart::titleWidth() const
{
    return std::ceil(std::min(m_widestTitle, width() * 0.4)) + theme().px(12);
}

QSize HappenedChart::sizeHint() const
{
    const int lanes = std::max(static_cast<int>(m_data.lanes.size()), 1);
    return {theme().px(480), lanes * laneHeight() + theme().px(22)};
}

QSize HappenedChart::minimumSizeHint() const { return {theme().px(240), sizeHint().height()}; }

QRectF HappenedChart::rectOf(const HappenedSpan& span, size_t lane) const
{
    const double left = titleWidth();
    const double room = std::max(width() - left - 1, 1.0);
    const double whole = double(std::max(m_data.end - m_data.start, Millis(1)).count());
    const auto at = [&](TimePoint time) {
        const double share = double((time - m_data.start).count()) / whole;
        return left + std::clamp(share, 0.0, 1.0) * room;
    };
    const double from = at(span.start);
    const double bar = theme().px(kBarHeight);
    const double top = double(lane) * laneHeight() + (laneHeight() - bar) / 2;
    const double wide = std::max(at(span.end) - from, double(kShortest));
    return visual(QRectF(std::min(from, width() - 1.0 - kShortest), top, wide, bar), rect());
}

void HappenedChart::paintEvent(QPaintEvent* event)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const auto end =
        std::min(m_data.lanes.size(), size_t(event->rect().bottom() / laneHeight()) + 1);
    for (auto lane = size_t(event->rect().top() / laneHeight()); lane < end; ++lane) {
        paintLane(painter, lane);
    }
    paintAxis(painter);
}

void HappenedChart::paintLane(QPainter& painter, size_t lane) const
{
    const HappenedLane& shown = m_data.lanes[lane];
    const QRectF row(0, double(lane) * laneHeight(), width(), laneHeight());
    painter.setFont(theme().font(TextStyle::Body));
    painter.setPen(theme().color(Tone::Muted));
    const double room = titleWidth() - theme().px(12);
    const int side = int(Qt::AlignVCenter | (isMirrored() ? Qt::AlignRight : Qt::AlignLeft));
    painter.drawText(visual(QRectF(0, row.top(), room + 1, row.height()), rect()), side,
                     painter.fontMetrics().elidedText(shown.title, Qt::ElideMiddle, int(room) + 1));
    for (const HappenedSpan& span : shown.spans) {
        QPen edge(theme().color(span.tone), 1);
        if (span.planned || span.tone == Tone::Unknown) {
            edge.setDashPattern({3, 2});
        }
        painter.setPen(edge);
        painter.setBrush(theme().back(span.tone));
        painter.drawRoundedRect(rectOf(span, lane).adjusted(0.5, 0.5, -0.5, -0.5), 2, 2);
    }
    painter.setFont(theme().font(TextStyle::Caption));
    for (size_t index = 0; index < shown.spans.size(); ++index) {
        const HappenedSpan& span = shown.spans[index];
        const QRectF box = rectOf(span, lane);
        const double wide = painter.fontMetrics().horizontalAdvance(span.label) + theme().px(8);
        double free = width() - box.right(); // space before the next span
        for (size_t other = index + 1; other < shown.spans.size(); ++other) {
            free = std::min(free, rectOf(shown.spans[other], lane).left() - box.right());
        }
        if (!span.label.isEmpty() && !isMirrored() && free >= wide) {
            painter.setPen(theme().color(span.planned ? Tone::Accent : span.tone));
            painter.drawText(QRectF(box.right() + theme().px(4), row.top(), wide, row.height()),
                             int(Qt::AlignVCenter | Qt::AlignLeft), span.label);
        }
    }
}

void HappenedChart::paintAxis(QPainter& painter) const
{
    painter.setFont(theme().font(TextStyle::Caption));
    painter.setPen(theme().color(Tone::Muted));
    const double top = double(m_data.lanes.size()) * laneHeight() + theme().px(4);
    const double wide = painter.fontMetrics().horizontalAdvance(QStringLiteral("00:00")) + 4;
    for (TimePoint at = m_data.start + kTick / 2; at < m_data.end; at += kTick) {
        const QRectF place = rectOf({.start = at, .end = at}, 0);
        painter.drawText(QRectF(place.left() - wide / 2, top, wide, theme().px(16)),
                         int(Qt::AlignCenter), clockText(at));
    }
}

bool HappenedChart::event(QEvent* event)
{
    if (event->type() != QEvent::ToolTip) {
        return ThemedWidget::event(event);
    }
    const auto* help = static_cast<QHelpEvent*>(event);
    QString text;
    for (size_t lane = 0; lane < m_data.lanes.size(); ++lane) {
        for (const HappenedSpan& span : m_data.lanes[lane].spans) {
            if (rectOf(span, lane).adjusted(-2, -2, 2, 2).contains(help->pos())) {
                text = span.label;
            }
        }
    }
    QToolTip::showText(help->globalPos(), text, this);
    return true;
}

} // namespace quorate::ui
