// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/estate/MemberGroups.h"

#include "core/domain/OwnWords.h"
#include "core/service/estate/GroupHints.h"

#include <QHostAddress>

#include <algorithm>
#include <ranges>
#include <set>

namespace quorate::service {
namespace {

using HostIndex = std::size_t;
using HostsByName = std::map<QString, std::set<HostIndex>>;

QString comparablePlace(const QString& name)
{
    const QHostAddress numeric(name);
    return numeric.isNull() ? name.toLower() : numeric.toString();
}

/// How the members of a cluster may name the hosts.
struct HostNames {
    HostsByName listed{};   ///< by the inventory and the SSH configuration
    HostsByName reported{}; ///< by the hosts themselves; several may have one private address

    [[nodiscard]] std::set<HostIndex> hostsAt(const QString& place) const
    {
        for (const HostsByName* names : {&listed, &reported}) {
            if (const auto found = names->find(place); found != names->end()) {
                return found->second;
            }
        }
        return {};
    }
};

/// What one host says about one system.
struct MemberView {
    QString clusterKey{};
    QString memberKey{};
    QString ownName{};
    bool isLeader = false;
    QStringList machine{};              ///< HostSurvey::ownNames
    std::map<QString, QString> named{}; ///< the other members' logins, by place
    QStringList unknown{};              ///< the places among them that are no host of the inventory
    TextList notes{};

    [[nodiscard]] bool contradicts(const MemberView& other) const
    {
        const auto differ = [](const QString& one, const QString& two) {
            return !one.isEmpty() && !two.isEmpty() && one != two;
        };
        return differ(clusterKey, other.clusterKey) || differ(ownName, other.ownName);
    }
    [[nodiscard]] bool isOfSameHost(const MemberView& other) const
    {
        return !memberKey.isEmpty() && memberKey == other.memberKey
               && clusterKey == other.clusterKey && machine == other.machine
               && std::ranges::equal(std::views::keys(named), std::views::keys(other.named));
    }
};

/// Groups the hosts of one system.
class SystemGrouping {
public:
    SystemGrouping(systems::DefinitionPtr definition, const InventoryHosts& inventory,
                   const HostSurveys& surveys, const HostNames& names)
        : m_definition(std::move(definition))
        , m_inventory(inventory)
        , m_surveys(surveys)
        , m_names(names)
    {}

    void add(HostIndex host, const FoundSystem& found, const SshAliases& aliases)
    {
        MemberView view{.machine = m_surveys[host]->ownNames};
        if (const auto& seen = found.report.result; seen && *seen) {
            view.clusterKey = (*seen)->cluster.clusterKey;
            view.memberKey = (*seen)->self.memberKey;
            view.ownName = factOf((*seen)->self, kOwnName);
            view.isLeader = (*seen)->self.leader;
        } else {
            view.notes.append(Text::layout("%1: %2").arg(m_inventory[host].name,
                                                         hostSummary(*m_definition, found.report)));
        }
        for (const QString& login : found.members) {
            const QString place = placeOfLogin(login, aliases);
            const std::set<HostIndex> hosts = m_names.hostsAt(place);
            if (!hosts.contains(host) && !(view.machine.contains(place) && isTwin(host, hosts))) {
                view.named[place] = login;
            }
        }
        const auto same = std::ranges::find_if(
            m_views, [&view](const auto& other) { return view.isOfSameHost(other.second); });
        if (same == m_views.end()) {
            m_views[host] = std::move(view);
        } else {
            m_firstName[host] = same->first;
        }
    }

