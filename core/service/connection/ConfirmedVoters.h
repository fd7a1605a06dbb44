// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterSnapshot.h"

#include "core/base/Result.h"

/// Where nothing proves who votes, the operator may confirm that the nodes marked as voters are all
/// there are. The confirmation is stored with the cluster and is void once those nodes change.
namespace quorate::service {

struct Context;

struct VoterList {
    QStringList names{}; ///< sorted; empty if there is nothing to confirm
    QString mark{};      ///< identifies exactly these nodes (kVotersMark)
    Text confirmed{};    ///< by whom and when; empty if the list is not confirmed
    /// A single voter needs no confirmation, because it may never leave anyway.
    [[nodiscard]] bool needsConfirmation() const { return names.size() > 1 && confirmed.isEmpty(); }
};
/// The voters that the cluster only assumes. Empty if it proves them, if no node is in contact with
/// a majority, or if such nodes disagree.
[[nodiscard]] VoterList assumedVoters(const ClusterSnapshot& snapshot);

/// Saves the confirmation and logs it to the activity; empty `names` withdraws it. Errors:
/// Precondition "nothing-to-confirm", Validation "other-voters", Storage.
[[nodiscard]] Result<void> recordVoters(Context& context, const ClusterSnapshot& snapshot,
                                        const QStringList& names);
[[nodiscard]] Result<void> forgetVoters(Context& context, const ClusterId& cluster);
/// Lets a confirmation stand in for the missing proof, or voids it if the nodes have changed.
void applyConfirmedVoters(Context& context, const ClusterId& cluster, Observation& seen);

} // namespace quorate::service
