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

Result<UpdateSurvey> withPackages(UpdateSurvey hosts, const UpdateSurvey& versions)
{
    for (HostUpdates& host : hosts) {
        if (const auto found = std::ranges::find(versions, host.node, &HostUpdates::node);
            found != versions.end()) {
            host.packages = found->packages;
            std::erase_if(host.updates, std::bind_front(isPassedOverUpdate, std::cref(host)));
        }
    }
    return hosts;
}

} // namespace

Async<UpdateSurvey> askForUpdates(const Context& context, ClusterService& cluster,
                                  const UpdateActions& actions, bool refreshesIndex,
                                  const Variables& more)
{
    HostProfiles hosts = cluster.platform().capabilities().hosts;
    addSharers(hosts, sharersOf(context, cluster));
    std::vector<Async<HostUpdates>> asked;
    asked.reserve(actions.size());
    for (const auto& entry : actions) {
        Variables& variables = hosts[entry.first].variables;
        for (const auto& [name, value] : more) {
            variables[name] = value;
        }
        variables[QStringLiteral("refresh_index")] = QLatin1String(refreshesIndex ? "yes" : "");
        asked.push_back(platform::askOffered<platform::Inspections>(
            cluster.platform(), [&](platform::Inspections& of) {
                return of.updates(entry.first, entry.second, variables);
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
        if (kindOf(cluster.status()->assessment.kinds, node.id).isUpgraded
            && !isKept(*cluster.status()->snapshot, node.id)) {
            actions[node.id] = systems::kListVersions;
        }
    }
    return andThen(askForUpdates(context, cluster, actions, refreshesIndex),
                   [definition](UpdateSurvey hosts) -> Result<UpdateSurvey> {
                       for (HostUpdates& host : hosts) {
                           completePackages(host, definition->components);
                       }
                       return hosts;
                   });
}

Async<UpdateSurvey> surveyUpdates(const Context& context, ClusterService& cluster,
                                  bool refreshesIndex)
{
    if (refreshesIndex && cluster.status()->readOnly) {
        return ready<UpdateSurvey>(fail(readOnlyError()));
    }
    const auto fresh = andThen(cluster.platform().prepare({}), [&context, &cluster](bool) {
        return refreshSharers(context, cluster);
    });
    return andThen(fresh, [&context, &cluster, refreshesIndex](const StatusPtr&) {
        if (!listsUpdates(cluster.platform().capabilities())) {
            return ready<UpdateSurvey>(fail(
                ErrorKind::Validation, QStringLiteral("not-offered"),
                Text::tr(
                    "Updates can be listed only for hosts that are managed through an SSH shell"),
                Text::tr("Use the product's own console")));
        }
        UpdateActions actions;
        for (const ClusterFileNode& node : cluster.clusterFile().nodes) {
            actions[node.id] = QStringLiteral("patch-os");
        }
        return andThen(askForUpdates(context, cluster, actions, refreshesIndex),
                       [&context, &cluster](const UpdateSurvey& hosts) {
                           return andThen(askForVersions(context, cluster, false),
                                          [hosts](const UpdateSurvey& versions) {
                                              return withPackages(hosts, versions);
                                          });
                       });
    });
}

} // namespace quorate::service
