// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/chart/StepChart.h"

#include <QCoreApplication>

#include <optional>

namespace quorate::ui {

enum class SegmentState {
    Planned,
    Running,
    Waiting,
    Done,
    Failed,
    Skipped
}; ///< Waiting: for a person

struct LaneSegment {
    QString id{};
    QString label{}; ///< "Install"
    TimePoint start{};
    TimePoint end{}; ///< expected end, while running
    SegmentState state = SegmentState::Planned;
    QString detail{}; ///< tool tip and accessible text: what it waits for, since when, timeout
    bool operator==(const LaneSegment&) const = default;
};

struct Lane {
    QString id{};
    QString title{}; ///< "node-1", "cluster"
    bool leader = false;
    std::vector<LaneSegment> segments{};
    bool operator==(const Lane&) const = default;
};

struct LaneChartData {
    std::vector<Lane> lanes{};
    StepChartData voters{}; ///< its start and end are set to the chart's
    TimePoint start{};
    TimePoint end{};
    std::optional<TimePoint> now{};
    bool operator==(const LaneChartData&) const = default;
};

/// "done", "running" … translated.
[[nodiscard]] QString segmentStateWord(SegmentState state);
[[nodiscard]] Tone segmentTone(SegmentState state);
[[nodiscard]] Glyph segmentGlyph(SegmentState state);

/// What a lane chart shows at the moment.
struct LaneView {
    LaneChartData data{};
    TimePoint visibleStart{};
    TimePoint visibleEnd{};
    QString currentId{};
    double widestTitle = 0; ///< cached from LanePainter::measureTitles; needed for each point
};

/// Lays a LaneView out in its widget and paints it. Sizes are in pixels.
class LanePainter {
    Q_DECLARE_TR_FUNCTIONS(LanePainter)

public:
    struct Position {
        int lane = -1;
        int segment = -1;
        [[nodiscard]] bool isValid() const { return lane >= 0 && segment >= 0; }
        bool operator==(const Position&) const = default;
    };

    LanePainter(const ThemedWidget& widget, const Theme& theme, const LaneView& view)
        : m_widget(widget)
        , m_theme(theme)
        , m_view(view)
    {}

    void paint(QPainter& painter) const;
    [[nodiscard]] double measureTitles() const;
    [[nodiscard]] QSize sizeHint() const;
    [[nodiscard]] QRectF plotRect() const;
    [[nodiscard]] QRectF rectOf(const Position& position) const;

private:
    [[nodiscard]] QString votersTitle() const;
    [[nodiscard]] QRectF votersRect() const;
    [[nodiscard]] double titleWidth() const;
    [[nodiscard]] double x(TimePoint at) const;
    void paintAxis(QPainter& painter) const;
    void paintLane(QPainter& painter, int lane) const;
    void paintSegment(QPainter& painter, const Position& position) const;
    void paintVoters(QPainter& painter) const;
    void paintNow(QPainter& painter) const;
    [[nodiscard]] QString nowLabel() const;
    [[nodiscard]] QRectF nowLabelRect() const;

    const ThemedWidget& m_widget;
    const Theme& m_theme;
    const LaneView& m_view;
};

} // namespace quorate::ui
