// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/Definition.h"

#include "core/base/VisibleText.h"

namespace quorate::systems {

QString commandsText(const Definition& definition)
{
    // The headings are the fields' paths in system.yaml, so they are not translated.
    QStringList parts;
    const auto add = [&parts](const QString& path, const QString& text) {
        if (!text.isEmpty()) {
            parts.append(path + QLatin1String(":\n    ")
                         + visibleLines(text.trimmed()).replace(u'\n', QLatin1String("\n    ")));
        }
    };
    const auto addInstruction = [&add](const QString& path, const Instruction& instruction) {
        add(path + QLatin1String(instruction.isRequest ? ".request" : ".run"), instruction.text);
    };
    add(QStringLiteral("ssh.sudo"), definition.sudo ? QStringLiteral("true") : QString());
    for (const Setting& setting : definition.settings) {
        add(QLatin1String("settings.") + setting.id, setting.defaultValue);
    }
    add(QStringLiteral("observe"), definition.observe);
    for (const auto& [name, answer] : definition.answers) {
        addInstruction(QLatin1String("poll.answers.") + name, answer);
    }
    for (const auto& [name, action] : definition.actions) {
        addInstruction(QLatin1String("actions.") + name, action.run);
        addInstruction(QLatin1String("actions.") + name + QLatin1String(".check"), action.check);
    }
    add(QStringLiteral("package.check"), definition.package.check);
    add(QStringLiteral("package.verify"), definition.package.verify);
    add(QStringLiteral("logs"), definition.logs);
    add(QStringLiteral("tls-endpoints"), definition.tlsEndpoints.join(u'\n'));
    return parts.join(u'\n');
}

} // namespace quorate::systems
