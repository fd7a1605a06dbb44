// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/task/ClusterTasks.h"

#include "core/platform/feature/HostMembers.h"
#include "core/platform/feature/Workloads.h"
#include "core/procedure/Parameters.h"

#include <algorithm>

namespace quorate::service {
namespace {

/// The nodes that may run the service; empty if all may. A mistyped name must restart nothing.
Result<std::vector<NodeId>> nodesWithService(const QString& name, const ClusterSnapshot& snapshot)
{
    QStringList known;
    std::vector<NodeId> nodes;
    for (const NodeRecord& node : snapshot.nodes) {
        QStringList own;
        if (node.last) {
            std::ranges::transform(node.last->self.services, std::back_inserter(own),
                                   &ServiceState::id);
        }
        if (own.isEmpty() || own.contains(name)) {
            nodes.push_back(node.id);
        }
        known += own;
    }
    known.removeDuplicates();
    if (known.isEmpty() || known.contains(name)) {
        return nodes.size() == snapshot.nodes.size() ? std::vector<NodeId>() : nodes;
    }
    return fail(ErrorKind::NotFound, QStringLiteral("service-unknown"),
                Text::tr("No node runs %1").arg(name),
                Text::tr("Choose one of these: %1").arg(known.join(QStringLiteral(", "))));
}

} // namespace

std::vector<systems::Task> tasksOf(ClusterService& cluster, const UpgradeService& upgrades)
{
    const systems::DefinitionPtr definition = cluster.platform().capabilities().definition;
    if (!definition) {
        return {};
    }
    auto tasks =
        systems::tasksOf(*definition, upgrades.procedures(cluster.status()->identity.system));
    for (systems::Task& task : tasks) {
        if (task.id == u"service-list" && task.support == systems::Support::Automatic
            && !task.hasMethod() && !cluster.platform().offered<platform::Workloads>()) {
            task.support = systems::Support::No;
            task.elsewhere = Text::tr(
                "Add the setting kubeconfig to the connection, or use the product's console.");
        }
    }
    return tasks;
}

systems::Task restartTaskOf(ClusterService& cluster, const UpgradeService& upgrades)
{
    const std::vector<systems::Task> tasks = tasksOf(cluster, upgrades);
    const auto found = std::ranges::find(tasks, QStringLiteral("node-restart"), &systems::Task::id);
    return found == tasks.end() ? systems::Task() : *found;
}

NodeId chosenNode(const systems::TaskSpec& task, const TaskValues& values)
{
    const auto input = std::ranges::find_if(task.inputs, systems::namesNode);
    return {input != task.inputs.end() && values.contains(input->id) ? values.at(input->id)
                                                                     : QString()};
}

std::vector<NodeId> nodesFor(const systems::TaskSpec& task, const TaskValues& values,
                             const ClusterStatus& status)
{
    using Nodes = systems::TaskSpec::Nodes;
    const NodeId chosen = chosenNode(task, values);
    if (task.nodes == Nodes::Chosen) {
        return {chosen};
    }
    const auto isReady = [](const NodeRecord& node) {
        return node.isReachable() && node.last->self.state == NodeState::Ready;
    };
    const auto hasRole = [&task](const NodeRecord& node) {
        return task.role.isEmpty() || (node.last && node.last->self.roles.contains(task.role));
    };
    std::vector<NodeId> nodes;
    for (const NodeRecord& node : status.snapshot->nodes) {
        // A node that is not ready reports no roles, so it may have this one.
        if (!node.address.isEmpty() && (hasRole(node) || !isReady(node))) {
            nodes.push_back(node.id);
        }
    }
    std::ranges::stable_sort(nodes, {}, [&](const NodeId& id) {
        const NodeRecord& node = *status.snapshot->node(id);
        return std::tuple(!node.isReachable(), !hasRole(node), id == chosen, !isReady(node),
                          id != status.assessment.leader);
    });
    if (task.nodes == Nodes::One && !nodes.empty()) {
        nodes.resize(1);
    }
    return nodes;
}

Async<TaskValues> withPlaces(ClusterService& cluster, const systems::TaskSpec& task,
                             TaskValues values)
{
    const platform::Capabilities able = cluster.platform().capabilities();
    if (!able.definition || able.hosts.empty()) {
        return ready<TaskValues>(std::move(values));
    }
    const NodeId chosen = chosenNode(task, values);
    NodeId node = chosen;
    if (!able.hosts.contains(node) || task.page == u"members") { // the chosen member may be dead
        const std::vector<NodeId> nodes = nodesFor(task, values, *cluster.status());
        node = nodes.empty() || !able.hosts.contains(nodes.front()) ? able.hosts.begin()->first
                                                                    : nodes.front();
    }
    QStringList names;
    for (const auto& [id, host] : able.hosts) {
        names.append(id.value);
    }
    Variables settings = able.hosts.at(node).variables;
    for (const QString& id : able.definition->settingIds) {
        values.emplace(id, settings[variableName(id)]);
    }
    values[QStringLiteral("node")] = able.hosts.contains(chosen) ? chosen.value : node.value;
    values[QStringLiteral("nodes")] = names.join(QStringLiteral(", "));
    return andThen(
        platform::askOffered<platform::HostMembers>(
            cluster.platform(), [&node](platform::HostMembers& of) { return of.addressOf(node); }),
        [values](const QString& address) mutable -> Result<TaskValues> {
            values[QStringLiteral("address")] =
                address.contains(u':') ? QString(u'[' + address + u']') : address;
            return values;
        });
}

Text filledWith(Text text, const TaskValues& values)
{
    QStringList names = procedure::detail::placeholdersIn(text.english());
    names.removeDuplicates();
    for (const QString& name : std::as_const(names)) {
        text = values.contains(name) ? text.with(name, values.at(name)) : text;
    }
    return text;
}

Async<Error> taskRefusal(ClusterService& cluster, const systems::TaskSpec& task)
{
    return andThen(
        withPlaces(cluster, task, {}),
        [task, able = cluster.platform().capabilities(),
         system = cluster.status()->identity.system](const TaskValues& places) -> Result<Error> {
            Text link =
                task.link.isEmpty() ? Text() : filledWith(Text::fromData(task.link), places);
            const auto console = std::ranges::find(able.doors, platform::NodeDoor::Kind::Console,
                                                   &platform::NodeDoor::kind);
            if (link.isEmpty() && task.elsewhere.isEmpty() && console != able.doors.end()) {
                QUrl url(filledWith(Text::layout("https://{address}"), places).english()
                         + console->path);
                url.setPort(console->port);
                link = url.toString();
            }
            const Text place = Text::join({filledWith(task.elsewhere, places),
                                           link.isEmpty() ? Text() : Text::tr("See %1").arg(link)},
                                          " ");
            return makeError(ErrorKind::Validation, QStringLiteral("not-offered"),
                             Text::tr("%1: Quorate cannot do this for %2")
                                 .arg(task.title, able.definition ? Text(able.definition->title)
                                                                  : Text(displayName(system))),
                             place.isEmpty()
                                 ? Text::tr("If the product supports it, use its own tools on %1")
                                       .arg(filledWith(Text::layout("{nodes}"), places))
                                 : place);
        });
}

Result<PlanRequest> requestFor(const systems::Task& task, PlanRequest request,
                               const ClusterStatus& status)
{
    request.procedure = ProcedureId{task.procedure};
    if (task.inputs.empty() || !request.parameters.contains(task.inputs.front().id)) {
        return request;
    }
    const procedure::ParameterSpec& input = task.inputs.front();
    const QString value = request.parameters.at(input.id);
    if (input.id == QLatin1String("service")) {
        const auto nodes = nodesWithService(value, *status.snapshot);
        if (!nodes) {
            return fail(nodes.error());
        }
        request.nodes = request.nodes.empty() ? *nodes : request.nodes;
        request.parameters.erase(input.id);
    }
    if (!task.parameter.isEmpty()) {
        request.parameters.erase(input.id);
        request.parameters[task.parameter] = value;
    } else if (systems::namesNode(input)) {
        request.parameters.erase(input.id);
        request.nodes = {NodeId{value}};
    }
    return request;
}

} // namespace quorate::service
