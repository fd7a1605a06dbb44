// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/plan/UpdateQueries.h"

#include "core/base/Log.h"
#include "core/domain/KeptNode.h"
#include "core/platform/feature/Inspections.h"
#include "core/service/cluster/StatusWords.h"
#include "core/service/shared/Sharers.h"

#include <algorithm>

namespace quorate::service {
namespace {

/// Gives the host one package for each component, even if it has reported none.
void completePackages(HostUpdates& host, const Components& components)
{
    const std::vector<HostPackage> reported = std::exchange(host.packages, {});
    for (const Component& component : components) {
        const auto found = std::ranges::find(
            reported, component.id, [](const HostPackage& one) { return one.component.id; });
        HostPackage& own = host.packages.emplace_back(
            found != reported.end()
                ? *found
                : HostPackage{.problem = Text::tr("The host listed no packages")});
        own.component = component;
        own.problem = host.problem.isEmpty() ? own.problem : host.problem;
    }
}

QString indexRefreshKey(const ClusterId& cluster)
{
    return QLatin1String("index-refreshed/") + cluster.value;
}

/// Neither a patch nor "latest" would install such a version of the product, so it is not pending.
bool isPassedOverUpdate(const HostUpdates& host, const PackageUpdate& update)
{
    return update.state == PackageUpdate::State::Held && !update.isSecurity
           && std::ranges::any_of(host.packages, [&update](const HostPackage& package) {
                  return package.installed == update.from && package.passedOver.contains(update.to);
              });
}

bool listsVersions(ClusterService& cluster, const NodeId& node)
{
    const systems::DefinitionPtr definition = cluster.platform().definition();
    return definition && !definition->components.empty()
           && kindOf(cluster.status()->assessment.kinds, node).isUpgraded
           && !isKept(*cluster.status()->snapshot, node);
}

/// `answers` are those of a host's action, of its versions, or of both in this order.
HostUpdates joinedAnswers(std::vector<HostUpdates> answers, const QStringList& actions,
                          const Components& components)
{
    if (actions.last() == systems::kListVersions) {
        completePackages(answers.back(), components);
    }
    HostUpdates host = answers.front();
    if (answers.size() > 1) {
        host.packages = answers.back().packages;
        std::erase_if(host.updates, std::bind_front(isPassedOverUpdate, std::cref(host)));
    }
    return host;
}

/// Asks each host once, for all of its actions.
Async<UpdateSurvey> askHostsForUpdates(const Context& context, ClusterService& cluster,
                                       const std::map<NodeId, QStringList>& actions,
                                       bool refreshesIndex, const Variables& more = {})
{
    HostProfiles hosts = cluster.platform().capabilities().hosts;
    addSharers(hosts, sharersOf(context, cluster));
    const systems::DefinitionPtr definition = cluster.platform().definition();
    std::vector<Async<HostUpdates>> asked;
    asked.reserve(actions.size());
    for (const auto& entry : actions) {
        Variables& variables = hosts[entry.first].variables;
        for (const auto& [name, value] : more) {
            variables[name] = value;
        }
        variables[QStringLiteral("refresh_index")] = QLatin1String(refreshesIndex ? "yes" : "");
        const auto answers = platform::askOffered<platform::Inspections>(
            cluster.platform(), [&](platform::Inspections& of) {
                return of.updates(entry.first, entry.second, variables);
            });
        asked.push_back(andThen(
            answers, [own = entry.second, definition](const std::vector<HostUpdates>& each) {
                return Result<HostUpdates>(joinedAnswers(each, own, definition->components));
            }));
    }
    return all<HostUpdates>(std::move(asked))
        .then([&context, refreshesIndex, status = cluster.status()](
                  const std::vector<Result<HostUpdates>>& answers) -> Result<UpdateSurvey> {
            UpdateSurvey survey;
            for (const Result<HostUpdates>& answer : answers) {
                if (!answer) {
                    return fail(answer.error());
                }
                HostUpdates& host = survey.emplace_back(*answer);
                const NodeRecord* node = status->snapshot->node(host.node);
                if (host.product.isEmpty() && node != nullptr && node->isReachable()
                    && !node->last->self.version.isNull()) {
                    host.product = node->last->self.version.toString();
                }
            }
            if (refreshesIndex) {
                log::warnIfFailed(context.store.setSetting(indexRefreshKey(status->identity.id),
                                                           toIso(context.clock->now())));
            }
            return survey;
        });
}

} // namespace

Async<UpdateSurvey> askForUpdates(const Context& context, ClusterService& cluster,
                                  const UpdateActions& actions, bool refreshesIndex,
                                  const Variables& more)
{
    std::map<NodeId, QStringList> lists;
    for (const auto& [node, action] : actions) {
        lists[node] = QStringList{action};
    }
    return askHostsForUpdates(context, cluster, lists, refreshesIndex, more);
}

QString indexRefreshMark(store::Store& store, const ClusterId& cluster)
{
    return store.setting(indexRefreshKey(cluster), {}).value_or(QString());
}

Async<UpdateSurvey> askForVersions(const Context& context, ClusterService& cluster,
                                   bool refreshesIndex)
{
    const systems::DefinitionPtr definition = cluster.platform().definition();
    if (!definition || definition->components.empty()) {
        return ready<UpdateSurvey>(UpdateSurvey());
    }
    UpdateActions actions;
    for (const ClusterFileNode& node : cluster.clusterFile().nodes) {
        if (listsVersions(cluster, node.id)) {
            actions[node.id] = systems::kListVersions;
        }
    }
    return askForUpdates(context, cluster, actions, refreshesIndex);
}

Async<UpdateSurvey> surveyUpdates(const Context& context, ClusterService& cluster,
                                  bool refreshesIndex)
{
    if (refreshesIndex && cluster.status()->readOnly) {
        return ready<UpdateSurvey>(fail(readOnlyError()));
    }
    // The poll examines a host again if its service has restarted, or its findings are old.
    const auto fresh = refreshSharers(context, cluster);
    return andThen(fresh, [&context, &cluster, refreshesIndex](const StatusPtr&) {
        if (!listsUpdates(cluster.platform().capabilities())) {
            return ready<UpdateSurvey>(fail(
                ErrorKind::Validation, QStringLiteral("not-offered"),
                Text::tr(
                    "Updates can be listed only for hosts that are managed through an SSH shell"),
                Text::tr("Use the product's own console")));
        }
        std::map<NodeId, QStringList> actions;
        for (const ClusterFileNode& node : cluster.clusterFile().nodes) {
            actions[node.id].append(QStringLiteral("patch-os"));
            if (listsVersions(cluster, node.id)) {
                actions[node.id].append(systems::kListVersions);
            }
        }
        return askHostsForUpdates(context, cluster, actions, refreshesIndex);
    });
}

} // namespace quorate::service
