// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/nodeadmin/NodeTexts.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace quorate::platform::nodeadmin {
namespace {

/// "%1" stands for a version or a count.
constexpr std::array kNodeTexts{
    QT_TRANSLATE_NOOP("Text", "Moving work to other nodes"),
    QT_TRANSLATE_NOOP("Text", "Returning to service"),
    QT_TRANSLATE_NOOP("Text", "Restarting"),
    QT_TRANSLATE_NOOP("Text", "Shutting down"),
    QT_TRANSLATE_NOOP("Text", "Spreading services over all nodes"),
    QT_TRANSLATE_NOOP("Text", "Checking for updates"),
    QT_TRANSLATE_NOOP("Text", "Installing online updates"),
    QT_TRANSLATE_NOOP("Text", "Installing the package"),
    QT_TRANSLATE_NOOP("Text", "Writing a backup"),
    QT_TRANSLATE_NOOP("Text", "Starting the products"),
    QT_TRANSLATE_NOOP("Text", "Copying the cluster's data to the new member"),
    QT_TRANSLATE_NOOP("Text", "Removing the member"),
    QT_TRANSLATE_NOOP("Text", "Removing the product"),
    QT_TRANSLATE_NOOP("Text", "Clearing the logs"),
    QT_TRANSLATE_NOOP("Text", "Disabling replication"),
    QT_TRANSLATE_NOOP("Text", "Restoring replication"),
    QT_TRANSLATE_NOOP("Text", "Restarting the service"),
    QT_TRANSLATE_NOOP("Text", "Starting the service"),
    QT_TRANSLATE_NOOP("Text", "Stopping the service"),
    QT_TRANSLATE_NOOP("Text", "Restarted with version %1"),
    QT_TRANSLATE_NOOP("Text", "%1 is installed; a restart is needed"),
    QT_TRANSLATE_NOOP("Text", "%1 found"),
    QT_TRANSLATE_NOOP("Text", "The node restarted before the operation finished"),
    QT_TRANSLATE_NOOP("Text", "The node lost power before the operation finished"),
    QT_TRANSLATE_NOOP("Text", "The disk filled up during the upgrade"),
    QT_TRANSLATE_NOOP("Text", "The backup could not be written"),
    QT_TRANSLATE_NOOP("Text", "This node sees no cluster leader"),
    QT_TRANSLATE_NOOP("Text", "The installation failed verification"),
    QT_TRANSLATE_NOOP("Text", "The node restarted on %1 instead of the installed version"),
    QT_TRANSLATE_NOOP("Text", "The disk is full"),
    QT_TRANSLATE_NOOP("Text", "A restart is needed"),
    QT_TRANSLATE_NOOP("Text", "Drained by an operator"),
    QT_TRANSLATE_NOOP("Text", "This node is not in a cluster and can join one"),
};

} // namespace

Text nodeText(const QString& message)
{
    static const QRegularExpression number(QStringLiteral("[0-9][0-9.+-]*"));
    const QRegularExpressionMatch found = number.match(message);
    QString source = message;
    if (found.hasMatch()) {
        source.replace(found.capturedStart(), found.capturedLength(), QStringLiteral("%1"));
    }
    const auto* known = std::ranges::find_if(
        kNodeTexts, [&source](const char* each) { return source == QLatin1String(each); });
    if (known == kNodeTexts.end()) {
        return message;
    }
    return found.hasMatch() ? Text::tr(*known).arg(found.captured()) : Text::tr(*known);
}

} // namespace quorate::platform::nodeadmin
