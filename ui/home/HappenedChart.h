// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Time.h"
#include "ui/common/theme/ThemedWidget.h"

#include <vector>

namespace quorate::ui {

struct HappenedSpan {
    TimePoint start{};
    TimePoint end{};
    Tone tone = Tone::Ok;
    bool planned = false; ///< dashed
    QString label{};      ///< shown beside the span if it fits, and in full in the tool tip
    bool operator==(const HappenedSpan&) const = default;
};

struct HappenedLane {
    QString title{};
    std::vector<HappenedSpan> spans{}; ///< later spans are painted over earlier ones
    bool operator==(const HappenedLane&) const = default;
};

struct HappenedData {
    std::vector<HappenedLane> lanes{};
    TimePoint start{};
    TimePoint end{};
    bool operator==(const HappenedData&) const = default;
};

/// One lane per cluster for the last few hours: green while healthy, with problems marked.
class HappenedChart final : public ThemedWidget {
    Q_OBJECT

public:
    explicit HappenedChart(const Theme& theme, QWidget* parent = nullptr);
    void setData(const HappenedData& given);
    [[nodiscard]] const HappenedData& data() const { return m_data; }
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    bool event(QEvent* event) override;
    void onThemeChanged() override;

private:
    [[nodiscard]] int laneHeight() const;
    [[nodiscard]] double titleWidth() const;
    [[nodiscard]] QRectF rectOf(const HappenedSpan& span, size_t lane) const;
    void paintLane(QPainter& painter, size_t lane) const;
    void paintAxis(QPainter& painter) const;

    HappenedData m_data;
    double m_widestTitle = 0;
};

} // namespace quorate::ui
