// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/Zone.h"
#include "core/metering/report/UsageBoard.h"
#include "ui/common/theme/Theme.h"

#include <QtCharts/QChartView>

class QCategoryAxis;
class QValueAxis;

namespace quorate::ui {

/// A step chart of peak usage over time, with the licence count as a dashed line. Periods without
/// data are gaps, not zero.
class PeakChart final : public QChartView {
    Q_OBJECT

public:
    /// `zone` must outlive the chart.
    PeakChart(const Theme& theme, const metering::Zone& zone, QWidget* parent = nullptr);
    void setSteps(const std::vector<report::UsageStep>& steps, int available);
    /// "Peaks between 12 and 99; the highest on …; no data from … to …"
    [[nodiscard]] QString textAlternative() const;
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    bool viewportEvent(QEvent* event) override;

private:
    void draw();
    void drawRun(std::size_t first, std::size_t last);
    void addLine(const QList<QPointF>& points, const QPen& pen);
    void styleAxes();
    void labelTimes(qint64 from, qint64 until);
    [[nodiscard]] QString stepText(const report::UsageStep& step) const;

    const Theme& m_theme;
    const metering::Zone& m_zone;
    QString m_drawnZone;
    std::vector<report::UsageStep> m_steps;
    int m_available = 0;
    QCategoryAxis* m_times = nullptr;
    QValueAxis* m_counts = nullptr;
};

} // namespace quorate::ui
