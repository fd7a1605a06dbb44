// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/estate/Proposal.h"

#include "core/service/cluster/Account.h"
#include "core/service/cluster/Instances.h"
#include "core/service/estate/GroupHints.h"

#include <algorithm>
#include <set>
#include <span>

namespace quorate::service {
namespace {

/// Each holds a login and a connection for every system, until it has answered.
constexpr std::size_t kSurveysAtOnceMax = 32;
constexpr qsizetype kProposedNameMax = 50;

/// Its nodes are named as in the inventory, and get those names as ids if their hosts are the same.
Result<ProposedCluster> clusterOfGroup(const MemberGroup& group, const ProposalRequest& request)
{
    HostList list{.sshConfig = request.sshConfig};
    std::vector<QStringList> groups(group.outside.size());
    QHash<QString, int> uses;
    for (const std::vector<std::size_t>& names : group.members) {
        const InventoryHost& host = request.inventory[names.front()];
        list.hosts.append(host.login);
        list.before.push_back(nodeOfHost(host.login).value_or(ClusterFileNode()));
        list.before.back().name = host.name;
        ++uses[list.before.back().address.host()];
        QStringList& ofHost = groups.emplace_back();
        for (const std::size_t index : names) {
            ofHost += request.inventory[index].groups;
        }
    }
    for (ClusterFileNode& node : list.before) {
        node.id = uses[node.address.host()] > 1 ? NodeId{node.name} : node.id;
    }
    list.hosts += group.outside;
    return clusterOfHosts(*group.definition, list).map([&](ClusterFile file) {
        file.id = clusterIdOf(file);
        file.environment = environmentOfGroups(groups);
        const bool hasLogins = uses.size() == std::ssize(list.before);
        return ProposedCluster{.file = std::move(file),
                               .system = group.definition->title,
                               .logins = hasLogins ? list.hosts : QStringList(),
                               .notes = group.notes};
    });
}

/// Tells whether a connected cluster has most of its hosts in a proposal, by whatever names.
class KnownHosts {
public:
    explicit KnownHosts(const std::vector<store::ClusterProfile>& known)
        : m_known(known)
    {
        for (const store::ClusterProfile& profile : known) {
            m_aliases.try_emplace(profile.file.sshConfig, profile.file.sshConfig);
        }
    }

    /// `ports` has the port of each name of the proposed hosts; -1 if any will do.
    [[nodiscard]] std::optional<store::ClusterProfile>
    find(const ClusterFile& file, const QMultiHash<QString, int>& ports) const
    {
        for (const store::ClusterProfile& profile : m_known) {
            const auto isProposed = [&](const ClusterFileNode& node) {
                const QString place =
                    placeOfLogin(hostText(node), m_aliases.at(profile.file.sshConfig));
                return ports.contains(place, -1) || ports.contains(place, node.address.port())
                       || (node.address.port() < 0 && ports.contains(place));
            };
            if (profile.file.system == file.system
                && 2 * std::ranges::count_if(profile.file.nodes, isProposed)
                       > std::ssize(profile.file.nodes)) {
                return profile;
            }
        }
        return std::nullopt;
    }

private:
    const std::vector<store::ClusterProfile>& m_known;
    std::map<QString, SshAliases> m_aliases;
};

QMultiHash<QString, int> placesOfCluster(const ClusterFile& file, const MemberGroup& group,
                                         const HostSurveys& surveys, const SshAliases& aliases)
{
    QMultiHash<QString, int> ports;
    for (const ClusterFileNode& node : file.nodes) {
        ports.insert(placeOfLogin(hostText(node), aliases), node.address.port());
        ports.insert(node.name.toLower(), -1);
    }
    for (const std::vector<std::size_t>& names : group.members) {
        const Result<HostSurvey>& survey = surveys[names.front()];
        for (const QString& own : survey ? survey->ownNames : QStringList()) {
            ports.insert(own, -1);
        }
    }
    return ports;
}

/// `wanted` is parallel to `clusters`. A name that is not free gets the system, or is not used.
void nameClusters(std::vector<ProposedCluster>& clusters, const QStringList& wanted,
                  std::vector<store::ClusterProfile> taken)
{
    for (qsizetype index = 0; index < wanted.size(); ++index) {
        ProposedCluster& cluster = clusters[index];
        ClusterFile& file = cluster.file;
        if (cluster.known) {
            file.name = cluster.known->file.name;
            continue;
        }
        QStringList names{file.name, file.name + u'-' + file.id.value};
        if (const QString& name = wanted[index]; !name.isEmpty()) {
            names.prepend(name + u'-' + file.system.id);
            names = wanted.count(name) == 1 ? QStringList{name} + names : names;
        }
        const auto free = std::ranges::find_if(names, [&taken](const QString& name) {
            return checkNameFree(taken, name, {}).has_value();
        });
        file.name = free == names.end() ? file.name : *free;
        taken.push_back({.id = file.id, .file = file});
    }
}

std::optional<HostRemark> remarkOn(const InventoryHost& host, const Result<HostSurvey>& survey,
                                   bool isMember)
{
    using State = HostRemark::State;
    if (host.error) {
        return HostRemark{
            host.name, host.error->code == kNotOverSsh ? State::NotOverSsh : State::NotAsked,
            Text::sentences({Text::tr("Not asked"), host.error->message, host.error->cure})};
    }
    if (!survey) {
        const Text options = Text::tr("Quorate does not use the inventory's keys and arguments for "
                                      "ssh. Put them into your SSH configuration");
        return HostRemark{host.name, State::NoAnswer,
                          Text::sentences({survey.error().message, survey.error().cure,
                                           host.hasSshOptions ? options : Text()})};
    }
    TextList gaps;
    for (const auto& [id, error] : survey->unchecked) {
        gaps += {Text::tr("Quorate could not look for %1").arg(id), error.message, error.cure};
    }
    if (!gaps.isEmpty()) {
        return HostRemark{host.name, State::Unchecked, Text::sentences(gaps)};
    }
    if (isMember) {
        return std::nullopt;
    }
    return HostRemark{host.name, State::NothingKnown,
                      Text::tr("Runs no system that Quorate knows.")};
}

/// Deletes itself when every host has been asked.
class InventorySurvey final : public QObject {
public:
    InventorySurvey(const Systems& systems, ProposalRequest request,
                    std::function<void(int)> onProgress, QObject* owner)
        : QObject(owner)
        , m_systems(systems)
        , m_request(std::move(request))
        , m_onProgress(std::move(onProgress))
        , m_surveys(m_request.inventory.size())
    {
        for (std::size_t index = 0; index < m_surveys.size(); ++index) {
            m_waiting[m_request.inventory[index].login].push_back(index);
        }
    }

