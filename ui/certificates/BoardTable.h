// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/certificate/Listing.h"
#include "ui/common/table/SnapshotTableModel.h"
#include "ui/common/widget/Lists.h"

namespace quorate::ui {

/// A row of the list as of one moment.
struct BoardLine {
    certificate::Entry entry;
    TimePoint now;
    QString cluster; ///< empty in a list of one cluster
    bool operator==(const BoardLine&) const = default;
};
using BoardTableModel = SnapshotTableModel<BoardLine>;

[[nodiscard]] BoardTableModel* makeBoardTableModel(QObject* parent);

/// How a verdict looks in a notice.
struct BoardSummary {
    Glyph glyph = Glyph::None;
    Tone tone = Tone::Muted;
    QString text;
};
[[nodiscard]] BoardSummary summaryOf(certificate::Standing standing, const Text& text = {});
[[nodiscard]] std::vector<AttentionItem> itemsOf(const std::vector<certificate::Finding>& findings);
/// Breaks the line in the middle of each fingerprint, as inTwoLines does.
[[nodiscard]] QString wrappable(QString text);

} // namespace quorate::ui
