// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/chart/LanePainter.h"

namespace quorate::ui {

/// The run chart: one lane per node and one for the cluster, with a line at the current time. Fill,
/// glyph and dashes distinguish done, running and planned. Ready voters are plotted below: solid if
/// observed, dashed if forecast. Ctrl+wheel, + and − zoom; 0 fits; arrow keys move between
/// segments. Each segment is announced to screen readers.
class LaneChart final : public ThemedWidget {
    Q_OBJECT

public:
    explicit LaneChart(const Theme& theme, QWidget* parent = nullptr);
    void setData(const LaneChartData& data);
    [[nodiscard]] const LaneChartData& data() const { return m_view.data; }
    [[nodiscard]] QString textAlternative() const;
    void zoomToFit();
    void zoomBy(double factor, double anchor = 0.5); ///< anchor: 0 start, 1 end of what is visible

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;
    /// Where a segment is drawn; empty if it is unknown or out of view.
    [[nodiscard]] QRectF segmentRect(const QString& id) const;

Q_SIGNALS:
    void segmentChosen(const QString& id);
    void segmentActivated(const QString& id); ///< Enter or double click

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    bool event(QEvent* event) override;
    void onThemeChanged() override;

private:
    using Position = LanePainter::Position;

    [[nodiscard]] Position positionAt(const QPointF& point) const;
    [[nodiscard]] Position positionOf(const QString& id) const;
    [[nodiscard]] QString spoken(const Position& position) const;

    void moveCurrent(int laneStep, int segmentStep);
    void setCurrent(const Position& position);
    void panBy(Millis by);

    LaneView m_view;
    const LanePainter m_painter{*this, theme(), m_view};
    bool m_fit = true;
    double m_dragX = 0;
};

} // namespace quorate::ui
