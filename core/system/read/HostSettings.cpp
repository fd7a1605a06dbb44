// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/read/Sections.h"

namespace quorate::systems::detail {
namespace {

void readSecretUse(yaml::MapReader& in, Setting& setting)
{
    for (const QString& key : fields({"env", "optional", "send-to"})) {
        if (in.has(key) && !setting.isSecret) {
            in.reject(key, Text::tr("is only for a secret"));
        }
    }
    setting.isOptional = in.flagOr(word("optional"), false);
    setting.env = in.textOr(word("env"), {});
    if (!matches("([A-Z][A-Z0-9_]*)?", setting.env)) {
        in.reject(word("env"), Text::tr("must be a variable name in capital letters"));
    }
    setting.sendTo = in.textOr(word("send-to"), {});
    if (!matches(R"((https://[\w$.:-]+)?)", setting.sendTo)) {
        in.reject(word("send-to"), Text::tr("must have the form https://HOST:PORT"));
    }
}

Setting readSetting(const Reading& file, yaml::MapReader& in, bool hasHttps)
{
    Setting setting{.id = in.idText(word("id")),
                    .defaultValue = in.textOr(word("default"), {}),
                    .isSecret = in.flagOr(word("secret"), false),
                    .isHost = in.flagOr(word("names-host"), false),
                    .isRequired =
                        in.flagOr(word("required"), false) && !in.flagOr(word("secret"), false),
                    .needsReview = in.flagOr(word("needs-review"), false)};
    if (setting.isSecret && !file.isFormat2() && (in.has(word("default")) || !hasHttps)) {
        in.reject(word("secret"),
                  Text::tr("requires the field \"https\", and cannot have a default"));
    } else if (setting.isSecret && in.has(word("default"))) {
        in.reject(word("default"), Text::tr("a secret cannot have a default"));
    } else if (!setting.isSecret
               && matches(".*(password|passwd|passphrase|secret|token|private-?key|api-?key).*|key",
                          setting.id)) {
        in.reject(word("id"), Text::tr("looks like a secret, but settings are stored in plain "
                                       "text; use format 2 and add \"secret: true\""));
    }
    setting.title =
        file.isFormat2() && !in.has(word("title")) ? Text(setting.id) : in.prose(word("title"));
    in.proseOrEmpty(word("label")); // SettingFields.h reads it
    readSecretUse(in, setting);
    return setting;
}

QString unitName(yaml::MapReader& in)
{
    QString unit = in.text(word("service"));
    if (!matches(R"(\w[\w@.:-]*)", unit)) {
        in.reject(word("service"), Text::tr("must be the name of a systemd service"));
    }
    return unit;
}

HostKind readKind(const Reading& file, const yaml::Entry& entry)
{
    yaml::MapReader in(
        file.report, entry.value, word("kinds.") + entry.key,
        fields({"title", "service", "upgrade", "voter", "batches", "transient", "settings"}));
    HostKind kind{.title = in.has(word("title")) ? in.prose(word("title")) : Text(entry.key),
                  .isVoter = in.flagOr(word("voter"), true),
                  .isUpgraded = in.flagOr(word("upgrade"), true),
                  .goesInBatches = in.flagOr(word("batches"), false)};
    if (kind.goesInBatches && kind.isVoter) {
        in.reject(word("batches"),
                  Text::tr("requires \"voter: false\", because voters go one at a time"));
    }
    if (in.flagOr(word("transient"), false)) {
        file.out.transientKinds.append(entry.key);
    }
    yaml::MapReader defaults = section(file, in, "settings", file.out.settingIds);
    for (const yaml::Entry& setting : defaults.node().entries) {
        kind.settings[setting.key] = defaults.textOr(setting.key, {});
    }
    if (in.has(word("service")) && !file.out.settingIds.contains(word("unit"))) {
        in.reject(word("service"), Text::tr("requires the top-level field \"service\""));
    } else if (in.has(word("service"))) {
        kind.settings[word("unit")] = unitName(in);
    }
    return kind;
}

} // namespace

void readSettings(const Reading& file, yaml::MapReader& in)
{
    QStringList taken = file.known(
        {"node", "nodes", "package", "package-dir", "service", "seconds", "backup", "address"},
        {"discovered", "kind", "package-kinds", "package-name", "service-units"});
    if (in.has(word("https"))) {
        taken += fields({"user", "password", "token", "certificate", "key"});
    }
    for (const yaml::Node& item : in.sequenceOrEmpty(word("settings")).items) {
        yaml::MapReader one(file.report, item,
                            QStringLiteral("settings[%1]").arg(file.out.settings.size()),
                            file.known({"id", "title", "default", "secret"},
                                       {"env", "optional", "send-to", "names-host", "required",
                                        "label", "needs-review"}));
        const QString id = one.idText(word("id"));
        if (taken.contains(id) || id.startsWith(QLatin1String("q-"))) {
            one.reject(word("id"), Text::tr("\"%1\" is reserved or already in use").arg(id));
        }
        taken.append(id);
        Setting& setting =
            file.out.settings.emplace_back(readSetting(file, one, in.has(word("https"))));
        if (id == word("unit") && in.has(word("service")) && !setting.isRequired) {
            setting.defaultValue = unitName(in);
        }
        if (!setting.isSecret) {
            file.out.settingIds.append(id);
        }
    }
}

QString readHostKind(const Reading& file, yaml::MapReader& in)
{
    QString kind = kindInHost(in.text(word("host")));
    if (kind != kOrdinaryKind && !file.out.kinds.contains(kind)) {
        in.reject(word("host"),
                  Text::tr("must be \"any\", followed by one of the definition's kinds"));
    }
    return kind;
}

void readKinds(const Reading& file, yaml::MapReader& in)
{
    QStringList units{in.textOr(word("service"), {})};
    for (const yaml::Entry& entry : named(file, in, "kinds", "[a-z][a-z0-9-]{0,63}")) {
        const HostKind& kind = file.out.kinds[entry.key] = readKind(file, entry);
        if (kind.settings.contains(word("unit"))) {
            units.append(kind.settings.at(word("unit")));
        }
    }
    file.library.define(word("service_units"), units.join(u' '));
    if (!file.out.kinds.empty()) {
        file.out.settings.push_back({kKindSetting, Text::tr("Kind of host"), kOrdinaryKind});
        file.out.settingIds.append(kKindSetting);
    }
}

} // namespace quorate::systems::detail
