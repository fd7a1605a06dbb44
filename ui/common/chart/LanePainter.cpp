// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/chart/LanePainter.h"

#include "ui/common/Format.h"

#include <QDateTime>
#include <QPainter>

#include <algorithm>
#include <array>
#include <cmath>

namespace quorate::ui {

namespace {

constexpr int kAxisHeight = 26;
constexpr int kLaneHeight = 36;
constexpr int kSegmentHeight = 26;
constexpr int kVotersGap = 10;
constexpr int kVotersHeight = 40;
constexpr int kBottom = 24; // room for "majority 2" and the legend's third line
constexpr int kTickDistance = 96;
constexpr int kTitleMin = 92;
constexpr int kTitleGap = 18;

using namespace std::chrono_literals;
constexpr std::array<Millis, 16> kTickSteps{1s,    5s,    10s, 30s, 1min, 2min, 5min, 10min,
                                            15min, 30min, 1h,  2h,  3h,   6h,   12h,  24h};

Millis tickStepFor(Millis visible, double width, double distance)
{
    for (const Millis step : kTickSteps) {
        if (double(step.count()) / double(visible.count()) * width >= distance) {
            return step;
        }
    }
    const auto days =
        std::chrono::ceil<std::chrono::hours>(visible * distance / std::max(width, 1.0)) / 24h + 1;
    return 24h * days;
}

/// The first multiple of `step` in local time at or after `start`.
TimePoint firstTick(TimePoint start, Millis step)
{
    const qint64 at = start.time_since_epoch().count();
    const qint64 offset = qint64(QDateTime::fromMSecsSinceEpoch(at).offsetFromUtc()) * 1000;
    const qint64 local = at + offset;
    const qint64 size = step.count();
    return TimePoint(Millis((local + size - 1) / size * size - offset));
}

} // namespace

QString segmentStateWord(SegmentState state)
{
    switch (state) {
    case SegmentState::Planned: return LanePainter::tr("planned");
    case SegmentState::Running: return LanePainter::tr("running");
    case SegmentState::Waiting: return LanePainter::tr("waiting for you");
    case SegmentState::Done: return LanePainter::tr("done");
    case SegmentState::Failed: return LanePainter::tr("failed");
    case SegmentState::Skipped: return LanePainter::tr("skipped");
    }
    return {};
}

Tone segmentTone(SegmentState state)
{
    switch (state) {
    case SegmentState::Planned:
    case SegmentState::Skipped: return Tone::Muted;
    case SegmentState::Running: return Tone::Accent;
    case SegmentState::Waiting: return Tone::Warn;
    case SegmentState::Done: return Tone::Ok;
    case SegmentState::Failed: return Tone::Bad;
    }
    return Tone::Muted;
}

Glyph segmentGlyph(SegmentState state)
{
    switch (state) {
    case SegmentState::Planned: return Glyph::None;
    case SegmentState::Running: return Glyph::Turning;
    case SegmentState::Waiting: return Glyph::Pause;
    case SegmentState::Done: return Glyph::Check;
    case SegmentState::Failed: return Glyph::Cross;
    case SegmentState::Skipped: return Glyph::Minus;
    }
    return Glyph::None;
}

double LanePainter::measureTitles() const
{
    const QFontMetricsF metrics(m_theme.font(TextStyle::Body));
    double widest =
        std::max(metrics.horizontalAdvance(votersTitle()), double(m_theme.px(kTitleMin)));
    for (const Lane& lane : m_view.data.lanes) {
        const double star = lane.leader ? m_theme.px(16) : 0;
        widest = std::max(widest, metrics.horizontalAdvance(lane.title) + star);
    }
    return widest;
}

QSize LanePainter::sizeHint() const
{
    const int height = m_theme.px(kAxisHeight)
                       + int(m_view.data.lanes.size()) * m_theme.px(kLaneHeight)
                       + m_theme.px(kVotersGap) + m_theme.px(kVotersHeight) + m_theme.px(kBottom);
    return {m_theme.px(720), height};
}

QRectF LanePainter::plotRect() const
{
    const double top = m_theme.px(kAxisHeight);
    const double bottom = votersRect().bottom();
    const QRectF plot(titleWidth(), top, std::max(m_widget.width() - titleWidth() - 2, 10.0),
                      bottom - top);
    return m_widget.visual(plot, m_widget.rect());
}

QRectF LanePainter::rectOf(const Position& position) const
{
    const LaneSegment& segment =
        m_view.data.lanes[size_t(position.lane)].segments[size_t(position.segment)];
    const double from = std::round(std::min(x(segment.start), x(segment.end)));
    const double to = std::round(std::max(x(segment.start), x(segment.end)));
    const double laneTop =
        m_theme.px(kAxisHeight) + double(position.lane) * m_theme.px(kLaneHeight);
    const double height = m_theme.px(kSegmentHeight);
    const double top = std::round(laneTop + (m_theme.px(kLaneHeight) - height) / 2);
    return {from + 1, top, std::max(to - from - 2, 3.0), height};
}

void LanePainter::paint(QPainter& painter) const
{
    if (m_view.data.start >= m_view.data.end) {
        return;
    }
    painter.setRenderHint(QPainter::Antialiasing);
    paintAxis(painter);
    paintVoters(painter);
    paintNow(painter);
    for (int lane = 0; lane < int(m_view.data.lanes.size()); ++lane) {
        paintLane(painter, lane);
    }
}

QString LanePainter::votersTitle() const
{
    return m_view.data.voters.countsVoters ? tr("Voters ready") : tr("Nodes ready");
}

QRectF LanePainter::votersRect() const
{
    const double top = m_theme.px(kAxisHeight)
                       + double(m_view.data.lanes.size()) * m_theme.px(kLaneHeight)
                       + m_theme.px(kVotersGap);
    const QRectF area(titleWidth(), top, std::max(m_widget.width() - titleWidth() - 2, 10.0),
                      m_theme.px(kVotersHeight));
    return m_widget.visual(area, m_widget.rect());
}

double LanePainter::titleWidth() const
{
    return std::ceil(std::min(m_view.widestTitle, m_widget.width() / 3.0)) + m_theme.px(kTitleGap);
}

double LanePainter::x(TimePoint at) const
{
    const QRectF plot = plotRect();
    const double visible =
        double(std::max(m_view.visibleEnd - m_view.visibleStart, Millis(1)).count());
    const double share = double((at - m_view.visibleStart).count()) / visible;
    return m_widget.isRightToLeft() ? plot.right() - share * plot.width()
                                    : plot.left() + share * plot.width();
}

void LanePainter::paintAxis(QPainter& painter) const
{
    const QRectF plot = plotRect();
    const Millis step = tickStepFor(m_view.visibleEnd - m_view.visibleStart, plot.width(),
                                    m_theme.px(kTickDistance));
    painter.setFont(m_theme.font(TextStyle::Caption));
    const QFontMetricsF metrics(painter.font());
    const QRectF nowLabel = nowLabelRect();
    for (TimePoint tick = firstTick(m_view.visibleStart, step); tick <= m_view.visibleEnd;
         tick += step) {
        const double at = std::floor(x(tick)) + 0.5;
        painter.setPen(QPen(m_theme.tokens().line, 1));
        painter.drawLine(QPointF(at, plot.top()), QPointF(at, plot.bottom()));
        const QString label = step < 1min  ? clockSecondsText(tick)
                              : step < 24h ? clockText(tick)
                                           : dateTimeText(tick);
        const double textWidth = metrics.horizontalAdvance(label);
        const double left = m_widget.isRightToLeft() ? at - 2 - textWidth : at + 2;
        const double gap = m_theme.px(8);
        const bool isCovered = nowLabel.isValid() && left < nowLabel.right() + gap
                               && left + textWidth > nowLabel.left() - gap;
        if (!isCovered && left + textWidth <= m_widget.width() && left >= 0) {
            painter.setPen(m_theme.color(Tone::Muted));
            painter.drawText(QRectF(left, 0, textWidth + 1, plot.top() - m_theme.px(4)),
                             int(Qt::AlignVCenter | Qt::AlignLeft), label);
        }
    }
}

void LanePainter::paintLane(QPainter& painter, int lane) const
{
    const Lane& shown = m_view.data.lanes[size_t(lane)];
    const double top = m_theme.px(kAxisHeight) + double(lane) * m_theme.px(kLaneHeight);
    const double room = titleWidth() - m_theme.px(kTitleGap);
    painter.setFont(m_theme.font(TextStyle::Body));
    const QFontMetricsF metrics(painter.font());
    const double star = shown.leader ? m_theme.px(16) : 0;
    const QString title = metrics.elidedText(shown.title, Qt::ElideRight, room - star);
    const double textWidth = metrics.horizontalAdvance(title);
    painter.setPen(m_theme.color(Tone::Plain));
    painter.drawText(
        m_widget.visual(QRectF(0, top, textWidth + 1, m_theme.px(kLaneHeight)), m_widget.rect()),
        int(Qt::AlignVCenter | Qt::AlignLeft), title);
    if (shown.leader) {
        const QRectF box(textWidth + m_theme.px(5), top, m_theme.px(11), m_theme.px(kLaneHeight));
        paintGlyph(painter, m_widget.visual(box, m_widget.rect()), Glyph::Star,
                   m_theme.color(Tone::Plain));
    }
    painter.save();
    painter.setClipRect(plotRect().adjusted(-1, 0, 2, 0));
    for (int segment = 0; segment < int(shown.segments.size()); ++segment) {
        paintSegment(painter, {lane, segment});
    }
    painter.restore();
}

void LanePainter::paintSegment(QPainter& painter, const Position& position) const
{
    const LaneSegment& segment =
        m_view.data.lanes[size_t(position.lane)].segments[size_t(position.segment)];
    const QRectF box = rectOf(position).adjusted(0.5, 0.5, -0.5, -0.5);
    const Tone tone = segmentTone(segment.state);
    const bool isAhead =
        segment.state == SegmentState::Planned || segment.state == SegmentState::Skipped;
    const double radius = std::min(double(m_theme.px(4)), box.width() / 2);
    painter.setBrush(m_theme.tokens().panel); // hides the grid behind
    painter.setPen(Qt::NoPen);
    painter.drawRoundedRect(box, radius, radius);
    QPen edge(isAhead ? m_theme.tokens().border : m_theme.color(tone), 1);
    if (isAhead) {
        edge.setColor(m_theme.color(Tone::Muted));
        edge.setDashPattern({4, 3});
    }
    painter.setPen(edge);
    painter.setBrush(isAhead ? m_theme.tokens().unknownBack : m_theme.back(tone));
    painter.drawRoundedRect(box, radius, radius);
    if (!m_view.currentId.isEmpty() && segment.id == m_view.currentId) {
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(m_theme.color(m_widget.hasFocus() ? Tone::Accent : Tone::Plain), 2));
        painter.drawRoundedRect(box, radius, radius);
    }

