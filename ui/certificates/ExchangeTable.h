// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/certificate/ExchangeService.h"
#include "ui/common/table/SnapshotTableModel.h"

namespace quorate::ui {

/// One endpoint: what it serves now and how the candidate would affect it. While applying, shows
/// whether it already serves the candidate.
struct ExchangeLine {
    certificate::BoardRow now;
    int days = 0;
    bool isClose = false;
    Glyph glyph = Glyph::None;
    Tone tone = Tone::Plain;
    QString text;
    bool operator==(const ExchangeLine&) const = default;
};
using ExchangeTableModel = SnapshotTableModel<ExchangeLine>;

[[nodiscard]] std::vector<ExchangeLine> forecastLines(const certificate::Rehearsal& rehearsal,
                                                      TimePoint now);
[[nodiscard]] std::vector<ExchangeLine> progressLines(const service::ExchangeProgress& progress,
                                                      TimePoint now);
[[nodiscard]] ExchangeTableModel* makeExchangeTableModel(QObject* parent);

} // namespace quorate::ui
