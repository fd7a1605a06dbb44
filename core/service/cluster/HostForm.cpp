// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/HostForm.h"

#include "core/system/SettingFields.h"

#include <QJsonDocument>
#include <QRegularExpression>

namespace quorate::service {
namespace {

constexpr qsizetype kRawAnswerMax = 16LL * 1024;

QString indentedJson(const QJsonObject& object)
{
    return QString::fromUtf8(QJsonDocument(object).toJson());
}

/// Checks the list as if it had only this setting, and no other were required.
bool isRefusedAlone(systems::Definition definition, HostList list, const QString& id)
{
    const auto isOther = [&id](const auto& entry) { return entry.first != id; };
    for (systems::Setting& setting : definition.settings) {
        setting.isRequired = setting.isRequired && setting.id == id;
    }
    std::erase_if(definition.ruleSettings, [&id](const auto& rule) { return rule.second != id; });
    std::erase_if(list.settings, isOther);
    for (auto& host : list.hostSettings) {
        std::erase_if(host.second, isOther);
    }
    const auto file = checkedCluster(definition, list);
    return !file && file.error().code == u"bad-setting";
}

} // namespace

QStringList hostsIn(const QString& text)
{
    static const QRegularExpression separator(QStringLiteral("(?:[\\s,;]|#.*)+"));
    return text.split(separator, Qt::SkipEmptyParts);
}

Result<ClusterFile> checkedCluster(const systems::Definition& definition, const HostList& list)
{
    return clusterOfHosts(definition, list).and_then([&definition](const ClusterFile& file) {
        return systems::rulesWith(systems::forHostsOf(definition, file), file.settings)
            .map([&file](const AvailabilityRules&) { return file; });
    });
}

QString faultySetting(const systems::Definition& definition, const HostList& list)
{
    if (!nodesOfHosts(definition, list)) {
        return {};
    }
    for (const systems::Setting& setting : systems::settingsInFormOrder(definition)) {
        if (isRefusedAlone(definition, list, setting.id)) {
            return setting.id;
        }
    }
    return {};
}

QString rawAnswersOf(const std::vector<HostReport>& reports)
{
    TextList parts;
    for (const HostReport& report : reports) {
        const QString& host = report.host.value;
        for (auto it = report.answers.begin(); it != report.answers.end(); ++it) {
            const QJsonValue answer = *it;
            const QJsonValue status = answer[u"status"];
            parts.append(
                status.isDouble()
                    ? Text::tr("%1, response %2, status %3:").arg(host, it.key(), status.toInt())
                    : Text::tr("%1, response %2:").arg(host, it.key()));
            const QString text =
                status.isUndefined()
                    ? indentedJson(answer.toObject())
                    : QString(answer[u"text"].toString() + answer[u"error"].toString());
            parts.append(QString(text.trimmed().left(kRawAnswerMax) + u'\n'));
        }
        if (!report.output.isEmpty()) {
            parts << Text::tr("%1, jq output:").arg(host) << indentedJson(report.output);
        }
    }
    return translated(parts).join(u'\n');
}

} // namespace quorate::service
