// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/KnownClusters.h"

#include "core/domain/PlatformFacts.h"
#include "core/net/TrustStore.h"
#include "core/service/cluster/Account.h"
#include "core/service/cluster/Instances.h"

#include <algorithm>

namespace quorate::service {
namespace {

using store::ClusterProfile;

bool tellsItsId(const ClusterProfile& profile) { return factsOf(profile.file.platform).tellsItsId; }

/// Whether the cluster is known to respond at this address, however it was first connected.
bool answersAt(const ClusterProfile& profile, const QString& address)
{
    return !address.isEmpty()
           && (profile.server == address
               || std::ranges::any_of(profile.file.nodes, [&](const ClusterFileNode& node) {
                      return serverText(node.address) == address;
                  }));
}

bool sharesNode(const ClusterProfile& one, const ClusterProfile& other)
{
    return std::ranges::any_of(one.file.nodes, [&other](const ClusterFileNode& node) {
        return std::ranges::find(other.file.nodes, node) != other.file.nodes.end();
    });
}

/// A best guess without the cluster's own id. A cluster connected from a file or by an earlier
/// version has no `server`. It is matched by its node addresses, which another site may also use.
bool isAtSamePlace(const ClusterProfile& known, const ClusterProfile& found)
{
    // Hosts can be edited, and the id stays that of the first ones.
    const bool hasSameNodes = factsOf(known.file.platform).hasEditableHosts
                                  ? clusterIdOf(known.file) == clusterIdOf(found.file)
                                        && givenUnit(known.file) == givenUnit(found.file)
                                  : known.id == clusterIdOf(found.file);
    if (known.file.platform != found.file.platform || !tellsItsId(known)) {
        return known.file.platform == found.file.platform && hasSameNodes;
    }
    return answersAt(known, found.server) || answersAt(found, known.server)
           || ((known.server.isEmpty() || found.server.isEmpty()) && hasSameNodes
               && known.file.caPem == found.file.caPem);
}

bool isSame(const ClusterProfile& known, const ClusterProfile& found)
{
    if (!tellsItsId(known) || !tellsItsId(found)) {
        return isAtSamePlace(known, found);
    }
    if (!known.ownId.isEmpty() && !found.ownId.isEmpty()) {
        // A clone of a cluster has the same id, but different nodes and a different address.
        return known.ownId == found.ownId
               && (isAtSamePlace(known, found) || sharesNode(known, found));
    }
    return isAtSamePlace(known, found) && known.file.caPem == found.file.caPem;
}

QString placeOf(const ClusterProfile& profile)
{
    if (!factsOf(profile.file.platform).usesSsh) {
        return profile.server.isEmpty() ? serverText(profile.file.nodes.front().address)
                                        : profile.server;
    }
    QStringList hosts;
    std::ranges::transform(profile.file.nodes, std::back_inserter(hosts), &ClusterFileNode::name);
    return hosts.join(u' ');
}

const ClusterProfile* firstOf(const std::vector<ClusterProfile>& known, const ClusterProfile& found,
                              bool (*fits)(const ClusterProfile&, const ClusterProfile&))
{
    const auto first =
        std::ranges::find_if(known, [&](const ClusterProfile& each) { return fits(each, found); });
    return first == known.end() ? nullptr : &*first;
}

} // namespace

QString serverText(const QUrl& address)
{
    QString path = address.path();
    while (path.endsWith(QLatin1Char('/'))) {
        path.chop(1);
    }
    return QStringLiteral("https://%1%2")
        .arg(net::hostPortText(address.host().toLower(), address.port(443)), path);
}

const ClusterProfile* knownAs(const std::vector<ClusterProfile>& known, const ClusterProfile& found)
{
    return firstOf(known, found, isSame);
}

const ClusterProfile* meantBy(const std::vector<ClusterProfile>& known, const ClusterProfile& found)
{
    return firstOf(known, found, isAtSamePlace);
}

ClusterId freeId(const std::vector<ClusterProfile>& known, const ClusterProfile& found)
{
    // Other clusters are recognised by the id that their addresses give.
    const ClusterId& wanted = found.file.id;
    if (!wanted.isEmpty() && factsOf(found.file.platform).hasEditableHosts
        && std::ranges::find(known, wanted, &ClusterProfile::id) == known.end()) {
        return wanted;
    }
    const ClusterId usual = clusterIdOf(found.file);
    ClusterId id = usual;
    for (int number = 2; std::ranges::find(known, id, &ClusterProfile::id) != known.end();
         ++number) {
        id.value = QStringLiteral("%1-%2").arg(usual.value).arg(number);
    }
    return id;
}

const ClusterProfile* reachedBy(const std::vector<ClusterProfile>& known, const ClusterFile& file)
{
    const QString server = serverText(file.nodes.front().address);
    const ClusterProfile* only = nullptr;
    for (const ClusterProfile& each : known) {
        if (each.file.platform == file.platform && each.file.name == file.name
            && each.file.caPem == file.caPem && answersAt(each, server)) {
            if (only != nullptr) {
                return nullptr;
            }
            only = &each;
        }
    }
    return only;
}

bool isDefaultName(const ClusterFile& file, const QString& name)
{
    return factsOf(file.platform).hasDefinitions
           && std::ranges::any_of(file.nodes, [&](const ClusterFileNode& node) {
                  return name
                         == clusterKindOf(file.system.id, file.settings) + u'@' + node.id.value;
              });
}

bool isNameOf(const ClusterFile& file, const QString& name)
{
    return name == file.name || isDefaultName(file, name);
}

Result<const ClusterProfile*> called(const std::vector<ClusterProfile>& known,
                                     const QString& reference)
{
    const ClusterProfile* only = nullptr;
    QStringList choices;
    const auto isExact = [&reference](const ClusterProfile& each) {
        return each.id.value == reference || each.file.name == reference;
    };
    const bool hasExact = std::ranges::any_of(known, isExact);
    for (const ClusterProfile& each : known) {
        if (hasExact ? isExact(each) : isDefaultName(each.file, reference)) {
            only = &each;
            choices.append(QStringLiteral("%1 (%2, %3, %4)")
                               .arg(each.id.value, each.file.name, placeOf(each),
                                    toString(each.file.environment)));
        }
    }
    if (choices.size() > 1) {
        return fail(
            ErrorKind::Validation, QStringLiteral("several-clusters"),
            Text::tr("%1 clusters are named \"%2\": %3")
                .arg(choices.size())
                .arg(reference, choices.join(QStringLiteral("; "))),
            Text::tr("Specify the cluster by its id, which is the first word of each entry"));
    }
    return only;
}

DistinctNames::DistinctNames(ClusterRegistry& clusters)
{
    for (const ClusterId& id : clusters.clusters()) {
        ++m_uses[clusters.isPolled(id) ? clusters.service(id)->status()->identity.name
                                       : clusters.profile(id)->file.name];
    }
}

QString DistinctNames::of(const ClusterIdentity& identity) const
{
    return m_uses.value(identity.name) > 1
               ? QStringLiteral("%1, %2").arg(identity.name, identity.address)
               : identity.name;
}

QString distinctName(ClusterRegistry& clusters, const ClusterIdentity& identity)
{
    return DistinctNames(clusters).of(identity);
}

} // namespace quorate::service
