// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/change/ServiceChanges.h"

#include "core/domain/PlatformFacts.h"
#include "core/platform/feature/Properties.h"
#include "core/service/change/ActWords.h"
#include "core/service/change/ChangeErrors.h"

#include <algorithm>

namespace quorate::service {
namespace {

constexpr Millis kRedeployExpected = std::chrono::minutes(1); ///< our own choice; an upper bound

ChangeStep redeployStep(const product::ServiceId& service, const std::optional<NodeId>& node,
                        const QString& name)
{
    ChangeStep step;
    step.title = node ? Text::tr("Redeploy %1 on %2").arg(service.name, name)
                      : Text::tr("Redeploy %1").arg(service.label());
    step.request = node ? QStringLiteral("POST /services/%1/redeploy → %2").arg(service.name, name)
                        : Text::tr("redeploy → %1").arg(service.text());
    step.target.node = node;
    if (node) {
        step.leaving = withoutProduct(*node, kRedeployExpected);
        step.remedy = Text::tr("Redeploy %1 again when every node is ready").arg(service.name);
    }
    step.send = [service, node](platform::Platform& platform, const platform::IdempotencyKey& key,
                                const std::stop_token& stop) {
        return platform::askOffered<platform::Properties>(platform, [&](platform::Properties& of) {
            return of.redeploy(service, node, key, stop);
        });
    };
    return step;
}

ChangeStep rolloutStep(const product::ServiceId& service)
{
    ChangeStep step;
    step.title = Text::tr("Wait for the new instances of %1").arg(service.text());
    step.request = Text::tr("Then watch the new instances until all are available");
    step.send = [service](platform::Platform& platform, const platform::IdempotencyKey&,
                          const std::stop_token& stop) {
        return platform::askOffered<platform::Properties>(
            platform, [&](platform::Properties& of) { return of.rollout(service, stop); });
    };
    return step;
}

bool runsOn(const NodeRecord& node, const QString& service)
{
    return node.last
           && std::ranges::any_of(node.last->self.services, [&](const ServiceState& each) {
                  return each.id == service && each.running;
              });
}

void addRedeploys(Change& change, const product::ServiceId& service, const ClusterStatus& status)
{
    if (service.kind != QLatin1String("service")) {
        change.steps.push_back(redeployStep(service, std::nullopt, {}));
        return;
    }
    for (const NodeId& id : quorum::leaveOrder(*status.snapshot, status.assessment)) {
        const NodeRecord* node = status.snapshot->node(id);
        if (node != nullptr && runsOn(*node, service.name)) {
            change.steps.push_back(
                redeployStep(service, id, node->name.isEmpty() ? id.value : node->name));
        }
    }
}

Text redeployConsequence(const product::ServiceId& service)
{
    return service.kind == QLatin1String("service")
               ? Text::tr("%1 will be restarted one node at a time. Users on that node will be "
                          "disconnected and must reconnect.")
                     .arg(service.name)
               : Text::tr("Every instance of %1 will be restarted, a few at a time, as configured "
                          "for the workload. Users may have to reconnect.")
                     .arg(service.text());
}

} // namespace

Change redeployService(const product::ServiceId& service, const ClusterStatus& status)
{
    Change change;
    change.title = Text::tr("Redeploy %1").arg(service.label());
    change.consequence = redeployConsequence(service);
    addRedeploys(change, service, status);
    return change;
}

Change changeProperties(const product::ServiceId& service, const product::PropertySet& set,
                        const std::vector<product::PropertyChange>& changes, bool redeploy,
                        const ClusterStatus& status)
{
    Change change;
    change.title =
        set.id == QLatin1String("properties")
            ? Text::tr("Change the properties of %1").arg(service.label())
            : Text::tr("Change the properties of %1 (%2)").arg(service.label(), set.title);
    change.consequence = redeploy || set.redeploysItself
                             ? redeployConsequence(service)
                             : Text::tr("The service keeps the old values until it is redeployed.");
    change.table.head = {Text::tr("Property"), Text::tr("Old value"), Text::tr("New value")};
    for (const product::PropertyChange& each : changes) {
        const auto shown = [&each](const std::optional<QString>& value) {
            return !value                                ? Text::tr("(not set)")
                   : product::isSecret(each.key, *value) ? Text::tr("(hidden)")
                                                         : Text::layout("\"%1\"").arg(*value);
        };
        change.table.rows.push_back({each.key, shown(each.before), shown(each.after)});
    }
    ChangeStep step;
    step.title = Text::layout("%1: %2").arg(change.title, product::diffText(changes, "; "));
    step.request =
        Text::layout("PATCH %1, %2\n%3").arg(service.text(), set.title, product::diffText(changes));
    step.send = [service, set, changes](platform::Platform& platform,
                                        const platform::IdempotencyKey& key,
                                        const std::stop_token& stop) {
        return andThen(platform::askOffered<platform::Properties>(
                           platform,
                           [&](platform::Properties& of) {
                               return of.changeProperties(service, set, changes, false, key, stop);
                           }),
                       [](const product::PropertySet&) -> Result<OperationStatus> {
                           return succeeded({}, {});
                       });
    };
    if (factsOf(status.identity.platform).offersTasks) {
        change.consequence = Text::tr("The change applies to the whole cluster. Most properties "
                                      "take effect at once; some need a restart.");
        step.request = product::diffText(changes);
        if (redeploy) {
            step.refusal = [](const ClusterStatus&) {
                return makeError(ErrorKind::Precondition, QStringLiteral("not-offered"),
                                 Text::tr("On this system, a redeploy is a task of its own"),
                                 Text::tr("Save the properties first"));
            };
        }
        change.steps.push_back(std::move(step));
        return change;
    }
    change.steps.push_back(std::move(step));
    if (set.redeploysItself) {
        change.steps.push_back(rolloutStep(service));
    } else if (redeploy) {
        addRedeploys(change, service, status);
    }
    for (auto later = change.steps.begin() + 1; later != change.steps.end(); ++later) {
        later->remedy = Text::join({Text::tr("The properties were saved"), later->remedy}, ". ");
    }
    return change;
}

} // namespace quorate::service