    const double padding = m_theme.px(5);
    const double glyph = m_theme.px(11);
    double left = padding;
    const Glyph drawn = segmentGlyph(segment.state);
    const bool isNarrow = box.width() < 2 * padding + glyph;
    if (drawn != Glyph::None) {
        if (box.width() < glyph + 4) {
            return;
        }
        const QRectF at(isNarrow ? box.center().x() - glyph / 2 : box.left() + left, box.top(),
                        glyph, box.height());
        paintGlyph(painter, isNarrow ? at : m_widget.visual(at, box), drawn, m_theme.color(tone));
        left += glyph + m_theme.px(3);
    }
    painter.setFont(m_theme.font(TextStyle::Caption));
    const QFontMetricsF metrics(painter.font());
    const double room = box.width() - left - m_theme.px(3);
    const QString label = metrics.elidedText(segment.label, Qt::ElideRight, room);
    if (label != segment.label) {
        return; // the tool tip still shows the label
    }
    painter.setPen(m_theme.color(tone));
    painter.drawText(
        m_widget.visual(QRectF(box.left() + left, box.top(), room + 2, box.height()), box),
        int(Qt::AlignVCenter | (m_widget.isRightToLeft() ? Qt::AlignRight : Qt::AlignLeft)), label);
}

void LanePainter::paintVoters(QPainter& painter) const
{
    const QRectF area = votersRect();
    StepChartData data = m_view.data.voters;
    data.start = m_view.visibleStart;
    data.end = m_view.visibleEnd;
    const QRectF inner = area.adjusted(0, m_theme.px(4), 0, -m_theme.px(4));
    StepChart::paintSteps(painter, inner, data, m_theme, m_widget.isRightToLeft());

    const double room = titleWidth() - m_theme.px(kTitleGap);
    const auto side = int(m_widget.isRightToLeft() ? Qt::AlignRight : Qt::AlignLeft);
    const QFontMetricsF body(m_theme.font(TextStyle::Body));
    const QFontMetricsF caption(m_theme.font(TextStyle::Caption));
    painter.setFont(m_theme.font(TextStyle::Body));
    painter.setPen(m_theme.color(Tone::Plain));
    QRectF line = m_widget.visual(QRectF(0, area.top(), room, body.height()), m_widget.rect());
    painter.drawText(line, side, body.elidedText(votersTitle(), Qt::ElideRight, room));
    painter.setFont(m_theme.font(TextStyle::Caption));
    painter.setPen(m_theme.color(Tone::Muted));
    line = line.translated(0, body.height() + m_theme.px(2));
    QStringList legends{tr("solid: observed")};
    if (!data.forecast.empty()) {
        legends.append(tr("dashed: forecast"));
    }
    if (std::ranges::find(data.observed, kNotKnown, &StepPoint::value) != data.observed.end()) {
        legends.append(tr("gap: no data"));
    }
    for (const QString& legend : legends) {
        line.setHeight(caption.height());
        painter.drawText(line, side, caption.elidedText(legend, Qt::ElideRight, room));
        line.translate(0, caption.height());
    }
    painter.setPen(m_theme.color(Tone::Bad));
    const QRectF foot(area.left(), area.bottom(), area.width(), m_theme.px(kBottom));
    painter.drawText(
        foot, int(Qt::AlignVCenter | (m_widget.isRightToLeft() ? Qt::AlignLeft : Qt::AlignRight)),
        (data.countsVoters ? tr("quorum: %1") : tr("%1 needed")).arg(data.majority));
}

