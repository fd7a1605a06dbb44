// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace quorate {

/// Static facts that hold for every cluster of a platform. Each platform declares them in its own
/// folder (core/platform/NAME/Facts.h), and the build collects them. What can be automated is
/// queried from the connected cluster instead (platform::Capabilities).
struct PlatformFacts {
    const char* server = "node"; ///< what answers at a node's address; a stable word
    const char* title = ""; ///< "Kubernetes": for a cluster whose system has no name of its own
    /// Its clusters report their own id, and are identified by that id and their address. Other
    /// clusters are identified by their node addresses.
    bool tellsItsId = false;
    /// Credentials for such a cluster often grant more than their holder realises, so changes must
    /// be enabled first.
    bool isReadOnlyAtFirst = false;
    /// A drain moves pods to other nodes, and the drained node keeps voting.
    bool drainMovesPods = false;
    bool listsWorkloads = false; ///< with namespace and image; others have services
    /// Default port when only a host name is given; 0: one address is not enough to connect.
    int nodePort = 0;
    /// Its nodes are reached through ssh, which signs in. Quorate keeps no account for them.
    bool usesSsh = false;
    bool hasDefinitions = false;   ///< a cluster names its system definition, and has its settings
    bool hasEditableHosts = false; ///< a cluster stays the same one when its hosts are edited
    /// A cluster offers only the actions and tasks of its system. The rest is hidden, not disabled.
    bool offersTasks = false;
    bool takesVendorFiles = false; ///< instead of a signed package
    bool keepsRunRecords = false;  ///< on the hosts, for other consoles (docs/run-record.md)
    bool backsUpByAction = false;  ///< from the node's own data, and without encryption
    /// Its endpoints and certificate files are found on the hosts, not at the nodes' addresses.
    bool findsCertificates = false;
    bool testsLinks = false;           ///< each node tests its connections to the others
    bool checksOwnSpace = false;       ///< its procedures know how much disk space they need
    bool listsUpdatesOnDemand = false; ///< no poll will find updates by itself
};

/// All platforms in this build, by the names used in cluster files, plans and the store.
const QStringList& platformNames();
/// Returns the defaults (all flags false) for an unknown platform.
const PlatformFacts& factsOf(const QString& platform);

} // namespace quorate
