// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/commands/HostText.h"

#include "core/domain/ClusterSize.h"
#include "core/system/SettingFields.h"

#include <QJsonArray>

namespace quorate::ctl {
namespace {

using systems::HostSetting;

QString sourceWord(HostSetting::Source source)
{
    switch (source) {
    case HostSetting::Source::Default: break;
    case HostSetting::Source::Discovered: return QStringLiteral("discovered");
    case HostSetting::Source::Cluster: return QStringLiteral("cluster");
    case HostSetting::Source::Host: return QStringLiteral("host");
    }
    return QStringLiteral("default");
}

/// One entry for each host, but hosts with the same value share one if they are many or all.
std::vector<std::pair<HostSetting, QStringList>>
hostsBySetting(const std::vector<std::vector<HostSetting>>& hosts,
               const std::vector<service::HostReport>& reports, size_t index, bool isCommon)
{
    std::vector<std::pair<HostSetting, QStringList>> entries;
    for (size_t host = 0; host < hosts.size(); ++host) {
        const HostSetting& setting = hosts[host][index];
        const auto same = std::ranges::find_if(entries, [&setting](const auto& entry) {
            return entry.first.value == setting.value && entry.first.source == setting.source;
        });
        if (same != entries.end() && (isCommon || isLargeCluster(hosts.size()))) {
            same->second.append(reports[host].host.value);
        } else {
            entries.emplace_back(setting, QStringList{reports[host].host.value});
        }
    }
    return entries;
}

/// A setting that is the same on every host has one row.
std::vector<TextList> settingRows(const systems::Definition& definition, const ClusterFile& file,
                                  const std::vector<service::HostReport>& reports,
                                  DefaultSettings defaults)
{
    std::vector<std::vector<HostSetting>> hosts;
    hosts.reserve(reports.size());
    const systems::Definition sized = systems::forHostsOf(definition, file);
    for (size_t host = 0; host < reports.size(); ++host) {
        hosts.push_back(systems::hostSettings(sized, reports[host].findings, file.settings,
                                              file.nodes[host].settings));
    }
    std::vector<TextList> rows;
    for (size_t index = 0; index < hosts.front().size(); ++index) {
        const HostSetting& first = hosts.front()[index];
        const bool isCommon = hosts.size() > 1 && first.source != HostSetting::Source::Host
                              && std::ranges::all_of(hosts, [&](const auto& settings) {
                                     return settings[index].value == first.value
                                            && settings[index].source == first.source;
                                 });
        for (const auto& [setting, names] : hostsBySetting(hosts, reports, index, isCommon)) {
            const bool isNews =
                setting.source > HostSetting::Source::Discovered
                || (setting.source == HostSetting::Source::Discovered && !setting.value.isEmpty());
            if (isNews || defaults == DefaultSettings::Shown) {
                rows.push_back({setting.id, isCommon ? Text::tr("all hosts") : nodeSequence(names),
                                service::sourceName(setting.source), setting.value});
            }
        }
    }
    return rows;
}

} // namespace

void printHostReports(const systems::Definition& definition, const ClusterFile& file,
                      const std::vector<service::HostReport>& reports, DefaultSettings defaults)
{
    for (const service::HostReport& report : reports) {
        print(Text::layout("%1: %2").arg(report.host.value,
                                         service::hostSummary(definition, report)));
    }
    if (const auto rows = settingRows(definition, file, reports, defaults); !rows.empty()) {
        printTable({Text::tr("SETTING"), Text::tr("HOST"), Text::tr("SOURCE"), Text::tr("VALUE")},
                   rows);
    }
    for (const service::HostReport& report : reports) {
        for (const Text& problem : service::hostProblems(report.findings)) {
            print(Text::tr("Warning for %1: %2").arg(report.host.value, problem));
        }
    }
}

QJsonArray hostReportsJson(const systems::Definition& definition, const ClusterFile& file,
                           const std::vector<service::HostReport>& reports)
{
    const systems::Definition sized = systems::forHostsOf(definition, file);
    QJsonArray hosts;
    for (size_t host = 0; host < reports.size(); ++host) {
        const service::HostReport& report = reports[host];
        QJsonArray settings;
        for (const HostSetting& setting : systems::hostSettings(
                 sized, report.findings, file.settings, file.nodes[host].settings)) {
            settings.append(QJsonObject{{QStringLiteral("id"), setting.id},
                                        {QStringLiteral("value"), setting.value},
                                        {QStringLiteral("source"), sourceWord(setting.source)}});
        }
        QJsonArray refused;
        for (const auto& [action, reason] : report.findings.refusals) {
            refused.append(QJsonObject{{QStringLiteral("action"), action},
                                       {QStringLiteral("reason"), reason}});
        }
        hosts.append(QJsonObject{
            {QStringLiteral("id"), report.host.value},
            {QStringLiteral("ready"), report.isReady()},
            {QStringLiteral("summary"), service::hostSummary(definition, report).english()},
            {QStringLiteral("settings"), settings},
            {QStringLiteral("problems"), QJsonArray::fromStringList(report.findings.problems)},
            {QStringLiteral("refusedActions"), refused}});
    }
    return hosts;
}

} // namespace quorate::ctl
