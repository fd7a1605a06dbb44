// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/Analysis.h"
#include "ui/common/theme/ThemedWidget.h"

namespace quorate::ui {

/// A heat map with one cell per hour of the week. Darker means more use.
class WeekMap final : public ThemedWidget {
    Q_OBJECT

public:
    explicit WeekMap(const Theme& theme, QWidget* parent = nullptr);
    /// `full`: what the darkest cell stands for.
    void setWeek(const metering::HeatMap& week, double full);
    /// "Busiest: weekdays 9 to 12", from the hours near the highest mean.
    [[nodiscard]] QString busiestText() const;
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    bool event(QEvent* event) override;

private:
    [[nodiscard]] QRectF cellAt(int day, int hour) const;

    metering::HeatMap m_week{};
    double m_full = 0;
};

} // namespace quorate::ui
