// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/certificate/Summary.h"
#include "core/service/certificate/CertificateService.h"
#include "ui/common/table/SnapshotTableModel.h"

namespace quorate::ui {

/// A row of the board as of one moment.
struct BoardLine {
    certificate::BoardRow row;
    int days = 0; ///< until the earliest expiry in its chain
    certificate::RowStatus status = certificate::RowStatus::Unchecked;
    bool isClose = false; ///< too little time is left for a slow CA
    bool operator==(const BoardLine&) const = default;
};
using BoardTableModel = SnapshotTableModel<BoardLine>;

[[nodiscard]] std::vector<BoardLine> boardLines(const service::Board& board, TimePoint now);
[[nodiscard]] BoardTableModel* makeBoardTableModel(QObject* parent);

[[nodiscard]] Tone endTone(certificate::Urgency urgency, bool isClose);
[[nodiscard]] bool isCloseToExpiry(const certificate::BoardRow& row, TimePoint now);
[[nodiscard]] Glyph endGlyph(certificate::Urgency urgency);
[[nodiscard]] QString daysText(const certificate::BoardRow& row,
                               int days); ///< "19 days", "Expired"
[[nodiscard]] QString endpointText(const certificate::Place& place);

/// How a verdict looks in a notice.
struct BoardSummary {
    Glyph glyph = Glyph::None;
    Tone tone = Tone::Muted;
    QString text;
};
[[nodiscard]] BoardSummary summaryOf(const certificate::Summary& summary);
/// Breaks the line in the middle of each fingerprint, as inTwoLines does.
[[nodiscard]] QString wrappable(QString text);

} // namespace quorate::ui
