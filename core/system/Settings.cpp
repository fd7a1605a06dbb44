// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/Definition.h"

#include "core/procedure/yaml/YamlReader.h"

namespace quorate::systems {

Result<Variables> settingVariables(const Definition& definition, const Variables& given)
{
    constexpr qsizetype kShownIdMax = 60;
    Variables variables;
    QStringList known;
    for (const Setting& setting : definition.settings) {
        if (setting.isSecret && given.contains(setting.id)) {
            return fail(ErrorKind::Validation, QStringLiteral("bad-setting"),
                        Text::tr("The setting \"%1\" is a secret").arg(setting.id),
                        Text::tr("Enter it as a secret, so that it is stored in the keychain"));
        }
        if (setting.isSecret) {
            continue;
        }
        variables[variableName(setting.id)] =
            given.contains(setting.id) ? given.at(setting.id) : setting.defaultValue;
        known.append(setting.id);
    }
    for (const auto& [id, value] : given) {
        if (!known.contains(id)) {
            return fail(
                ErrorKind::Validation, QStringLiteral("setting-unknown"),
                Text::tr("The system %1 has no setting \"%2\"")
                    .arg(definition.id, id.left(kShownIdMax)),
                known.isEmpty()
                    ? Text::tr("Connect without this setting")
                    : Text::tr("Choose one of these: %1").arg(known.join(QStringLiteral(", "))));
        }
        if (value.size() > procedure::yaml::MapReader::kTextMax) {
            return fail(ErrorKind::Validation, QStringLiteral("bad-setting"),
                        Text::tr("The setting \"%1\" is longer than %2 characters")
                            .arg(id)
                            .arg(procedure::yaml::MapReader::kTextMax));
        }
    }
    return variables;
}

} // namespace quorate::systems
