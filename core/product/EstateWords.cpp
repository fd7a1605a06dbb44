// SPDX-License-Identifier: GPL-3.0-or-later
// The texts of the rows and cells in EstateUpdates.h.
#include "core/product/EstateUpdates.h"

namespace quorate::product {
namespace {

Text countInEstate(qsizetype count, bool isComplete)
{
    if (count == 0) {
        return isComplete ? Text::tr("None") : Text::tr("Unknown");
    }
    return (isComplete ? Text::layout("%1") : Text::tr("At least %1")).arg(count);
}

Text withUnknownHosts(const Text& text, qsizetype unknown)
{
    return unknown == 0 ? text : Text::tr("%1, %2 unknown").arg(text, unknown);
}

} // namespace

Text Presence::text() const
{
    const QString instead = versions.join(QStringLiteral(", "));
    switch (state) {
    case State::Pending: return withUnknownHosts(Text::tr("%n hosts", "%n host", pending), unknown);
    case State::Runs: return Text::tr("Runs");
    case State::Partly:
        return withUnknownHosts(
            Text::tr("Runs on %1 of %2")
                .arg(running, running + awaitingRestart + older + newer + unknown),
            unknown);
    case State::Installed: return Text::tr("Installed, awaits a restart");
    case State::Unknown: return Text::tr("Unknown");
    case State::Older:
    case State::Newer: return Text::tr("Has %1").arg(instead);
    case State::OtherRelease: return Text::tr("Another release: %1").arg(instead);
    case State::NotInstalled: break;
    }
    return Text::tr("Not installed");
}

TextList PackageRow::notes() const
{
    const auto on = [](const Text& pattern, const QStringList& names) {
        return names.isEmpty() ? Text() : pattern.arg(Text::list(names));
    };
    TextList all{fixes.text(), needsReboot ? Text::tr("reboot") : Text(),
                 on(Text::tr("Excluded on %1"), excludedOn),
                 on(Text::tr("Held back on %1"), heldOn),
                 on(Text::tr("Not installable on %1"), blockedOn)};
    all.removeAll(Text());
    return all;
}

Text ProductRow::name() const { return Text::layout("%1 %2").arg(title, version); }

Text ProductRow::cellText(const Presence& cell)
{
    if (cell.state != Presence::State::Pending) {
        return cell.text();
    }
    return withUnknownHosts(
        Text::tr("%1 have %2", "%1 has %2", cell.clusters.size())
            .arg(Text::list(cell.clusters), cell.versions.join(QStringLiteral(", "))),
        cell.unknown);
}

Text ClusterUpdatesRow::updatesText() const { return countInEstate(updates, unknownHosts == 0); }

Text ClusterUpdatesRow::securityText() const
{
    return countInEstate(securityFixes, unknownHosts == 0 && unclassified == 0);
}

} // namespace quorate::product