    std::vector<MemberGroup> groups()
    {
        for (auto& [host, view] : m_views) {
            followMembers(host, view);
        }
        for (auto one = m_views.begin(); one != m_views.end(); ++one) {
            for (auto other = std::next(one); other != m_views.end(); ++other) {
                if (one->second.clusterKey == other->second.clusterKey) {
                    joinIfAlike(one->first, other->first);
                }
            }
        }
        std::set<HostIndex> all = m_identified;
        std::ranges::copy(std::views::keys(m_views), std::inserter(all, all.end()));
        std::map<HostIndex, std::vector<HostIndex>> hostsByRoot;
        for (const HostIndex host : all) {
            hostsByRoot[rootOf(host)].push_back(host);
        }
        std::vector<MemberGroup> found;
        found.reserve(hostsByRoot.size());
        for (const std::vector<HostIndex>& hosts : std::views::values(hostsByRoot)) {
            found.push_back(groupOf(hosts));
        }
        return found;
    }

private:
    /// Whether all of `others` are the machine of `host`.
    [[nodiscard]] bool isTwin(HostIndex host, const std::set<HostIndex>& others) const
    {
        return std::ranges::all_of(others, [&](HostIndex other) {
            return m_inventory[other].login == m_inventory[host].login
                   || (m_surveys[host] && m_surveys[other] && !m_surveys[host]->ownNames.isEmpty()
                       && m_surveys[host]->ownNames == m_surveys[other]->ownNames);
        });
    }

    [[nodiscard]] HostIndex rootOf(HostIndex host) const
    {
        while (m_joinedTo.contains(host)) {
            host = m_joinedTo.at(host);
        }
        return host;
    }

    void join(HostIndex one, HostIndex other)
    {
        const auto [low, high] = std::minmax({rootOf(one), rootOf(other)});
        if (low != high) {
            m_joinedTo[high] = low;
        }
    }

    /// The hosts at `place` that can be in the cluster of `view`; those that run the system first.
    [[nodiscard]] std::set<HostIndex> candidatesAt(const QString& place,
                                                   const MemberView& view) const
    {
        std::set<HostIndex> running;
        std::set<HostIndex> others;
        for (HostIndex host : m_names.hostsAt(place)) {
            host = m_firstName.contains(host) ? m_firstName.at(host) : host;
            if (!m_views.contains(host)) {
                others.insert(host);
            } else if (!view.contradicts(m_views.at(host))) {
                running.insert(host);
            }
        }
        return running.empty() ? others : running;
    }

    void followMembers(HostIndex host, MemberView& view)
    {
        const QString& name = m_inventory[host].name;
        for (const QString& place : std::views::keys(view.named)) {
            const std::set<HostIndex> candidates = candidatesAt(place, view);
            if (m_names.hostsAt(place).empty()) {
                view.unknown.append(place);
            } else if (candidates.empty()) {
                view.notes.append(Text::tr("%1 names %2 as a member, but that host reports another "
                                           "cluster.")
                                      .arg(name, place));
            } else if (isTwin(*candidates.begin(), candidates)) {
                m_identified.insert(*candidates.begin());
                join(host, *candidates.begin());
            } else {
                view.notes.append(Text::tr("%1 names %2 as a member, but several hosts have that "
                                           "address. Add the right one yourself.")
                                      .arg(name, place));
            }
        }
    }

    /// A cluster's key alone proves nothing: a copy of a database has the key of the original.
    void joinIfAlike(HostIndex first, HostIndex second)
    {
        MemberView& one = m_views.at(first);
        const MemberView& other = m_views.at(second);
        if (rootOf(first) == rootOf(second) || one.contradicts(other)) {
            return;
        }
        if (std::ranges::find_first_of(one.unknown, other.unknown) != one.unknown.end()) {
            join(first, second);
            return;
        }
        const auto tellsNothing = [](const MemberView& view) {
            return view.named.size() <= 1 && std::ssize(view.named) == view.unknown.size();
        };
        if (one.clusterKey.isEmpty() || !tellsNothing(one) || !tellsNothing(other)) {
            return;
        }
        const bool areRivals =
            one.isLeader && other.isLeader && ownerRule(m_definition->rules) == nullptr;
        if (!areRivals
            && environmentOfGroups({m_inventory[first].groups})
                   == environmentOfGroups({m_inventory[second].groups})) {
            join(first, second);
            one.notes.append(Text::tr("These hosts do not name each other, but all report the "
                                      "cluster %1. Check that they belong together.")
                                 .arg(one.clusterKey));
        }
    }

