// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/chart/LaneChart.h"

#include "core/base/VisibleText.h"
#include "ui/common/Format.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>
#include <QWheelEvent>

#include <algorithm>
#include <cmath>

namespace quorate::ui {
namespace {
constexpr double kZoomStep = 1.25;
constexpr Millis kVisibleMin{10'000}; // zooming in beyond ten seconds shows nothing more
} // namespace

LaneChart::LaneChart(const Theme& theme, QWidget* parent)
    : ThemedWidget(theme, parent)
{
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setAccessibleName(tr("Run timeline"));
}

void LaneChart::setData(const LaneChartData& given)
{
    LaneChartData data = given;
    for (Lane& lane : data.lanes) {
        lane.title = visibleText(lane.title);
        for (LaneSegment& segment : lane.segments) {
            segment.label = visibleText(segment.label);
            segment.detail = visibleLines(segment.detail);
        }
    }
    if (data == m_view.data) {
        return;
    }
    const bool lanesChanged = data.lanes.size() != m_view.data.lanes.size();
    m_view.data = data;
    m_view.widestTitle = m_painter.measureTitles();
    m_view.data.end = std::max(m_view.data.end, m_view.data.start + kVisibleMin);
    if (m_fit) {
        m_view.visibleStart = m_view.data.start;
        m_view.visibleEnd = m_view.data.end;
    }
    if (lanesChanged) {
        updateGeometry();
    }
    setAccessibleDescription(textAlternative());
    update();
}

void LaneChart::onThemeChanged()
{
    m_view.widestTitle = m_painter.measureTitles();
    ThemedWidget::onThemeChanged();
}

QSize LaneChart::minimumSizeHint() const { return {theme().px(360), sizeHint().height()}; }

QRectF LaneChart::segmentRect(const QString& id) const
{
    const Position position = positionOf(id);
    return position.isValid() ? m_painter.rectOf(position).intersected(m_painter.plotRect())
                              : QRectF();
}

QSize LaneChart::sizeHint() const { return m_painter.sizeHint(); }

void LaneChart::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    m_painter.paint(painter);
}

QString LaneChart::textAlternative() const
{
    QStringList parts;
    for (const Lane& lane : m_view.data.lanes) {
        QStringList segments;
        for (const LaneSegment& segment : lane.segments) {
            segments.append(tr("%1 %2, %3 to %4")
                                .arg(segment.label, segmentStateWord(segment.state),
                                     clockText(segment.start), clockText(segment.end)));
        }
        parts.append(tr("%1: %2.").arg(lane.title, segments.isEmpty()
                                                       ? tr("no steps planned")
                                                       : segments.join(QStringLiteral("; "))));
    }
    if (!m_view.data.voters.observed.empty()) {
        parts.append((m_view.data.voters.countsVoters ? tr("Voters ready, observed: %1.")
                                                      : tr("Nodes ready, observed: %1."))
                         .arg(stepsInWords(m_view.data.voters.observed)));
    }
    if (!m_view.data.voters.forecast.empty()) {
        parts.append(tr("Forecast: %1.").arg(stepsInWords(m_view.data.voters.forecast)));
    }
    return parts.join(QLatin1Char('\n'));
}

QString LaneChart::spoken(const Position& position) const
{
    const Lane& lane = m_view.data.lanes[size_t(position.lane)];
    const LaneSegment& segment = lane.segments[size_t(position.segment)];
    const QString times = tr("%1 to %2").arg(clockText(segment.start), clockText(segment.end));
    QString text =
        tr("%1, %2: %3, %4").arg(lane.title, segment.label, segmentStateWord(segment.state), times);
    if (!segment.detail.isEmpty()) {
        text += QStringLiteral(". ") + segment.detail;
    }
    return text;
}

void LaneChart::setCurrent(const Position& position)
{
    m_view.currentId =
        m_view.data.lanes[size_t(position.lane)].segments[size_t(position.segment)].id;
    setSpokenText(this, spoken(position), true);
    Q_EMIT segmentChosen(m_view.currentId);
    update();
}

LaneChart::Position LaneChart::positionOf(const QString& id) const
{
    for (int lane = 0; lane < int(m_view.data.lanes.size()); ++lane) {
        const auto& segments = m_view.data.lanes[size_t(lane)].segments;
        for (int segment = 0; segment < int(segments.size()); ++segment) {
            if (segments[size_t(segment)].id == id) {
                return {lane, segment};
            }
        }
    }
    return {};
}

LaneChart::Position LaneChart::positionAt(const QPointF& point) const
{
    for (int lane = 0; lane < int(m_view.data.lanes.size()); ++lane) {
        const int count = int(m_view.data.lanes[size_t(lane)].segments.size());
        for (int segment = 0; segment < count; ++segment) {
            if (m_painter.rectOf({lane, segment}).contains(point)) {
                return {lane, segment};
            }
        }
    }
    return {};
}

void LaneChart::moveCurrent(int laneStep, int segmentStep)
{
    Position at = positionOf(m_view.currentId);
    if (!at.isValid()) {
        for (int lane = 0; lane < int(m_view.data.lanes.size()) && !at.isValid(); ++lane) {
            if (!m_view.data.lanes[size_t(lane)].segments.empty()) {
                at = {lane, 0};
            }
        }
        if (at.isValid()) {
            setCurrent(at);
        }
        return;
    }
    const TimePoint start = m_view.data.lanes[size_t(at.lane)].segments[size_t(at.segment)].start;
    int lane = at.lane + laneStep;
    const int laneCount = int(m_view.data.lanes.size());
    while (lane >= 0 && lane < laneCount && m_view.data.lanes[size_t(lane)].segments.empty()) {
        lane += laneStep;
    }
    if (lane < 0 || lane >= laneCount) {
        return;
    }
    const auto& segments = m_view.data.lanes[size_t(lane)].segments;
    int segment = at.segment + segmentStep;
    if (laneStep != 0) { // the one nearest in time
        const auto nearest =
            std::ranges::min_element(segments, {}, [start](const LaneSegment& other) {
                return std::abs((other.start - start).count());
            });
        segment = int(nearest - segments.begin());
    }
    setCurrent({lane, std::clamp(segment, 0, int(segments.size()) - 1)});
}

void LaneChart::keyPressEvent(QKeyEvent* event)
{
    const int forward = isMirrored() ? -1 : 1;
    switch (event->key()) {
    case Qt::Key_Right: moveCurrent(0, forward); return;
    case Qt::Key_Left: moveCurrent(0, -forward); return;
    case Qt::Key_Up: moveCurrent(-1, 0); return;
    case Qt::Key_Down: moveCurrent(1, 0); return;
    case Qt::Key_Plus:
    case Qt::Key_Equal: zoomBy(kZoomStep); return;
    case Qt::Key_Minus: zoomBy(1 / kZoomStep); return;
    case Qt::Key_0: zoomToFit(); return;
    case Qt::Key_Home: panBy(m_view.data.start - m_view.visibleStart); return;
    case Qt::Key_End: panBy(m_view.data.end - m_view.visibleEnd); return;
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (positionOf(m_view.currentId).isValid()) {
            Q_EMIT segmentActivated(m_view.currentId);
        }
        return;
    default: ThemedWidget::keyPressEvent(event);
    }
}

void LaneChart::mousePressEvent(QMouseEvent* event)
{
    m_dragX = event->position().x();
    const Position position = positionAt(event->position());
    if (event->button() == Qt::LeftButton && position.isValid()) {
        setCurrent(position);
    }
}

void LaneChart::mouseMoveEvent(QMouseEvent* event)
{
    if (m_fit || !(event->buttons() & Qt::LeftButton)) {
        return;
    }
    const double moved = (event->position().x() - m_dragX) * (isMirrored() ? -1 : 1);
    m_dragX = event->position().x();
    const double visible = double((m_view.visibleEnd - m_view.visibleStart).count());
    panBy(Millis(std::llround(-moved * visible / std::max(m_painter.plotRect().width(), 1.0))));
}

void LaneChart::mouseDoubleClickEvent(QMouseEvent* event)
{
    const Position position = positionAt(event->position());
    if (position.isValid()) {
        Q_EMIT segmentActivated(
            m_view.data.lanes[size_t(position.lane)].segments[size_t(position.segment)].id);
    }
}

void LaneChart::wheelEvent(QWheelEvent* event)
{
    if (!(event->modifiers() & Qt::ControlModifier)) {
        event->ignore(); // the pane scrolls
        return;
    }
    const QRectF plot = m_painter.plotRect();
    double anchor = (event->position().x() - plot.left()) / std::max(plot.width(), 1.0);
    if (isMirrored()) {
        anchor = 1 - anchor;
    }
    zoomBy(event->angleDelta().y() > 0 ? kZoomStep : 1 / kZoomStep, std::clamp(anchor, 0.0, 1.0));
    event->accept();
}

void LaneChart::zoomToFit()
{
    m_fit = true;
    m_view.visibleStart = m_view.data.start;
    m_view.visibleEnd = m_view.data.end;
    update();
}

void LaneChart::zoomBy(double factor, double anchor)
{
    const Millis visible = m_view.visibleEnd - m_view.visibleStart;
    const Millis all = m_view.data.end - m_view.data.start;
    const Millis wanted(std::llround(double(visible.count()) / factor));
    if (wanted >= all) {
        zoomToFit();
        return;
    }
    const Millis next = std::max(wanted, kVisibleMin);
    const TimePoint fixed =
        m_view.visibleStart + Millis(std::llround(double(visible.count()) * anchor));
    m_fit = false;
    m_view.visibleStart = fixed - Millis(std::llround(double(next.count()) * anchor));
    m_view.visibleEnd = m_view.visibleStart + next;
    panBy(Millis(0));
}

void LaneChart::panBy(Millis by)
{
    const Millis visible = m_view.visibleEnd - m_view.visibleStart;
    const TimePoint last = std::max(m_view.data.end - visible, m_view.data.start);
    m_view.visibleStart = std::clamp(m_view.visibleStart + by, m_view.data.start, last);
    m_view.visibleEnd = m_view.visibleStart + visible;
    update();
}

bool LaneChart::event(QEvent* event)
{
    if (event->type() == QEvent::ToolTip) {
        const auto* help = static_cast<QHelpEvent*>(event);
        const Position position = positionAt(help->pos());
        if (position.isValid()) {
            QToolTip::showText(help->globalPos(), spoken(position), this);
        } else {
            QToolTip::hideText();
        }
        return true;
    }
    return ThemedWidget::event(event);
}

} // namespace quorate::ui