    Async<Proposal> start()
    {
        for (std::size_t started = 0; started < kSurveysAtOnceMax; ++started) {
            askNext();
        }
        return m_out.future();
    }

private:
    void askNext()
    {
        if (m_waiting.empty()) {
            return;
        }
        const auto next = m_waiting.extract(m_waiting.begin());
        const HostList list{.hosts = {next.key()}, .sshConfig = m_request.sshConfig};
        deliver(next.key().isEmpty() ? ready<HostSurvey>(HostSurvey())
                                     : surveyHost(m_systems, list, this),
                this, std::bind_front(&InventorySurvey::take, this, next.mapped()));
    }

    void take(const std::vector<std::size_t>& names, Result<HostSurvey> survey)
    {
        if (survey) {
            survey->platforms.clear(); // signs out
        }
        for (const std::size_t index : names) {
            m_surveys[index] = survey;
            m_onProgress(++m_done);
        }
        askNext();
        if (m_done == std::ssize(m_surveys)) {
            m_out.resolve(proposeClusters(m_request, m_surveys));
            deleteLater();
        }
    }

    Systems m_systems;
    ProposalRequest m_request;
    std::function<void(int)> m_onProgress;
    HostSurveys m_surveys;
    std::map<QString, std::vector<std::size_t>> m_waiting; ///< by login, so each is asked once
    int m_done = 0;
    Resolver<Proposal> m_out;
};

} // namespace

Text Proposal::verdict() const
{
    const Text among = Text::tr("%n hosts", "%n host", hostCount);
    const auto doubts = std::ranges::count_if(hosts, &HostRemark::leavesDoubt);
    const Text found = clusters.empty() ? Text::tr("Found no cluster on %1").arg(among)
                                        : Text::tr("Found %n clusters on %1",
                                                   "Found %n cluster on %1", clusters.size())
                                              .arg(among);
    return doubts == 0 ? found
                       : Text::tr("%1, but %n hosts could not be examined",
                                  "%1, but %n host could not be examined", doubts)
                             .arg(found);
}

Proposal proposeClusters(const ProposalRequest& request, const HostSurveys& surveys)
{
    const InventoryHosts& inventory = request.inventory;
    const SshAliases aliases(request.sshConfig);
    const KnownHosts known(request.known);
    Proposal proposal{.hostCount = std::ssize(inventory)};
    QStringList names;
    std::set<std::size_t> members;
    for (const MemberGroup& group : groupMembers(inventory, surveys, aliases)) {
        auto cluster = clusterOfGroup(group, request);
        for (const std::vector<std::size_t>& ofHost : group.members) {
            members.insert(ofHost.begin(), ofHost.end());
            const QString& first = inventory[ofHost.front()].name;
            if (!cluster) {
                proposal.hosts.push_back(
                    {first, HostRemark::State::Unchecked,
                     Text::sentences({cluster.error().message, cluster.error().cure})});
                continue;
            }
            for (const std::size_t again : std::span(ofHost).subspan(1)) {
                cluster->notes.append(
                    Text::tr("%1 is the same host as %2.").arg(inventory[again].name, first));
            }
        }
        if (cluster) {
            cluster->known =
                known.find(cluster->file, placesOfCluster(cluster->file, group, surveys, aliases));
            proposal.clusters.push_back(*std::move(cluster));
            const QString name = groupOfExactly(inventory, group.members, group.definition->id);
            names.append(
                (name.isEmpty() ? group.ownName : name).simplified().left(kProposedNameMax));
        }
    }
    nameClusters(proposal.clusters, names, request.known);
    for (std::size_t index = 0; index < inventory.size(); ++index) {
        if (auto remark = remarkOn(inventory[index], surveys[index], members.contains(index))) {
            proposal.hosts.push_back(*std::move(remark));
        }
    }
    std::ranges::sort(proposal.clusters, {},
                      [](const ProposedCluster& each) { return each.file.name.toLower(); });
    std::ranges::stable_sort(proposal.hosts, {}, &HostRemark::state);
    return proposal;
}

Async<Proposal> surveyInventory(const Systems& systems, const ProposalRequest& request,
                                QObject* owner, const std::function<void(int)>& onProgress)
{
    return (new InventorySurvey(systems, request, onProgress, owner))->start();
}

} // namespace quorate::service
