// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/cluster/UpdateRows.h"

#include "core/domain/Exclusions.h"
#include "core/product/UpdateBoard.h"
#include "ui/common/Format.h"

#include <QDateTime>
#include <QLocale>

#include <algorithm>
#include <limits>

namespace quorate::ui {
namespace {

using product::Presence;

UpdateRow rowOfShared(const SharedUpdate& shared)
{
    return {.id = shared.update.name + u' ' + shared.nodes.front(),
            .package = shared.update.name,
            .from = shared.update.from,
            .to = shared.update.to,
            .fixes = {.isSecurity = shared.update.isSecurity},
            .notes = kindText(shared.update).translated(),
            .hosts = shared.nodes.join(QStringLiteral(", "))};
}

/// "12 Dec", with the year if that could be in doubt.
QString dayOfInstallation(TimePoint at, TimePoint now)
{
    constexpr std::chrono::days kWithoutYear{300};
    const QDate day = QDateTime::fromMSecsSinceEpoch(at.time_since_epoch().count()).date();
    return QLocale().toString(day, now - at < kWithoutYear ? u"d MMM" : u"d MMM yyyy");
}

PresenceCell cellOfPresence(const Presence& presence, const Text& words, TimePoint now)
{
    PresenceCell cell{.text = words.translated(),
                      .details = presence.clusters.join(QStringLiteral(", ")),
                      .pendingHosts = presence.pending};
    switch (presence.state) {
    case Presence::State::Runs:
        cell.tone = Tone::Ok;
        cell.glyph = Glyph::Check;
        if (presence.since) {
            cell.text =
                Text::tr("Since %1").arg(dayOfInstallation(*presence.since, now)).translated();
            cell.details = dateTimeText(*presence.since);
        }
        break;
    case Presence::State::Unknown:
        cell.tone = Tone::Unknown;
        cell.glyph = Glyph::Ring;
        break;
    case Presence::State::NotInstalled:
    case Presence::State::OtherRelease: cell.tone = Tone::Muted; break;
    default: break;
    }
    return cell;
}

} // namespace

UpdateRows updateRows(const UpdatesByNode& updates)
{
    UpdateRows rows;
    std::ranges::transform(sharedUpdates(updates), std::back_inserter(rows), rowOfShared);
    return rows;
}

UpdateRows updateRows(const UpdateSurvey& hosts, const QStringList& excluded, TimePoint now)
{
    UpdateRows rows;
    for (const SharedUpdate& shared : sharedUpdates(product::pendingUpdates(hosts))) {
        UpdateRow& row = rows.emplace_back(rowOfShared(shared));
        for (const HostUpdates& host : hosts) {
            if (shared.nodes.contains(host.node.value)) {
                row.fixes.add(host, shared.update);
            }
        }
        const bool isLeftOut = isExcluded(row.package, excluded);
        const Text state =
            isLeftOut ? Text::tr("Excluded") : kindText({.state = shared.update.state});
        row.notes = dotted({row.fixes.text().translated(), state.translated()});
        row.pendingFor = product::pendingForText(row.fixes.since, now).translated();
        row.isInstallable = !isLeftOut && shared.update.state == PackageUpdate::State::Ready;
    }
    return rows;
}

UpdateRows updateRows(const product::EstateUpdates& estate, TimePoint now)
{
    QHash<QString, int> versions;
    for (const product::PackageRow& each : estate.packages) {
        ++versions[each.package];
    }
    UpdateRows rows;
    rows.reserve(estate.packages.size());
    for (const product::PackageRow& each : estate.packages) {
        const QString releases = each.releases.join(QStringLiteral(", "));
        rows.push_back({.id = QStringList{each.package, each.version, releases}.join(u' '),
                        .package = each.package,
                        .to = each.version,
                        .release = versions[each.package] > 1 ? releases : QString(),
                        .fixes = each.fixes,
                        .notes = dotted(translated(each.notes())),
                        .pendingFor = product::pendingForText(each.fixes.since, now).translated(),
                        .cells = presenceCells(estate, each.cells, &Presence::text, now),
                        .isInstallable = !each.installable.empty()});
    }
    return rows;
}

PresenceCells presenceCells(const product::EstateUpdates& estate,
                            const std::vector<Presence>& cells,
                            const std::function<Text(const Presence&)>& words, TimePoint now)
{
    PresenceCells shown;
    for (std::size_t at = 0; at < cells.size(); ++at) {
        shown[estate.environments.at(at)] = cellOfPresence(cells[at], words(cells[at]), now);
    }
    return shown;
}

qint64 ageOrder(std::optional<TimePoint> since)
{
    return since ? -since->time_since_epoch().count() : std::numeric_limits<qint64>::min();
}

} // namespace quorate::ui
