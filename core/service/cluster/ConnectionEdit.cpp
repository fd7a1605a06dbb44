// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/ConnectionEdit.h"

namespace quorate::service {
namespace {

QStringList changedSettings(const Variables& before, const Variables& after)
{
    Variables changed;
    std::ranges::set_symmetric_difference(before, after, std::inserter(changed, changed.end()));
    QStringList ids;
    for (const auto& entry : changed) {
        ids.append(entry.first);
    }
    return ids;
}

std::map<NodeId, QString> givenKinds(const ClusterFile& file)
{
    std::map<NodeId, QString> kinds;
    for (const ClusterFileNode& node : file.nodes) {
        const Variables& given =
            node.settings.contains(kKindSetting) ? node.settings : file.settings;
        kinds[node.id] = given.contains(kKindSetting) ? given.at(kKindSetting) : QString();
    }
    return kinds;
}

} // namespace

TextList connectionChanges(const ClusterFile& before, const ClusterFile& after)
{
    TextList changes;
    for (const QString& id : changedSettings(before.settings, after.settings)) {
        changes.append(Text::tr("setting %1").arg(id));
    }
    for (const ClusterFileNode& node : after.nodes) {
        const auto known = std::ranges::find(before.nodes, node.id, &ClusterFileNode::id);
        if (known == before.nodes.end()) {
            changes.append(Text::tr("%1 added").arg(node.name));
            continue;
        }
        if (known->address != node.address) {
            changes.append(Text::tr("address of %1").arg(node.name));
        }
        for (const QString& id : changedSettings(known->settings, node.settings)) {
            changes.append(Text::tr("setting %1 of %2").arg(id, node.name));
        }
    }
    for (const ClusterFileNode& node : before.nodes) {
        if (std::ranges::count(after.nodes, node.id, &ClusterFileNode::id) == 0) {
            changes.append(Text::tr("%1 removed").arg(node.name));
        }
    }
    if (before.sshConfig != after.sshConfig) {
        changes.append(Text::tr("SSH configuration"));
    }
    return changes;
}

Result<void> logExclusions(const Context& context, const ClusterId& cluster,
                           const QStringList& before, const QStringList& after)
{
    const auto logNew = [&](const Text& text, QStringList patterns, const QStringList& known) {
        patterns.removeIf([&known](const QString& pattern) { return known.contains(pattern); });
        return patterns.isEmpty()
                   ? Result<void>()
                   : context.store.log().addActivity(context.actor(), cluster,
                                                     QStringLiteral("setting"),
                                                     text.arg(patterns.join(QStringLiteral(", "))));
    };
    return logNew(Text::tr("Packages excluded: %1"), after, before).and_then([&] {
        return logNew(Text::tr("Packages no longer excluded: %1"), before, after);
    });
}

Result<void> checkEdit(const Context& context, const store::ClusterProfile& before,
                       const ClusterFile& after, bool isAtWork)
{
    if (givenKinds(before.file) != givenKinds(after) && context.hasActiveRun(before.id)) {
        return fail(
            ErrorKind::Precondition, QStringLiteral("run-active"),
            Text::tr("%1 has an unfinished run, so its hosts and their kinds cannot be changed")
                .arg(before.file.name),
            Text::tr("Wait for the run to finish, or cancel it"));
    }
    if (context.isRunMoving && context.isRunMoving(before.id)) {
        return fail(ErrorKind::Precondition, QStringLiteral("run-active"),
                    Text::tr("A run is in progress on %1, so its connection cannot be changed")
                        .arg(before.file.name),
                    Text::tr("Pause the run, or wait for it to finish"));
    }
    if (isAtWork) {
        return fail(ErrorKind::Precondition, QStringLiteral("act-active"),
                    Text::tr("An action is in progress on %1, so its connection cannot be changed")
                        .arg(before.file.name),
                    Text::tr("Wait for the action to finish"));
    }
    return {};
}

} // namespace quorate::service
