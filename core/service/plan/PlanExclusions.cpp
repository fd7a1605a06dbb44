// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/plan/PlanExclusions.h"

#include "core/domain/ClusterSize.h"
#include "core/domain/Exclusions.h"
#include "core/procedure/plan/PlannedUpdates.h"

#include <algorithm>

namespace quorate::service {
namespace {

using procedure::Plan;
using procedure::PlanStep;

/// Such a step learns only on the host what it installs, and applies the exclusions there.
bool choosesPackagesOnHost(const PlanStep& step)
{
    const act::Command* command = commandIn(step.act);
    return step.node && command != nullptr
           && mentionsVariable(command->run.text, procedure::kExcludedVariable);
}

bool isBoundByExclusions(const Plan& plan)
{
    const procedure::WorkKind kind = workOf(plan).kind;
    if (isRepair(plan.purpose) || kind == procedure::WorkKind::RollBack) {
        return false;
    }
    return plan.installs() || kind == procedure::WorkKind::Patch
           || std::ranges::any_of(plan.steps, [](const PlanStep& step) {
                  return procedure::takesUpdates(step.act) || choosesPackagesOnHost(step);
              });
}

/// Of NAME_VERSION_ARCHITECTURE.deb or NAME-VERSION-RELEASE.ARCHITECTURE.rpm; else empty.
QString packageInFileName(const QString& file)
{
    if (file.endsWith(u".deb")) {
        return file.section(u'_', 0, 0);
    }
    return file.endsWith(u".rpm") ? file.section(u'-', 0, -3) : QString();
}

/// An upgrade that lists no updates replaces the product's packages, and installs its files.
QStringList packagesOfUpgrade(const Plan& plan, const HostProfiles& hosts, const NodeId& node)
{
    QStringList names;
    if (const auto host = hosts.find(node); host != hosts.end()) {
        const auto own = host->second.variables.find(QStringLiteral("packages"));
        names = own == host->second.variables.end() ? QStringList() : own->second.split(u' ');
    }
    for (const VendorFile& file : plan.package ? plan.package->files : std::vector<VendorFile>()) {
        names.append(packageInFileName(file.name));
    }
    names.removeAll(QString());
    return names;
}

QStringList excludedInPlan(const Exclusion& exclusion, const Plan& plan, const HostProfiles& hosts)
{
    const UpdatesByNode planned = procedure::plannedUpdates(plan);
    const bool replacesProduct =
        planned.empty() && plan.installs() && workOf(plan).component.isEmpty();
    QStringList names;
    for (const NodeId& node : plan.order) {
        if (replacesProduct && exclusion.holdsOn(node)) {
            names += packagesOfUpgrade(plan, hosts, node);
        }
    }
    for (const auto& [node, updates] : planned) {
        if (exclusion.holdsOn(node)) {
            std::ranges::transform(updates, std::back_inserter(names), &PackageUpdate::name);
        }
    }
    names.removeIf([&](const QString& name) { return !isExcluded(name, exclusion.patterns); });
    names.removeDuplicates();
    return names;
}

/// Whether a step would choose packages on a host without knowing of the exclusion.
bool isOlderThan(const Exclusion& exclusion, const Plan& plan)
{
    return std::ranges::any_of(plan.steps, [&exclusion](const PlanStep& step) {
        if (!choosesPackagesOnHost(step) || !exclusion.holdsOn(*step.node)) {
            return false;
        }
        const QStringList known = procedure::exclusionsIn(step).split(u' ');
        return !std::ranges::all_of(exclusion.patterns,
                                    [&known](const QString& one) { return known.contains(one); });
    });
}

Result<void> checkExclusion(const Exclusion& exclusion, const Plan& plan, const HostProfiles& hosts)
{
    const QString code = QStringLiteral("package-excluded");
    const bool isPatch = workOf(plan).kind == procedure::WorkKind::Patch;
    const Text again = Text::tr("Create a new plan");
    const Text lift = Text::tr("To end the exclusion, choose Excluded packages on the cluster's "
                               "Upgrade tab, or run: quoratectl cluster exclude --remove PATTERN");
    if (const QStringList names = excludedInPlan(exclusion, plan, hosts); !names.isEmpty()) {
        return fail(ErrorKind::Precondition, code,
                    Text::tr("The plan would install %1, which %2 excludes")
                        .arg(Text::list(names), exclusion.cluster),
                    isPatch ? Text::sentences({again, lift}) : lift);
    }
    if (isOlderThan(exclusion, plan)) {
        return fail(ErrorKind::Precondition, code,
                    Text::tr("The plan does not know every package that %1 excludes")
                        .arg(exclusion.cluster),
                    again);
    }
    if (isPatch && procedure::plannedUpdates(plan).empty()
        && std::ranges::any_of(plan.order, std::bind_front(&Exclusion::holdsOn, &exclusion))) {
        return fail(ErrorKind::Precondition, code,
                    Text::tr("\"%1\" cannot leave out the packages that %2 excludes")
                        .arg(plan.procedureTitle, exclusion.cluster),
                    lift);
    }
    return {};
}

Text exclusionSentence(const Exclusion& exclusion)
{
    const QString patterns = exclusion.patterns.join(QStringLiteral(", "));
    if (exclusion.sharedHosts.empty()) {
        return Text::tr("%1 excludes these packages: %2").arg(exclusion.cluster, patterns);
    }
    QStringList hosts;
    std::ranges::transform(exclusion.sharedHosts, std::back_inserter(hosts), &NodeId::value);
    return Text::tr("%1 also uses %2, and excludes these packages: %3")
        .arg(exclusion.cluster, nodeList(hosts), patterns);
}

} // namespace

bool Exclusion::holdsOn(const NodeId& node) const
{
    return sharedHosts.empty() || std::ranges::contains(sharedHosts, node);
}

Exclusions exclusionsOf(const Context& context, ClusterService& cluster)
{
    const auto exclusionOf = [](const ClusterService& owner) {
        return Exclusion{owner.status()->identity.name, owner.clusterFile().excludedPackages};
    };
    std::map<ClusterId, Exclusion> others;
    for (const Sharer& sharer : sharersOf(context, cluster)) {
        others.try_emplace(sharer.cluster->status()->identity.id, exclusionOf(*sharer.cluster))
            .first->second.sharedHosts.push_back(sharer.ours);
    }
    Exclusions all{exclusionOf(cluster)};
    for (const auto& [id, exclusion] : others) {
        all.push_back(exclusion);
    }
    std::erase_if(all, [](const Exclusion& each) { return each.patterns.isEmpty(); });
    return all;
}

QStringList patternsOn(const Exclusions& exclusions, const NodeId& node)
{
    QStringList patterns;
    for (const Exclusion& exclusion : exclusions) {
        if (exclusion.holdsOn(node)) {
            patterns += exclusion.patterns;
        }
    }
    patterns.removeDuplicates();
    return patterns;
}

PlanWarnings exclusionNotices(const Exclusions& exclusions, const Plan& plan)
{
    if (exclusions.empty() || !isBoundByExclusions(plan)) {
        return {};
    }
    TextList sentences;
    std::ranges::transform(exclusions, std::back_inserter(sentences), exclusionSentence);
    return {{procedure::kPackagesExcluded, Severity::Info, Text::sentences(sentences)}};
}

Text lostExclusionsNotice(const ClusterFile& file)
{
    if (file.excludedPackages.isEmpty()) {
        return {};
    }
    return Text::tr("Without %1, another cluster on its hosts can update the packages that it "
                    "excludes: %2.")
        .arg(file.name, file.excludedPackages.join(QStringLiteral(", ")));
}

Result<void> checkExclusions(const Exclusions& exclusions, const Plan& plan,
                             const HostProfiles& hosts)
{
    if (exclusions.empty() || !isBoundByExclusions(plan)) {
        return {};
    }
    for (const Exclusion& exclusion : exclusions) {
        if (auto allowed = checkExclusion(exclusion, plan, hosts); !allowed) {
            return allowed;
        }
    }
    return {};
}

} // namespace quorate::service
