// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/plan/Patching.h"

#include "core/procedure/plan/PlannedUpdates.h"
#include "core/product/UpdateBoard.h"
#include "core/service/plan/PlanNow.h"
#include "core/service/shared/Sharers.h"

#include <algorithm>

namespace quorate::service {
namespace {

constexpr qsizetype kPlannedUpdatesMax =
    120'000;                                 ///< characters; Linux allows 128 KiB for a variable
constexpr qsizetype kUpdatesNamedMax = 1000; ///< characters in a notice

/// Whether the host would be taken out of service for nothing.
bool hasNothingToPatch(const procedure::Plan& plan, const HostUpdates& host)
{
    return !plan.installs() && !host.needsRestart
           && host.withState(PackageUpdate::State::Ready).empty()
           && std::ranges::none_of(plan.steps, [&host](const procedure::PlanStep& step) {
                  return step.node == host.node && step.takesVoterAway && !step.opensObligation
                         && !step.closesObligation && !procedure::takesUpdates(step.act)
                         && (step.when != procedure::When::RebootNeeded || host.needsReboot());
              });
}

Text firstUpdates(TextList items)
{
    qsizetype length = 0;
    const auto end = std::ranges::find_if(items, [&length](const Text& item) {
        length += item.english().size();
        return length > kUpdatesNamedMax;
    });
    if (const qsizetype more = items.end() - end; more > 0) {
        items.resize(items.size() - more);
        items.append(Text::tr("and %1 more").arg(more));
    }
    return Text::join(items, ", ");
}

TextList updatesInState(const UpdateSurvey& hosts, PackageUpdate::State state,
                        bool securityOnly = false)
{
    TextList names;
    for (const HostUpdates& host : hosts) {
        for (const PackageUpdate& update : host.withState(state)) {
            if (!names.contains(Text(update.name)) && (update.isSecurity || !securityOnly)) {
                names.append(update.name);
            }
        }
    }
    return names;
}

/// The planned packages of which the hosts' repositories have different versions.
TextList unevenUpdates(UpdateSurvey hosts)
{
    const TextList planned = updatesInState(hosts, PackageUpdate::State::Ready);
    for (HostUpdates& host : hosts) {
        for (const PackageUpdate& update : host.updates) {
            host.installed[update.name] = update.to;
        }
    }
    TextList texts;
    for (const product::VersionDifference& difference : product::differencesBetween(hosts)) {
        if (planned.contains(difference.subject)) {
            texts.append(difference.text());
        }
    }
    return texts;
}

TextList unclassifiedUpdates(const UpdateSurvey& hosts)
{
    QStringList names;
    for (const HostUpdates& host : hosts) {
        names += host.unclassified;
    }
    names.removeDuplicates();
    return verbatim(names);
}

bool choosesUpdates(const PlanRequest& request)
{
    return request.securityOnly || !request.excluded.isEmpty();
}

Error cannotChooseUpdates(const procedure::Plan& plan)
{
    return makeError(ErrorKind::Precondition, QStringLiteral("not-offered"),
                     Text::tr("\"%1\" cannot leave out updates").arg(plan.procedureTitle),
                     Text::tr("Plan again without choosing among them"));
}

/// What a plan leaves undone. `idle` are the hosts that need nothing.
std::vector<procedure::PlanWarning> updateNotices(const UpdateSurvey& hosts, const TextList& idle)
{
    std::vector<procedure::PlanWarning> notices;
    const auto add = [&notices](const char* id, Severity severity, const Text& text,
                                const TextList& items) {
        if (!items.isEmpty()) {
            notices.push_back({QLatin1String(id), severity, text.arg(firstUpdates(items))});
        }
    };
    add("updates-differ", Severity::Warning,
        Text::tr("The hosts would not end up with the same versions (%1). Check that they use the "
                 "same repositories."),
        unevenUpdates(hosts));
    add("updates-blocked", Severity::Info,
        Text::tr("These updates stay pending, because their dependencies cannot be met: %1."),
        updatesInState(hosts, PackageUpdate::State::Blocked));
    add("updates-held", Severity::Info, Text::tr("These updates are held back: %1."),
        updatesInState(hosts, PackageUpdate::State::Held));
    add("security-held", Severity::Info,
        Text::tr("These security fixes are held back: %1. Upgrade the product to install its own."),
        updatesInState(hosts, PackageUpdate::State::Held, /*securityOnly=*/true));
    add(kUnclassified.data(), Severity::Info,
        Text::tr("These updates may be security fixes, but their repository does not say, so they "
                 "stay pending: %1. Install all updates, or exclude these."),
        unclassifiedUpdates(hosts));
    add("up-to-date", Severity::Info,
        Text::tr("These hosts have nothing to install and are left out: %1."), idle);
    return notices;
}

Result<procedure::Plan> planForUpdates(const Context& context, const ProcedureLibrary& library,
                                       ClusterService& cluster, PlanRequest request,
                                       const procedure::Plan& draft, const UpdateSurvey& hosts)
{
    const auto updates = installableUpdates(hosts, context.clock->now());
    if (!updates) {
        return fail(updates.error());
    }
    if (choosesUpdates(request) && !std::ranges::all_of(hosts, &HostUpdates::isFiltered)) {
        return fail(cannotChooseUpdates(draft));
    }
    std::vector<NodeId> needy = draft.order;
    TextList idle;
    for (const HostUpdates& host : hosts) {
        if (hasNothingToPatch(draft, host)) {
            std::erase(needy, host.node);
            idle.append(host.node.value);
            request.nodes = needy;
        }
    }
    if (needy.empty()) {
        TextList parts{Text::tr("There is nothing to install on %1").arg(Text::list(idle))};
        std::ranges::transform(updateNotices(hosts, {}), std::back_inserter(parts),
                               &procedure::PlanWarning::text);
        return fail(ErrorKind::Precondition,
                    unclassifiedUpdates(hosts).isEmpty() ? QLatin1String("up-to-date")
                                                         : kUnclassified,
                    Text::sentences(parts));
    }
    request.updates = *updates;
    auto plan = planNow(context, library, cluster, request);
    if (plan) {
        std::ranges::move(updateNotices(hosts, idle), std::back_inserter(plan->warnings));
    }
    if (plan && cluster.status()->readOnly) {
        plan->warnings.push_back({QStringLiteral("index-not-refreshed"), Severity::Info,
                                  Text::tr("The cluster is read-only, so the package indexes were "
                                           "not refreshed. Newer updates may exist.")});
    }
    return plan;
}

} // namespace

Result<UpdatesByNode> installableUpdates(const UpdateSurvey& hosts, TimePoint now)
{
    UpdatesByNode updates;
    for (const HostUpdates& host : hosts) {
        if (!host.problem.isEmpty()) {
            return fail(
                ErrorKind::Precondition, QStringLiteral("updates-unknown"),
                Text::join(product::doubtsAbout(hosts, now), " "),
                Text::tr(
                    "Check the host's repositories and proxy, or plan for the other hosts only"));
        }
        updates[host.node] = host.withState(PackageUpdate::State::Ready);
        if (updateLines(updates[host.node]).size() > kPlannedUpdatesMax) {
            return fail(ErrorKind::Precondition, QStringLiteral("updates-too-many"),
                        Text::tr("%1 has too many updates for one plan").arg(host.node.value),
                        Text::tr("Hold some packages back, and install them in a second run"));
        }
    }
    return updates;
}

Async<procedure::Plan> withUpdates(const Context& context, const ProcedureLibrary& library,
                                   ClusterService& cluster, const PlanRequest& request,
                                   const procedure::Plan& draft)
{
    const systems::DefinitionPtr definition = cluster.platform().capabilities().definition;
    UpdateActions actions;
    for (const procedure::PlanStep& step : draft.steps) {
        if (definition && step.node && procedure::takesUpdates(step.act)
            && definition->updates.contains(commandIn(step.act)->action)) {
            actions.try_emplace(*step.node, commandIn(step.act)->action);
        }
    }
    if (actions.empty() || !request.updates.empty()) {
        return ready<procedure::Plan>(choosesUpdates(request) ? fail(cannotChooseUpdates(draft))
                                                              : Result<procedure::Plan>(draft));
    }
    Variables choice{
        {QStringLiteral("q_security_only"), QLatin1String(request.securityOnly ? "yes" : "")},
        {QStringLiteral("q_excluded"), request.excluded.join(u' ')}};
    if (!request.to.isEmpty()) { // it was looked up in fresh indexes
        choice[QStringLiteral("version")] = request.to;
    }
    return andThen(askForUpdates(context, cluster, actions,
                                 !cluster.status()->readOnly && request.to.isEmpty(), choice),
                   [=, &context, &cluster](const UpdateSurvey& hosts) {
                       // The status has aged while the indexes were refreshed.
                       return andThen(refreshSharers(context, cluster), [=, &context, &cluster](
                                                                            const StatusPtr&) {
                           return planForUpdates(context, library, cluster, request, draft, hosts);
                       });
                   });
}

} // namespace quorate::service
