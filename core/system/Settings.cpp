// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/Definition.h"

#include "core/domain/ClusterFile.h"
#include "core/procedure/yaml/YamlReader.h"
#include "core/system/Findings.h"
#include "core/system/SettingFields.h"

namespace quorate::systems {
namespace {

constexpr qsizetype kShownIdMax = 60;

} // namespace

Result<Variables> settingVariables(const Definition& definition, const Variables& given)
{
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
    if (!definition.kinds.empty()) {
        return checkKind(definition, variables[kKindSetting]).map([&] { return variables; });
    }
    return variables;
}

Result<AvailabilityRules> rulesWith(const Definition& definition, const Variables& given)
{
    Variables values = given;
    TextList missing;
    for (const Setting& setting : definition.settings) {
        if (values.try_emplace(setting.id, setting.defaultValue).first->second.trimmed().isEmpty()
            && setting.isRequired) {
            missing.append(Text::layout("%1 (%2)").arg(labelOf(definition, setting), setting.id));
        }
    }
    if (!missing.isEmpty()) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-setting"),
                    Text::tr("These settings are required: %1").arg(Text::join(missing, "; ")),
                    Text::tr("Enter a value for each"));
    }
    AvailabilityRules rules = definition.rules;
    for (const auto& [index, id] : definition.ruleSettings) {
        rules[index].count = values[id].toInt();
        if (rules[index].count < 1 || rules[index].count > ClusterFile::kNodesMax) {
            return fail(
                ErrorKind::Validation, QStringLiteral("bad-setting"),
                Text::tr("The setting \"%1\" must be a number of nodes, and at least 1").arg(id));
        }
    }
    return rules;
}

Result<void> checkKind(const Definition& definition, const QString& kind)
{
    QStringList known{kOrdinaryKind};
    for (const auto& entry : definition.kinds) {
        known.append(entry.first);
    }
    if (known.contains(kind)) {
        return {};
    }
    known.removeDuplicates();
    return fail(ErrorKind::Validation, QStringLiteral("bad-setting"),
                Text::tr("The system %1 has no kind of host \"%2\"")
                    .arg(definition.id, kind.left(kShownIdMax)),
                Text::tr("Choose one of these: %1").arg(known.join(QStringLiteral(", "))));
}

QString kindOfHost(const Findings& findings, const Variables& cluster, const Variables& host)
{
    for (const Variables* values : {&host, &cluster, &findings.settings}) {
        if (const auto found = values->find(kKindSetting); found != values->end()) {
            return found->second;
        }
    }
    return kOrdinaryKind;
}

std::vector<HostSetting> hostSettings(const Definition& definition, const Findings& findings,
                                      const Variables& cluster, const Variables& host)
{
    using Source = HostSetting::Source;
    Variables ofKind;
    const auto resolved = [&](const QString& id, const QString& fallback) -> HostSetting {
        for (const auto& [values, source] :
             {std::pair(&host, Source::Host), std::pair(&cluster, Source::Cluster),
              std::pair(&findings.settings, Source::Discovered),
              std::pair(&std::as_const(ofKind), Source::Default)}) {
            if (values->contains(id)) {
                return {id, values->at(id), source};
            }
        }
        return {id, fallback};
    };
    if (const auto kind = definition.kinds.find(kindOfHost(findings, cluster, host));
        kind != definition.kinds.end()) {
        ofKind = kind->second.settings;
    }
    std::vector<HostSetting> all;
    for (const Setting& setting : definition.settings) {
        if (!setting.isSecret) {
            all.push_back(resolved(setting.id, setting.defaultValue));
        }
    }
    return all;
}

Variables variablesOf(const std::vector<HostSetting>& settings, HostSetting::Source least)
{
    Variables variables;
    for (const HostSetting& setting : settings) {
        variables[variableName(setting.id)] = setting.source < least ? QString() : setting.value;
        if (setting.source == HostSetting::Source::Discovered && setting.source >= least) {
            variables[QStringLiteral("discovered")] += setting.id + u'=' + setting.value + u'\n';
        }
    }
    return variables;
}

} // namespace quorate::systems
