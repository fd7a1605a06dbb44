// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/ServiceTables.h"

#include "core/service/change/StepEntries.h"
#include "ui/common/Format.h"

#include <QCoreApplication>

#include <algorithm>
#include <iterator>

namespace quorate::ui {
namespace {

Tone readyTone(const Workload& workload)
{
    if (workload.wanted == 0) {
        return Tone::Muted;
    }
    if (workload.ready >= workload.wanted) {
        return workload.progress.isEmpty() ? Tone::Ok : Tone::Warn;
    }
    return workload.ready == 0 ? Tone::Bad : Tone::Warn;
}

Glyph readyGlyph(const Workload& workload)
{
    switch (readyTone(workload)) {
    case Tone::Muted: return Glyph::None;
    case Tone::Ok: return Glyph::Check;
    case Tone::Bad: return Glyph::Cross;
    default: return Glyph::Triangle; // neither healthy nor down
    }
}

QString readyText(const Workload& workload)
{
    const QString count = workload.wanted == 0 && workload.ready == 0
                              ? QObject::tr("Not running")
                              : (needsRedeploy(workload) ? QObject::tr("%1 of %2, redeploy needed")
                                                         : QObject::tr("%1 of %2"))
                                    .arg(workload.ready)
                                    .arg(workload.wanted);
    // Unless a redeploy is needed, a service's progress names the nodes that did not respond.
    const bool isPartial = workload.kind == QLatin1String("service") && !needsRedeploy(workload);
    return dotted({count, isPartial ? workload.progress.translated() : QString()});
}

/// A node's own events name the node and then their subject.
QString objectText(const ClusterEvent& event)
{
    const QString node = event.source + QLatin1Char(' ');
    return event.object.startsWith(node)
               ? QObject::tr("%1 (from %2)").arg(event.object.mid(node.size()), event.source)
               : event.object;
}

/// Names the operation kinds of the Node Admin API that concern products and members.
QString reasonText(const ClusterEvent& event)
{
    const QHash<QString, QString> names{
        {QStringLiteral("start-service"), QObject::tr("Service start")},
        {QStringLiteral("stop-service"), QObject::tr("Service stop")},
        {QStringLiteral("redeploy-service"), QObject::tr("Redeploy")},
        {QStringLiteral("activate"), QObject::tr("Product installation")},
        {QStringLiteral("deactivate"), QObject::tr("Product removal")},
        {QStringLiteral("join"), QObject::tr("Member addition")},
        {QStringLiteral("leave"), QObject::tr("Member removal")}};
    return names.value(event.reason, event.reason);
}

} // namespace

bool needsRedeploy(const Workload& workload)
{
    return workload.kind == QLatin1String("service") && !workload.progress.isEmpty()
           && workload.updated < workload.ready;
}

std::vector<WorkloadRow> workloadRows(const Inventory& inventory, bool isStale)
{
    std::vector<WorkloadRow> rows;
    rows.reserve(inventory.workloads.size());
    for (const Workload& workload : inventory.workloads) {
        rows.push_back(
            {QStringLiteral("%1 %2/%3").arg(workload.kind, workload.nameSpace, workload.name),
             workload, isStale});
    }
    return rows;
}

ClusterEvent operatorEvent(const store::ActivityEntry& entry)
{
    const auto event = [&entry](const QString& reason, bool isWarning) {
        ClusterEvent made{.lastAt = entry.at,
                          .warning = isWarning,
                          .object = entry.actor,
                          .message = entry.text.translated()};
        made.reason = reason;
        return made;
    };
    switch (service::outcomeOf(entry)) {
    case store::StepOutcome::Failed: return event(QObject::tr("Action failed"), true);
    case store::StepOutcome::Refused: return event(QObject::tr("Action refused"), true);
    case store::StepOutcome::Stopped: return event(QObject::tr("Action stopped"), true);
    case store::StepOutcome::Done: return event(QObject::tr("Action completed"), false);
    case store::StepOutcome::Sent:
    case store::StepOutcome::Other: break;
    }
    return event(QObject::tr("Operator action"), false);
}

std::vector<EventRow> eventRows(const Inventory& inventory, bool warningsOnly)
{
    std::vector<EventRow> rows;
    QHash<QString, int> seen; // two sources may report the same event
    for (const ClusterEvent& event : inventory.events) {
        if (warningsOnly && !event.warning) {
            continue;
        }
        const QString key =
            event.object + QLatin1Char('\n') + event.reason + QLatin1Char('\n') + event.message;
        rows.push_back({QStringLiteral("%1\n%2").arg(key).arg(seen[key]++), event});
    }
    return rows;
}

namespace {

/// The columns that services and workloads share; only the titles differ.
std::vector<Column<WorkloadRow>> instanceColumns(const QString& readyTitle,
                                                 const QString& restartsTitle)
{
    using Row = WorkloadRow;
    std::vector<Column<Row>> columns;
    columns.push_back(
        {.info = {.id = QStringLiteral("ready"), .title = readyTitle},
         .text = [](const Row& row) { return readyText(row.workload); },
         .sortValue =
             [](const Row& row) { return QVariant(row.workload.ready - row.workload.wanted); },
         .tone = [](const Row& row) { return row.isStale ? Tone::Muted : readyTone(row.workload); },
         .glyph =
             [](const Row& row) { return row.isStale ? Glyph::None : readyGlyph(row.workload); },
         .toolTip = [](const Row& row) { return row.workload.progress.translated(); }});
    columns.push_back(
        {.info = {.id = QStringLiteral("restarts"),
                  .title = restartsTitle,
                  .numeric = true,
                  .toolTip = QObject::tr("The total for the current instances. Removed and "
                                         "unreachable nodes are not counted.")},
         .text =
             [](const Row& row) {
                 return row.workload.restarts < 0 ? QString()
                                                  : QString::number(row.workload.restarts);
             },
         .sortValue = [](const Row& row) { return QVariant(row.workload.restarts); },
         .tone =
             [](const Row& row) { return row.workload.restarts > 0 ? Tone::Warn : Tone::Plain; }});
    columns.push_back({.info = {.id = QStringLiteral("since"),
                                .title = QObject::tr("Latest start"),
                                .toolTip = QObject::tr("When the newest instance started. The "
                                                       "others may have been running for longer.")},
                       .text =
                           [](const Row& row) {
                               return row.workload.since ? dateTimeText(*row.workload.since)
                                                         : QString();
                           },
                       .sortValue =
                           [](const Row& row) {
                               const auto since = row.workload.since.value_or(TimePoint{});
                               return QVariant(qint64(since.time_since_epoch().count()));
                           }});
    columns.push_back(
        {.info = {.id = QStringLiteral("nodes"), .title = QObject::tr("Nodes")},
         .text = [](const Row& row) { return row.workload.nodes.join(QStringLiteral(", ")); }});
    return columns;
}

Column<WorkloadRow> imageColumn(const QString& title)
{
    using Row = WorkloadRow;
    return {.info = {.id = QStringLiteral("image"), .title = title, .style = TextStyle::Fixed},
            .text = [](const Row& row) { return row.workload.images.join(QStringLiteral(", ")); },
            .toolTip = [](const Row& row) { return row.workload.images.join(QLatin1Char('\n')); }};
}

WorkloadTableModel* modelOf(std::vector<Column<WorkloadRow>> columns, QObject* parent)
{
    return new WorkloadTableModel(
        std::move(columns), [](const WorkloadRow& row) { return row.id; }, parent);
}

} // namespace

WorkloadTableModel* makeServiceTableModel(QObject* parent)
{
    std::vector<Column<WorkloadRow>> columns =
        instanceColumns(QObject::tr("Running"), QObject::tr("Restarts (current nodes)"));
    columns.insert(
        columns.begin(),
        {.info = {.id = QStringLiteral("name"), .title = QObject::tr("Name"), .stretch = true},
         .text = [](const WorkloadRow& row) { return row.workload.name; }});
    columns.push_back(imageColumn(QObject::tr("Version")));
    return modelOf(std::move(columns), parent);
}

WorkloadTableModel* makeWorkloadTableModel(QObject* parent)
{
    using Row = WorkloadRow;
    std::vector<Column<Row>> columns;
    columns.push_back(
        {.info = {.id = QStringLiteral("name"), .title = QObject::tr("Name"), .stretch = true},
         .text = [](const Row& row) { return row.workload.name; },
         .toolTip = [](const Row& row) { return row.id; }});
    columns.push_back(
        {.info = {.id = QStringLiteral("namespace"), .title = QObject::tr("Namespace")},
         .text = [](const Row& row) { return row.workload.nameSpace; }});
    columns.push_back({.info = {.id = QStringLiteral("kind"), .title = QObject::tr("Kind")},
                       .text = [](const Row& row) { return row.workload.kind; }});
    std::ranges::move(instanceColumns(QObject::tr("Ready"), QObject::tr("Restarts")),
                      std::back_inserter(columns));
    columns.push_back(imageColumn(QObject::tr("Image")));
    return modelOf(std::move(columns), parent);
}

EventTableModel* makeEventTableModel(QObject* parent)
{
    using Row = EventRow;
    std::vector<Column<Row>> columns;
    columns.push_back({.info = {.id = QStringLiteral("time"),
                                .title = QObject::tr("Last seen"),
                                .style = TextStyle::Fixed},
                       .text = [](const Row& row) { return dateTimeText(row.event.lastAt); },
                       .sortValue =
                           [](const Row& row) {
                               return QVariant(qint64(row.event.lastAt.time_since_epoch().count()));
                           },
                       .toolTip = [](const Row& row) { return utcText(row.event.lastAt); }});
    columns.push_back(
        {.info = {.id = QStringLiteral("reason"), .title = QObject::tr("Reason")},
         .text = [](const Row& row) { return reasonText(row.event); },
         .tone = [](const Row& row) { return row.event.warning ? Tone::Warn : Tone::Plain; },
         .glyph =
             [](const Row& row) { return row.event.warning ? Glyph::Triangle : Glyph::None; }});
    columns.push_back(
        {.info = {.id = QStringLiteral("object"), .title = QObject::tr("Object"), .stretch = true},
         .text = [](const Row& row) { return objectText(row.event); },
         .toolTip = [](const Row& row) { return objectText(row.event); }});
    columns.push_back(
        {.info = {.id = QStringLiteral("count"), .title = QObject::tr("Count"), .numeric = true},
         .text = [](const Row& row) { return QString::number(row.event.count); },
         .sortValue = [](const Row& row) { return QVariant(row.event.count); }});
    columns.push_back({.info = {.id = QStringLiteral("message"),
                                .title = QObject::tr("Message"),
                                .stretch = true},
                       .text = [](const Row& row) { return row.event.message; },
                       .toolTip = [](const Row& row) { return row.event.message; }});
    return new EventTableModel(
        std::move(columns), [](const Row& row) { return row.id; }, parent);
}

} // namespace quorate::ui
