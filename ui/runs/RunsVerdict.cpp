// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/runs/RunsVerdict.h"

#include "ui/common/Format.h"

#include <algorithm>

namespace quorate::ui {
namespace {

constexpr qsizetype kRunsNamedMax = 3; ///< the table starts with all of them

QString openRunsText(const std::vector<RunRow>& rows)
{
    QStringList parts;
    for (const RunRow& row : rows) {
        if (parts.size() == kRunsNamedMax) {
            const auto more = std::ssize(rows) - kRunsNamedMax;
            parts.append(Text::tr("There are %n more", "There is %n more", more).translated());
            break;
        }
        parts.append(
            Text::tr("%1 on %2: %3").arg(row.work, row.clusterName, row.result.word).translated());
    }
    return sentences(parts);
}

} // namespace

HeadlineBar::Content runsVerdict(const RunListing& listing)
{
    if (const auto& error = listing.error()) {
        return {Glyph::Ring, Tone::Unknown, Text::tr("The runs cannot be read.").translated(),
                Text::sentences({error->message, error->cure}).translated()};
    }
    std::vector<RunRow> open = listing.openRows();
    if (open.empty()) {
        return {Glyph::Check, Tone::Ok, Text::tr("No run needs you.").translated()};
    }
    const RunRow::Stage stage = open.front().stage;
    std::erase_if(open, [stage](const RunRow& row) { return row.stage != stage; });
    const auto count = open.size();
    if (stage == RunRow::Stage::Waiting) {
        return {Glyph::Triangle, Tone::Warn,
                Text::tr("%n runs need you.", "%n run needs you.", count).translated(),
                openRunsText(open)};
    }
    if (stage == RunRow::Stage::Scheduled) {
        return {Glyph::Ring, Tone::Accent,
                Text::tr("%n runs are scheduled.", "%n run is scheduled.", count).translated(),
                openRunsText(open)};
    }
    return {Glyph::Turning, Tone::Accent,
            Text::tr("%n runs are under way.", "%n run is under way.", count).translated(),
            openRunsText(open)};
}

} // namespace quorate::ui
