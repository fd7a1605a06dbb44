// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Availability.h"
#include "ui/common/theme/ThemedWidget.h"

namespace quorate::ui {

class TextLabel;

/// When the service answered a run's probe, above one sentence about it. Hidden without a probe.
class AvailabilityStrip final : public ThemedWidget {
    Q_OBJECT

public:
    AvailabilityStrip(const Theme& theme, QWidget* parent);
    void setAvailability(const run::Availability& availability);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    TextLabel* m_sentence;
    std::vector<run::AvailabilityBar> m_bars;
};

} // namespace quorate::ui
