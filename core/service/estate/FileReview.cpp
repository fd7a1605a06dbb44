// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/estate/FileReview.h"

#include "core/service/estate/ClusterFolder.h"

#include <QRegularExpression>

#include <algorithm>

namespace quorate::service {
namespace {

Variables givenFor(const ClusterFile& file, const ClusterFileNode& host)
{
    Variables given = host.settings;
    given.insert(file.settings.begin(), file.settings.end());
    return given;
}

/// Nullptr if the cluster has no such host.
const ClusterFileNode* hostAt(const ClusterFile& file, const QUrl& address)
{
    const auto found =
        std::ranges::find(file.nodes, addressText(address),
                          [](const ClusterFileNode& node) { return addressText(node.address); });
    return found == file.nodes.end() ? nullptr : &*found;
}

bool needsReview(const systems::Definition& definition, const QString& id, const QString& value)
{
    static const QRegularExpression shellSyntax(QStringLiteral("[;|&$`<>\\n]"));
    const auto setting = std::ranges::find(definition.settings, id, &systems::Setting::id);
    if (setting == definition.settings.end() || value.isEmpty() || value == kWithheld
        || value == setting->defaultValue) {
        return false;
    }
    // The author of a definition may not have marked a setting that is a command.
    return setting->needsReview || value.contains(shellSyntax)
           || (!definition.isShipped && value.contains(u' '));
}

QString settingLine(const ClusterFileNode& node, const QString& id, const QString& value)
{
    const QString host = node.settings.contains(id) ? node.id.value + u':' : QString();
    return QStringLiteral("%1%2 = %3")
        .arg(host, id, value.isEmpty() ? QStringLiteral("\"\"") : value);
}

void fillWithheld(Variables& settings, const Variables& known, QStringList& missing)
{
    for (auto& [id, value] : settings) {
        if (value == kWithheld && known.contains(id)) {
            value = known.at(id);
        } else if (value == kWithheld) {
            missing.append(id);
        }
    }
}

} // namespace

QStringList settingsToReview(const systems::Definition& definition, const ClusterFile& file,
                             const ClusterFile& known)
{
    QStringList lines;
    for (const ClusterFileNode& node : file.nodes) {
        const ClusterFileNode* before = hostAt(known, node.address);
        Variables accepted = before != nullptr ? givenFor(known, *before) : Variables();
        for (const auto& [id, value] : givenFor(file, node)) {
            if (needsReview(definition, id, value) && accepted[id] != value) {
                lines.append(settingLine(node, id, value));
            }
        }
    }
    lines.removeDuplicates();
    return lines;
}

QStringList changesToReview(const systems::Definition& definition, const ClusterFile& file,
                            const ClusterFile& known)
{
    QStringList lines = settingsToReview(definition, file, known);
    if (known.nodes.empty()) {
        return lines;
    }
    for (const ClusterFileNode& node : file.nodes) {
        const ClusterFileNode* before = hostAt(known, node.address);
        Variables accepted = givenFor(known, before != nullptr ? *before : ClusterFileNode());
        Variables given = givenFor(file, node);
        for (const systems::Setting& setting : definition.settings) {
            if (given[setting.id] != accepted[setting.id]) {
                lines.append(settingLine(node, setting.id, given[setting.id]));
            }
        }
    }
    lines.removeDuplicates();
    return lines;
}

Error settingsNotAccepted()
{
    return makeError(ErrorKind::Precondition, kSettingsNotAccepted,
                     Text::tr("The file has settings that can run commands or weaken a check, so "
                              "it was not used"),
                     Text::tr("Review these settings and accept them"));
}

Result<ClusterFile> withWithheldValues(ClusterFile file, const ClusterFile& known)
{
    QStringList missing;
    fillWithheld(file.settings, known.settings, missing);
    for (ClusterFileNode& node : file.nodes) {
        const ClusterFileNode* before = hostAt(known, node.address);
        fillWithheld(node.settings, before != nullptr ? givenFor(known, *before) : Variables(),
                     missing);
    }
    missing.removeDuplicates();
    if (missing.isEmpty()) {
        return file;
    }
    return fail(
        ErrorKind::Precondition, QStringLiteral("setting-withheld"),
        Text::tr("The export left out the values of these settings: %1").arg(Text::list(missing)),
        Text::tr("Give them once: quoratectl connect FILE --setting [HOST:]ID=VALUE"));
}

} // namespace quorate::service
