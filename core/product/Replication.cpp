// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/product/Replication.h"

#include <algorithm>
#include <set>

namespace quorate::product {
namespace {

using Servers = std::vector<ReplicationState>;

const ReplicationState* primaryOf(const Servers& servers)
{
    const auto found =
        std::ranges::find(servers, ReplicationRole::Primary, &ReplicationState::role);
    return found == servers.end() ? nullptr : &*found;
}

const ReplicationPeer* peerOf(const ReplicationState& server, const NodeId& id)
{
    const auto found = std::ranges::find(server.peers, id, &ReplicationPeer::id);
    return found == server.peers.end() ? nullptr : &*found;
}

/// Checks the result of the latest test from one server to the other.
void judgeTest(std::vector<ReplicationFinding>& out, const ReplicationState& from,
               const ReplicationState& to)
{
    const ReplicationPeer* peer = peerOf(from, to.node);
    if (peer == nullptr) {
        out.push_back({Severity::Error,
                       Text::tr("%2 has not been added as a peer on %1").arg(from.name, to.name)});
    } else if (peer->outcome.isEmpty()) {
        out.push_back(
            {Severity::Warning,
             Text::tr("The connection from %1 to %2 has not been tested").arg(from.name, to.name)});
    } else if (peer->outcome != QLatin1String("passed")) {
        out.push_back({Severity::Error, Text::tr("The connection test from %1 to %2 failed: %3")
                                            .arg(from.name, to.name, peer->text)});
    }
}

template <typename Value>
bool isSame(const Servers& servers, Value ReplicationState::*field)
{
    return std::ranges::adjacent_find(servers, std::not_equal_to<>{}, field) == servers.end();
}

ReplicationStep stepOf(ReplicationStep::Kind kind, const ReplicationState& on,
                       const ReplicationState& other)
{
    ReplicationStep step{.kind = kind, .node = on.node, .peer = other.node};
    switch (kind) {
    case ReplicationStep::Kind::SetRole: break;
    case ReplicationStep::Kind::AddPeer:
        step.text = Text::tr("Add %1 as a peer on %2").arg(other.name, on.name);
        break;
    case ReplicationStep::Kind::TestPeer:
        step.text = Text::tr("Test the connection from %1 to %2").arg(on.name, other.name);
        break;
    case ReplicationStep::Kind::CopyData:
        step.text = Text::tr("Copy the package data from %1 to %2").arg(other.name, on.name);
        break;
    }
    return step;
}

ReplicationStep roleStep(const ReplicationState& on, ReplicationRole role)
{
    return {.kind = ReplicationStep::Kind::SetRole,
            .node = on.node,
            .role = role,
            .text = Text::tr("Set the role of %1 to %2 (%3)")
                        .arg(on.name, displayName(role), vendorWord(role))};
}

} // namespace

QString toString(ReplicationRole role)
{
    switch (role) {
    case ReplicationRole::Standalone: return QStringLiteral("standalone");
    case ReplicationRole::Primary: return QStringLiteral("primary");
    case ReplicationRole::Replica: return QStringLiteral("replica");
    }
    return {};
}

Text displayName(ReplicationRole role)
{
    switch (role) {
    case ReplicationRole::Standalone: break;
    case ReplicationRole::Primary: return Text::tr("Primary");
    case ReplicationRole::Replica: return Text::tr("Replica");
    }
    return Text::tr("Standalone");
}

std::optional<ReplicationRole> replicationRoleFrom(const QString& text)
{
    for (const auto role :
         {ReplicationRole::Standalone, ReplicationRole::Primary, ReplicationRole::Replica}) {
        if (toString(role) == text) {
            return role;
        }
    }
    return std::nullopt;
}

QString vendorWord(ReplicationRole role)
{
    switch (role) {
    case ReplicationRole::Standalone: return QStringLiteral("Stand-alone");
    case ReplicationRole::Primary: return QStringLiteral("Master");
    case ReplicationRole::Replica: return QStringLiteral("Slave");
    }
    return {};
}

std::vector<ReplicationFinding> judgeReplication(const Servers& servers)
{
    std::vector<ReplicationFinding> out;
    Servers tied;
    for (const ReplicationState& server : servers) {
        if (server.error) {
            out.push_back({Severity::Warning, Text::tr("The replication state of %1 is unknown: %2")
                                                  .arg(server.name, server.error->message)});
        } else if (server.role != ReplicationRole::Standalone) {
            tied.push_back(server);
        }
    }
    const auto primaries =
        std::ranges::count(tied, ReplicationRole::Primary, &ReplicationState::role);
    if (!tied.empty() && primaries != 1) {
        out.push_back(
            {Severity::Error,
             primaries == 0
                 ? Text::tr("There is no primary, so the replicas receive no settings")
                 : Text::tr(
                       "There are %1 primaries, and each overwrites the settings of its replicas")
                       .arg(primaries)});
        return out;
    }
    if (!isSame(tied, &ReplicationState::transport)) {
        out.push_back(
            {Severity::Error, Text::tr("Some servers replicate over HTTP and others over HTTPS")});
    }
    if (!isSame(tied, &ReplicationState::lockSeconds)) {
        out.push_back({Severity::Warning, Text::tr("The lock timeout differs between servers")});
    }
    const ReplicationState* primary = primaryOf(tied);
    for (const ReplicationState& server : tied) {
        if (server.role == ReplicationRole::Replica) {
            judgeTest(out, server, *primary);
            judgeTest(out, *primary, server);
            if (server.packageData != primary->packageData) {
                out.push_back(
                    {Severity::Warning, Text::tr("The package data on %1 differs from that on %2. "
                                                 "It is not replicated and must be copied")
                                            .arg(server.name, primary->name)});
            }
        }
    }
    return out;
}

std::vector<ReplicationStep> setUpSteps(const Servers& servers, const NodeId& primary)
{
    using Kind = ReplicationStep::Kind;
    const auto first = std::ranges::find(servers, primary, &ReplicationState::node);
    std::vector<ReplicationStep> steps;
    if (first == servers.end()) {
        return steps;
    }
    if (std::ranges::any_of(servers, [&primary](const ReplicationState& server) {
            return server.role == ReplicationRole::Primary && server.node != primary;
        })) {
        steps = takeApartSteps(servers); // never two primaries
    }
    steps.push_back(roleStep(*first, ReplicationRole::Primary));
    const auto eachReplica = [&](const auto& add) {
        for (const ReplicationState& server : servers) {
            if (server.node != primary) {
                add(server);
            }
        }
    };
    eachReplica([&](const ReplicationState& server) {
        steps.push_back(roleStep(server, ReplicationRole::Replica));
        steps.push_back(stepOf(Kind::AddPeer, server, *first));
        steps.push_back(stepOf(Kind::TestPeer, server, *first));
    });
    eachReplica([&](const ReplicationState& server) {
        steps.push_back(stepOf(Kind::AddPeer, *first, server));
        steps.push_back(stepOf(Kind::TestPeer, *first, server));
    });
    eachReplica([&](const ReplicationState& server) {
        if (server.packageData != first->packageData) {
            steps.push_back(stepOf(Kind::CopyData, server, *first));
        }
    });
    return steps;
}

std::vector<ReplicationStep> takeApartSteps(const Servers& servers)
{
    std::vector<ReplicationStep> steps;
    for (const auto role : {ReplicationRole::Replica, ReplicationRole::Primary}) {
        for (const ReplicationState& server : servers) {
            // A server whose role is unknown may be a replica.
            if ((server.error ? ReplicationRole::Replica : server.role) == role) {

                steps.push_back(roleStep(server, ReplicationRole::Standalone));
            }
        }
    }
    return steps;
}

} // namespace quorate::product
