// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Session.h"

/// What the commands that change a cluster have in common.
namespace quorate::ctl {

inline const OptionSpec kYesOption{"--yes", "", Text::tr("do it without asking")};
inline const OptionSpec kConfirmOption{
    "--confirm", "NAME", Text::tr("the node's or cluster's name, for destructive acts on production")};
inline const OptionSpec kDryRunOption{"--dry-run", "",
                                          Text::tr("have the cluster check it; save nothing")};

/// Previews the change, asks for confirmation unless --yes is given, runs it and ends the session.
void carryOut(Session& session, service::ClusterService& cluster, const service::Change& change);
/// The same for a single act on the whole cluster.
void actOnCluster(Session& session, const Act& act);

} // namespace quorate::ctl
