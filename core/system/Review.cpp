// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/Definition.h"

#include "core/base/VisibleText.h"

namespace quorate::systems {

std::vector<std::pair<QString, Instruction>> instructionsOf(const Definition& definition)
{
    std::vector<std::pair<QString, Instruction>> all;
    const auto add = [&all](const QString& path, const Instruction& instruction) {
        if (!instruction.isEmpty()) {
            all.emplace_back(path, instruction);
        }
    };
    add(QStringLiteral("https.sign-in"), definition.https.value_or(Https{}).signIn);
    for (const auto& [name, answer] : definition.answers) {
        add(QLatin1String("poll.answers.") + name, answer);
    }
    for (const auto& [name, action] : definition.actions) {
        add(QLatin1String("actions.") + name, action.run);
        add(QLatin1String("actions.") + name + QLatin1String(".check"), action.check);
    }
    add(QStringLiteral("licences"), definition.licences.source);
    add(QStringLiteral("sessions"), definition.sessions.source);
    add(QStringLiteral("certificate"), definition.replaceCertificate);
    return all;
}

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
    add(QStringLiteral("ssh.sudo"), definition.sudo ? QStringLiteral("true") : QString());
    for (const Setting& setting : definition.settings) {
        add(QLatin1String("settings.") + setting.id, setting.defaultValue);
    }
    add(QStringLiteral("observe"), definition.observe);
    add(QStringLiteral("ssh.user"), definition.sshUser);
    add(QStringLiteral("ssh.hold.fallback-port"), definition.hold.value_or(Hold{}).fallbackPort);
    add(QStringLiteral("https.port"), definition.https.value_or(Https{}).port);
    for (const auto& [path, instruction] : instructionsOf(definition)) {
        add(path + QLatin1String(instruction.isRequest ? ".request" : ".run"), instruction.text);
    }
    add(QStringLiteral("package.check"), definition.package.check);
    add(QStringLiteral("package.verify"), definition.package.verify);
    add(QStringLiteral("logs"), definition.logs);
    add(QStringLiteral("tls-endpoints"), definition.tlsEndpoints.join(u'\n'));
    return parts.join(u'\n');
}

} // namespace quorate::systems
