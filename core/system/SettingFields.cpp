// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/SettingFields.h"

#include <algorithm>

namespace quorate::systems {

Text labelOf(const Definition& definition, const Setting& setting)
{
    const procedure::yaml::Node* settings = definition.source.find(QStringLiteral("settings"));
    if (settings == nullptr) {
        return setting.title;
    }
    for (const procedure::yaml::Node& item : settings->items) {
        const procedure::yaml::Node* id = item.find(QStringLiteral("id"));
        const procedure::yaml::Node* label = item.find(QStringLiteral("label"));
        if (id != nullptr && id->text == setting.id && label != nullptr && !label->text.isEmpty()) {
            return Text::fromData(label->text);
        }
    }
    return setting.title;
}

std::vector<Setting> settingsInFormOrder(const Definition& definition)
{
    std::vector<Setting> settings = definition.settings;
    std::stable_partition(settings.begin(), settings.end(),
                          [](const Setting& each) { return each.isSecret && !each.isOptional; });
    std::stable_partition(settings.begin(), settings.end(),
                          [](const Setting& each) { return each.isRequired; });
    return settings;
}

Variables majorityDefaults(const Definition& definition, int hosts)
{
    Variables defaults;
    for (const auto& [index, id] : definition.ruleSettings) {
        const AvailabilityRule& rule = definition.rules[index];
        const auto setting = std::ranges::find(definition.settings, id, &Setting::id);
        if (rule.role.isEmpty() && rule.kinds.isEmpty() && setting->defaultValue.isEmpty()) {
            defaults[id] = QString::number(majorityOfHosts(hosts));
        }
    }
    return defaults;
}

Definition forHostsOf(Definition definition, const ClusterFile& file)
{
    for (const auto& [id, value] : majorityDefaults(definition, int(file.nodes.size()))) {
        std::ranges::find(definition.settings, id, &Setting::id)->defaultValue = value;
    }
    return definition;
}

} // namespace quorate::systems
