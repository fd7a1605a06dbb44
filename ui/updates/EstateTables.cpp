// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/updates/EstateTables.h"

#include "ui/common/Format.h"
#include "ui/updates/UpdatesPane.h"

#include <ranges>

namespace quorate::ui {
namespace {

using ClusterLine = EstateClusterLine;

Glyph securityGlyph(const ClusterLine& row)
{
    if (row.facts.securityFixes > 0) {
        return Glyph::Triangle;
    }
    return row.facts.unknownHosts > 0 || row.facts.unclassified > 0 ? Glyph::Ring : Glyph::None;
}

Tone securityTone(const ClusterLine& row)
{
    if (row.facts.securityFixes > 0) {
        return row.facts.severity == FixSeverity::Critical ? Tone::Bad : Tone::Warn;
    }
    return securityGlyph(row) == Glyph::Ring ? Tone::Unknown : Tone::Plain;
}

/// It is hidden while it is 0 for every cluster.
Column<ClusterLine> clusterCountColumn(const char* id, const QString& title,
                                       qsizetype product::ClusterUpdatesRow::*count)
{
    return {.info = {.id = QLatin1String(id), .title = title, .numeric = true, .isOptional = true},
            .text =
                [count](const ClusterLine& row) {
                    return row.facts.*count == 0 ? QString() : numberText(row.facts.*count);
                },
            .sortValue = [count](const ClusterLine& row) { return qint64(row.facts.*count); }};
}

} // namespace

std::map<ClusterId, QString> pendingNames(const product::EstateUpdates& estate)
{
    std::map<ClusterId, QString> names;
    for (const product::PackageRow& row : estate.packages) {
        const QString own =
            Text::join(TextList{row.package} + row.fixes.advisoryLines(), " ").translated();
        for (const ClusterId& cluster : row.clusters) {
            QString& all = names[cluster];
            all += all.isEmpty() ? own : QString(QLatin1String("; ") + own);
        }
    }
    return names;
}

SnapshotTableModel<EstateClusterLine>* makeEstateClusterModel(QObject* parent)
{
    using product::ClusterUpdatesRow;
    std::vector<Column<ClusterLine>> columns{
        {.info = {.id = QStringLiteral("cluster"), .title = UpdatesPane::tr("Cluster")},
         .text = [](const ClusterLine& row) { return row.facts.name; }},
        {.info = {.id = QStringLiteral("environment"), .title = UpdatesPane::tr("Environment")},
         .text =
             [](const ClusterLine& row) {
                 return service::displayName(row.facts.environment).translated();
             }},
        {.info = {.id = QStringLiteral("security"), .title = UpdatesPane::tr("Security fixes")},
         .text = [](const ClusterLine& row) { return row.facts.securityText().translated(); },
         .sortValue = [](const ClusterLine& row) { return qint64(row.facts.securityFixes); },
         .tone = securityTone,
         .glyph = securityGlyph},
        {.info = {.id = QStringLiteral("updates"), .title = UpdatesPane::tr("Updates")},
         .text = [](const ClusterLine& row) { return row.facts.updatesText().translated(); },
         .sortValue = [](const ClusterLine& row) { return qint64(row.facts.updates); }},
        {.info = {.id = QStringLiteral("pending"),
                  .title = UpdatesPane::tr("Pending for"),
                  .isOptional = true},
         .text = &ClusterLine::pendingFor,
         .sortValue = [](const ClusterLine& row) { return ageOrder(row.facts.since); },
         .tone =
             [](const ClusterLine& row) { return row.facts.isOverdue ? Tone::Warn : Tone::Plain; },
         .glyph =
             [](const ClusterLine& row) {
                 return row.facts.isOverdue ? Glyph::Triangle : Glyph::None;
             }},
        clusterCountColumn("excluded", UpdatesPane::tr("Excluded"), &ClusterUpdatesRow::excluded),
        clusterCountColumn("hosts", UpdatesPane::tr("Hosts"), &ClusterUpdatesRow::hosts),
        clusterCountColumn("reboots", UpdatesPane::tr("Need a reboot"),
                           &ClusterUpdatesRow::reboots),
        clusterCountColumn("unknown", UpdatesPane::tr("Not known"),
                           &ClusterUpdatesRow::unknownHosts),
        {.info = {.id = QStringLiteral("packages"),
                  .title = UpdatesPane::tr("Packages"),
                  .shownAtFirst = false},
         .text = &ClusterLine::packages},
        {.info = {.id = QStringLiteral("activity"),
                  .title = UpdatesPane::tr("Status"),
                  .isOptional = true},
         .text = &ClusterLine::activity,
         .tone = [](const ClusterLine&) { return Tone::Muted; }}};
    return new SnapshotTableModel<ClusterLine>(
        std::move(columns), [](const ClusterLine& row) { return row.facts.id.value; }, parent);
}

SnapshotTableModel<EstateProductLine>* makeEstateProductModel(QObject* parent)
{
    using Row = EstateProductLine;
    std::vector<Column<Row>> columns{
        {.info = {.id = QStringLiteral("product"), .title = UpdatesPane::tr("New product version")},
         .text = [](const Row& row) { return row.facts.name().translated(); }}};
    addEnvironmentColumns(columns);
    for (Column<Row>& column : columns | std::views::drop(1)) { // the link must stay in view
        column.info.stretch = true;
        column.toolTip = column.text;
    }
    columns.push_back({.info = {.id = kProductActionColumn},
                       .text = &Row::action,
                       .tone = [](const Row&) { return Tone::Accent; }});
    const auto idOf = [](const Row& row) {
        return QStringList{row.facts.system, row.facts.component.id, row.facts.version}.join(u' ');
    };
    return new SnapshotTableModel<Row>(std::move(columns), idOf, parent);
}

} // namespace quorate::ui
