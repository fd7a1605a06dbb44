// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/Zone.h"
#include "core/metering/report/UsageBoard.h"
#include "ui/common/theme/Theme.h"

#include <QtCharts/QChartView>

class QCategoryAxis;
class QValueAxis;

namespace quorate::ui {

/// One pool's peaks as bars, red where it ran out, with its limit as a dashed line. Periods without
/// data are shaded, not zero.
class PeakChart final : public QChartView {
    Q_OBJECT

public:
    /// `zone` must outlive the chart.
    PeakChart(const Theme& theme, const metering::Zone& zone, QWidget* parent = nullptr);
    using Bar = report::UsageChart::Bar;
    void setBars(std::vector<Bar> bars);
    /// "Peaks between 12 and 99; the highest on …; no data from … to …"
    [[nodiscard]] QString textAlternative() const;
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    bool viewportEvent(QEvent* event) override;
    void drawForeground(QPainter* painter, const QRectF& rect) override; ///< the limit and the peak

private:
    void draw();
    void addBars(const std::function<double(const Bar&)>& heightOf, const QColor& colour);
    void addSeries(QAbstractSeries* series);
    void styleAxes();
    void labelTimes(qint64 from, qint64 until);
    [[nodiscard]] QString stepText(const Bar& step) const;

    const Theme& m_theme;
    const metering::Zone& m_zone;
    std::vector<Bar> m_bars;
    QCategoryAxis* m_times = nullptr;
    QValueAxis* m_counts = nullptr;
};

} // namespace quorate::ui
