// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/HostReport.h"

#include "core/base/Async.h"
#include "core/platform/feature/Discovery.h"
#include "core/platform/feature/Trials.h"
#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

systems::Findings findingsOf(platform::Platform& platform, const NodeId& host)
{
    const auto discovery = platform.offered<platform::Discovery>();
    return discovery ? (*discovery)->findings(host) : systems::Findings();
}

Async<bool> refreshFindings(platform::Platform& platform, const NodeId& host)
{
    const auto discovery = platform.offered<platform::Discovery>();
    return discovery ? andThen((*discovery)->discover(host),
                               [](const platform::Discovered&) { return Result<bool>(true); })
                     : ready<bool>(true);
}

std::vector<HostReport> hostReports(ClusterService& cluster)
{
    const SnapshotPtr snapshot = cluster.status()->snapshot;
    std::vector<HostReport> reports;
    for (const ClusterFileNode& node : cluster.clusterFile().nodes) {
        HostReport report{.host = node.id, .findings = findingsOf(cluster.platform(), node.id)};
        const auto record = std::ranges::find(snapshot->nodes, node.id, &NodeRecord::id);
        if (record != snapshot->nodes.end() && (record->error || record->last)) {
            report.result =
                record->error ? Result<Observation>(fail(*record->error)) : *record->last;
        }
        reports.push_back(std::move(report));
    }
    return reports;
}

Async<HostReport> pollHost(const std::shared_ptr<platform::Platform>& platform, const NodeId& host,
                           QObject* owner)
{
    const Resolver<HostReport> out;
    const auto ask = [host](platform::Trials& trials) { return trials.trial(host); };
    deliver(platform::askOffered<platform::Trials>(*platform, ask), owner,
            [out, platform, host](const Result<platform::Trial>& trial) {
                out.resolve(HostReport{.host = host,
                                       .result = trial.and_then([](const platform::Trial& of) {
                                           return of.observation;
                                       }),
                                       .findings = findingsOf(*platform, host),
                                       .answers = trial ? trial->answers : QJsonObject(),
                                       .output = trial ? trial->output : QJsonObject()});
            });
    return out.future();
}

Async<HostReport> examineHost(const std::shared_ptr<platform::Platform>& platform,
                              const NodeId& host, QObject* owner)
{
    const Resolver<HostReport> out;
    deliver(refreshFindings(*platform, host), owner, [=](const Result<bool>& refreshed) {
        if (!refreshed) {
            out.resolve(HostReport{host, fail(refreshed.error()), findingsOf(*platform, host)});
            return;
        }
        deliver(pollHost(platform, host, owner), owner,
                [out](const Result<HostReport>& report) { out.resolve(report); });
    });
    return out.future();
}

Text hostSummary(const systems::Definition& definition, const HostReport& report)
{
    if (!report.result) {
        return Text::tr("No response yet");
    }
    if (!*report.result) {
        const Error& error = report.result->error();
        return Text::sentences({error.code == kCannotAsk
                                    ? Text::tr("State unknown: %1").arg(error.message)
                                    : error.message,
                                error.cure});
    }
    const NodeSelf& self = (*report.result)->self;
    TextList parts{report.isReady() ? Text::tr("Ready") : Text::tr("Not ready")};
    if (definition.kinds.contains(self.kind)) {
        parts.append(definition.kinds.at(self.kind).title);
    }
    if (!self.version.isNull()) {
        parts.append(Text::tr("version %1").arg(self.version.toString()));
    }
    if (self.leader) {
        const AvailabilityRule* owner = ownerRule(definition.rules);
        parts.append(owner != nullptr ? Text(owner->role) : Text::tr("leader"));
    }
    parts += verbatim(self.roles);
    std::ranges::transform(self.conditions, std::back_inserter(parts), &Condition::text);
    return Text::join(parts, " · ");
}

TextList hostProblems(const systems::Findings& findings)
{
    std::map<QString, QStringList> actionsByReason;
    for (const auto& [action, reason] : findings.refusals) {
        actionsByReason[reason].append(action);
    }
    TextList problems;
    for (const QString& problem : findings.problems) {
        if (!actionsByReason.contains(problem)) {
            problems.append(problem);
        }
    }
    for (const auto& [reason, actions] : actionsByReason) {
        problems.append(Text::tr("The actions %1 cannot run: %2", "The action %1 cannot run: %2",
                                 actions.size())
                            .arg(Text::list(actions), reason));
    }
    return problems;
}

Text sourceName(systems::HostSetting::Source source)
{
    switch (source) {
    case systems::HostSetting::Source::Default: break;
    case systems::HostSetting::Source::Discovered: return Text::tr("discovered");
    case systems::HostSetting::Source::Cluster: return Text::tr("set for all hosts");
    case systems::HostSetting::Source::Host: return Text::tr("set for this host");
    }
    return Text::tr("default");
}

} // namespace quorate::service