    /// An unknown address may be that of a host that nobody else could identify. No host names
    /// itself, so it is a further member only if all such hosts name it.
    void addOutside(MemberGroup& group, const std::vector<HostIndex>& hosts) const
    {
        std::map<QString, QString> logins;
        std::vector<const MemberView*> unidentified;
        for (const HostIndex host : hosts) {
            if (!m_views.contains(host)) {
                continue;
            }
            const MemberView& view = m_views.at(host);
            for (const QString& place : view.unknown) {
                logins.emplace(place, view.named.at(place));
            }
            if (!m_identified.contains(host) && !view.named.empty()) {
                unidentified.push_back(&view);
            }
        }
        QStringList doubtful;
        for (const auto& [place, login] : logins) {
            const auto namesIt = [&place](const MemberView* view) {
                return view->named.contains(place);
            };
            (std::ranges::all_of(unidentified, namesIt) ? group.outside : doubtful).append(login);
        }
        if (!group.outside.isEmpty()) {
            group.notes.append(Text::tr("These members were not found in the inventory, and were "
                                        "not contacted: %1.")
                                   .arg(Text::list(group.outside)));
        }
        if (!doubtful.isEmpty()) {
            group.notes.append(Text::tr("The members also name %1. Add any that is a further host.")
                                   .arg(Text::list(doubtful)));
        }
    }

    [[nodiscard]] MemberGroup groupOf(const std::vector<HostIndex>& hosts) const
    {
        MemberGroup group{m_definition};
        for (const HostIndex host : hosts) {
            std::vector<HostIndex>& names = group.members.emplace_back(1, host);
            for (const auto& [later, first] : m_firstName) {
                if (first == host) {
                    names.push_back(later);
                }
            }
            if (const auto view = m_views.find(host); view != m_views.end()) {
                group.ownName = group.ownName.isEmpty() ? view->second.ownName : group.ownName;
                for (const Text& note : view->second.notes) {
                    group.notes += group.notes.contains(note) ? TextList() : TextList{note};
                }
            }
        }
        addOutside(group, hosts);
        if (hosts.size() == 1 && group.outside.isEmpty() && group.notes.isEmpty()) {
            group.notes.append(Text::tr(
                "The host reports no other members. If there are any, add them yourself."));
        }
        return group;
    }

    systems::DefinitionPtr m_definition;
    const InventoryHosts& m_inventory;
    const HostSurveys& m_surveys;
    const HostNames& m_names;
    std::map<HostIndex, MemberView> m_views;
    std::map<HostIndex, HostIndex> m_firstName; ///< of a host that is listed again
    std::map<HostIndex, HostIndex> m_joinedTo;
    std::set<HostIndex> m_identified; ///< named by another member
};

HostNames namesOfHosts(const InventoryHosts& inventory, const HostSurveys& surveys,
                       const SshAliases& aliases)
{
    HostNames names;
    for (HostIndex host = 0; host < inventory.size(); ++host) {
        if (inventory[host].error) {
            continue;
        }
        names.listed[comparablePlace(inventory[host].name)].insert(host);
        names.listed[placeOfLogin(inventory[host].login, aliases)].insert(host);
        for (const QString& own : surveys[host] ? surveys[host]->ownNames : QStringList()) {
            names.reported[comparablePlace(own)].insert(host);
        }
    }
    return names;
}

} // namespace

QString placeOfLogin(const QString& login, const SshAliases& aliases)
{
    return comparablePlace(
        aliases.hostName(nodeOfHost(login).value_or(ClusterFileNode()).id.value));
}

std::vector<MemberGroup> groupMembers(const InventoryHosts& inventory, const HostSurveys& surveys,
                                      const SshAliases& aliases)
{
    const HostNames names = namesOfHosts(inventory, surveys, aliases);
    std::map<QString, SystemGrouping> bySystem;
    for (HostIndex host = 0; host < inventory.size(); ++host) {
        if (!surveys[host]) {
            continue;
        }
        for (const FoundSystem& found : surveys[host]->found) {
            bySystem.try_emplace(found.definition->id, found.definition, inventory, surveys, names)
                .first->second.add(host, found, aliases);
        }
    }
    std::vector<MemberGroup> groups;
    for (SystemGrouping& system : std::views::values(bySystem)) {
        std::ranges::move(system.groups(), std::back_inserter(groups));
    }
    return groups;
}

} // namespace quorate::service
