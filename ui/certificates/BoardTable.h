// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/certificate/CertificateService.h"
#include "ui/common/table/SnapshotTableModel.h"

namespace quorate::ui {

/// A row of the board as of one moment.
struct BoardLine {
    certificate::BoardRow row;
    int days = 0; ///< until the earliest expiry in its chain
    bool operator==(const BoardLine&) const = default;
};
using BoardTableModel = SnapshotTableModel<BoardLine>;

[[nodiscard]] std::vector<BoardLine> boardLines(const service::Board& board, TimePoint now);
[[nodiscard]] BoardTableModel* makeBoardTableModel(QObject* parent);

[[nodiscard]] Tone endTone(certificate::Urgency urgency, int days);
[[nodiscard]] Glyph endGlyph(certificate::Urgency urgency);
[[nodiscard]] QString daysText(const certificate::BoardRow& row, int days); ///< "19 d", "ended"

/// A summary of the board, for its heading.
struct BoardSummary {
    Glyph glyph = Glyph::None;
    Tone tone = Tone::Muted;
    QString text;
};
[[nodiscard]] BoardSummary summaryOf(const service::Board& board);

} // namespace quorate::ui