void LanePainter::paintNow(QPainter& painter) const
{
    if (!nowLabelRect().isValid()) {
        return;
    }
    const QRectF plot = plotRect();
    const double at = std::round(x(*m_view.data.now));
    painter.setPen(QPen(m_theme.color(Tone::Accent), 2, Qt::SolidLine, Qt::FlatCap));
    painter.drawLine(QPointF(at, plot.top()), QPointF(at, plot.bottom()));
    painter.setFont(m_theme.font(TextStyle::CaptionStrong));
    painter.drawText(nowLabelRect(), int(Qt::AlignVCenter | Qt::AlignLeft), nowLabel());
}

QString LanePainter::nowLabel() const { return tr("now %1").arg(clockText(*m_view.data.now)); }

QRectF LanePainter::nowLabelRect() const
{
    if (!m_view.data.now || *m_view.data.now < m_view.visibleStart
        || *m_view.data.now > m_view.visibleEnd) {
        return {};
    }
    const double textWidth =
        QFontMetricsF(m_theme.font(TextStyle::CaptionStrong)).horizontalAdvance(nowLabel());
    const double left = std::clamp(x(*m_view.data.now) - textWidth / 2, 0.0,
                                   std::max(m_widget.width() - textWidth, 0.0));
    return {left, 0, textWidth + 1, plotRect().top() - m_theme.px(4)};
}

} // namespace quorate::ui
