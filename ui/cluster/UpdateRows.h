// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/EstateUpdates.h"
#include "core/service/cluster/Environments.h"
#include "ui/common/table/SnapshotTableModel.h"

#include <map>

namespace quorate::ui {

/// What an environment has of a version, in words.
struct PresenceCell {
    QString text{};
    Tone tone = Tone::Plain;
    Glyph glyph = Glyph::None;
    QString details{};
    qsizetype pendingHosts = 0;
    bool operator==(const PresenceCell&) const = default;
};
using PresenceCells = std::map<Environment, PresenceCell>;

/// A line in a list of updates. A column that no row fills is hidden.
struct UpdateRow {
    QString id{};
    QString package{};
    QString from{};
    QString to{};
    QString release{};
    product::Fixes fixes{};
    QString notes{}; ///< on its fixes, and on why a patch leaves it out
    QString pendingFor{};
    QString hosts{};
    PresenceCells cells{};
    bool isInstallable = true; ///< by a patch, on at least one host
    Tick tick = Tick::None;
    bool operator==(const UpdateRow&) const = default;
};
using UpdateRows = std::vector<UpdateRow>;

/// The updates of a plan.
[[nodiscard]] UpdateRows updateRows(const UpdatesByNode& updates);
/// Those that are pending in one cluster, which has these lasting exclusions.
[[nodiscard]] UpdateRows updateRows(const UpdateSurvey& hosts, const QStringList& excluded,
                                    TimePoint now);
/// Those of all clusters.
[[nodiscard]] UpdateRows updateRows(const product::EstateUpdates& estate, TimePoint now);

/// `cells` belong to the estate's environments, and `words` has the text for each.
[[nodiscard]] PresenceCells
presenceCells(const product::EstateUpdates& estate, const std::vector<product::Presence>& cells,
              const std::function<Text(const product::Presence&)>& words, TimePoint now);

/// Appends a column for each environment, production last. `Row` has the member `cells`.
template <typename Row>
void addEnvironmentColumns(std::vector<Column<Row>>& columns)
{
    using enum Environment;
    for (const Environment environment : {Practice, Test, Staging, Untagged, Production}) {
        const auto cell = [environment](const Row& row) {
            const auto found = row.cells.find(environment);
            return found == row.cells.end() ? PresenceCell() : found->second;
        };
        columns.push_back(
            {.info = {.id = toString(environment),
                      .title = service::displayName(environment).translated(),
                      .isOptional = true},
             .text = [cell](const Row& row) { return cell(row).text; },
             .sortValue = [cell](const Row& row) { return qint64(cell(row).pendingHosts); },
             .tone = [cell](const Row& row) { return cell(row).tone; },
             .glyph = [cell](const Row& row) { return cell(row).glyph; },
             .toolTip = [cell](const Row& row) { return cell(row).details; }});
    }
}

/// Sorts the oldest last, like a duration.
[[nodiscard]] qint64 ageOrder(std::optional<TimePoint> since);

} // namespace quorate::ui
