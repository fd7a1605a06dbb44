// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/commands/HostCommands.h"
#include "app/quoratectl/commands/estate/ShareCommands.h"
#include "core/service/cluster/Environments.h"
#include "core/service/estate/Proposal.h"

#include <QFile>
#include <QJsonArray>

#include <algorithm>
#include <array>

namespace quorate::ctl {
namespace {

using service::Proposal;
using service::ProposedCluster;

Result<service::InventoryHosts> inventoryOfArguments(const Arguments& arguments)
{
    const QString path = arguments.value("--inventory");
    if (!arguments.positionals().isEmpty()) {
        return fail(usage(Text::tr("Specify either a host or --inventory, not both")));
    }
    if (arguments.has("-o") && arguments.outputFile().isEmpty()) {
        return fail(usage(Text::tr("-o needs a folder")));
    }
    if (path != u"-") {
        return service::readInventory(path, arguments.value("--user"));
    }
    QFile in;
    if (arguments.has("--password-stdin") || !in.open(stdin, QIODevice::ReadOnly)) {
        return fail(usage(Text::tr("Cannot read the inventory from standard input"),
                          Text::tr("Save it to a file, and give that to --inventory")));
    }
    return service::parseInventory(in.read(service::kInventoryBytesMax + 1),
                                   arguments.value("--user"));
}

/// Empty if the cluster is connected, or if only a cluster file can describe it.
QString connectCommand(const Arguments& arguments, const ProposedCluster& cluster)
{
    if (cluster.known || cluster.logins.isEmpty()) {
        return {};
    }
    QStringList words = connectWords(cluster.file.system.id) << u"--name"_s << cluster.file.name;
    if (cluster.file.environment != Environment::Untagged) {
        words << u"--environment"_s << toString(cluster.file.environment);
    }
    return commandToCopy(arguments, words, cluster.logins);
}

QStringList nodeNamesOf(const ProposedCluster& cluster)
{
    QStringList names;
    std::ranges::transform(cluster.file.nodes, std::back_inserter(names), &ClusterFileNode::name);
    return names;
}

void printProposal(const Arguments& arguments, const Proposal& proposal)
{
    printHead(proposal.verdict());
    for (const ProposedCluster& cluster : proposal.clusters) {
        print({});
        printHead(cluster.file.name,
                  Text::tr(": %1 on %2").arg(cluster.system, nodeNamesOf(cluster).join(u", ")));
        if (cluster.known) {
            print(Text::tr("  Already connected"));
            continue;
        }
        print(cluster.file.environment == Environment::Untagged
                  ? Text::tr("  The groups give no clear environment, so it counts as production.")
                  : Text::tr("  Environment: %1")
                        .arg(service::displayName(cluster.file.environment)));
        for (const Text& note : cluster.notes) {
            print(Text::layout("  %1").arg(note));
        }
        const QString command = connectCommand(arguments, cluster);
        command.isEmpty()
            ? print(Text::tr("  Its hosts differ only by port, so connect it from a cluster file."))
            : printData(command);
    }
    if (!proposal.hosts.empty()) {
        print({});
    }
    for (const service::HostRemark& host : proposal.hosts) {
        print(Text::layout("%1: %2").arg(host.name, host.why));
    }
}

QJsonObject proposalJson(const Arguments& arguments, const Proposal& proposal)
{
    constexpr std::array kStates{"no-answer", "unchecked", "not-asked", "not-ssh", "nothing-known"};
    QJsonArray clusters;
    for (const ProposedCluster& cluster : proposal.clusters) {
        QJsonArray hosts;
        for (const ClusterFileNode& node : cluster.file.nodes) {
            hosts.append(
                QJsonObject{{u"name"_s, node.name}, {u"login"_s, service::hostText(node)}});
        }
        const QString command = connectCommand(arguments, cluster).trimmed();
        clusters.append(
            QJsonObject{{u"name"_s, cluster.file.name},
                        {u"system"_s, cluster.file.system.id},
                        {u"environment"_s, toString(cluster.file.environment)},
                        {u"hosts"_s, hosts},
                        {u"connected"_s, cluster.known ? cluster.known->id.value : QJsonValue()},
                        {u"command"_s, command.isEmpty() ? QJsonValue() : command},
                        {u"notes"_s, QJsonArray::fromStringList(english(cluster.notes))}});
    }
    QJsonArray others;
    for (const service::HostRemark& host : proposal.hosts) {
        others.append(
            QJsonObject{{u"name"_s, host.name},
                        {u"state"_s, QLatin1String(kStates.at(std::to_underlying(host.state)))},
                        {u"message"_s, host.why.english()}});
    }
    return {{u"clusters"_s, clusters}, {u"otherHosts"_s, others}};
}

/// Nullopt without -o, or if nothing is new. A file for a connected cluster would lack its
/// settings.
std::optional<Result<service::ClusterExport>> writeProposal(Session& session,
                                                            const Proposal& proposal)
{
    std::vector<store::ClusterProfile> fresh;
    for (const ProposedCluster& cluster : proposal.clusters) {
        if (!cluster.known) {
            fresh.push_back({.id = cluster.file.id, .file = cluster.file});
        }
    }
    const QString folder = session.arguments().outputFile();
    if (folder.isEmpty() || fresh.empty()) {
        return std::nullopt;
    }
    return service::exportClusters(fresh, &session.services().systems(), folder,
                                   service::EarlierExports::Keep);
}

void endWithProposal(Session& session, const Proposal& proposal)
{
    const Arguments& arguments = session.arguments();
    const QString folder = arguments.outputFile();
    showProgress({});
    const auto written = writeProposal(session, proposal);
    if (!arguments.json()) {
        printProposal(arguments, proposal);
    }
    if (written && !*written) {
        session.endWith(written->error());
        return;
    }
    const auto isNew = [](const ProposedCluster& cluster) { return !cluster.known; };
    if (arguments.json()) {
        QJsonObject json = proposalJson(arguments, proposal);
        json[u"export"] = written ? QJsonValue(exportJson(**written, folder)) : QJsonValue();
        printJson(json);
    } else if (written) {
        print({});
        printExport(**written, folder);
        print(Text::tr("To connect them, check the files and run:"));
        const QString path = folder.startsWith(u'-') ? u"./"_s + folder : folder;
        printData(commandToCopy(arguments, {u"connect"_s}, {path}));
    } else if (std::ranges::any_of(proposal.clusters, isNew)) {
        print({});
        print(Text::tr("To connect them all, add -o DIR, and then run: quoratectl connect DIR"));
    }
    const bool hasDoubt = std::ranges::any_of(proposal.hosts, &service::HostRemark::leavesDoubt);
    if ((written && (*written)->hasFailed()) || (proposal.clusters.empty() && !hasDoubt)) {
        session.end(kRefused);
    } else {
        session.end(hasDoubt ? kCouldNotTell : kDone);
    }
}

} // namespace

void discoverInventory(Session& session)
{
    const auto config = service::sshConfigPath(session.arguments().value("--ssh-config"));
    const auto inventory = config.and_then(
        [&session](const QString&) { return inventoryOfArguments(session.arguments()); });
    if (!inventory) {
        session.endWith(inventory.error());
        return;
    }
    const auto progress = [count = inventory->size()](int done) {
        showProgress(Text::tr("Asked %1 of %2 hosts…").arg(done, count));
    };
    service::Services& services = session.services();
    session.whenReady<Proposal>(
        service::surveyInventory(services.systems(),
                                 {*inventory, *config, service::profilesOf(services.clusters())},
                                 &session, progress),
        [&session](const Proposal& proposal) { endWithProposal(session, proposal); });
}

} // namespace quorate::ctl
