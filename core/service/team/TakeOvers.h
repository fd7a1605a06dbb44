// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/plan/RecordedPlan.h"
#include "core/service/run/RunService.h"
#include "core/service/team/OtherRuns.h"

namespace quorate::service {

struct Context;

/// The operator's decisions about a TakeOverOffer.
struct TakeOverRequest {
    QStringList accepted{}; ///< must have the offer's `differencesId`, if there are differences
    QStringList hostsOff{}; ///< must have its `silentPeer`
    QStringList overrides{};
    std::function<void(const Text&)> onProgress = [](const Text&) {};
    std::stop_token stop{}; ///< has no effect once the previous coordinator is being locked out
};

/// What an operator must know before continuing a colleague's run.
struct TakeOverOffer {
    OtherRunPtr run{};
    procedure::Plan plan{}; ///< with this computer's name for the cluster, and its paths
    std::vector<procedure::Difference> differences{};
    QString differencesId{}; ///< changes with the plan
    NodeId silentPeer{};     ///< the host of a pair that does not respond
    TextList notices{};

    /// Precondition errors "plan-differs" and "peer-not-confirmed".
    [[nodiscard]] Result<void> allows(const TakeOverRequest& request) const;
};

/// Continues a colleague's run as a new run (docs/adr/0021-take-over.md).
class TakeOvers final : public QObject {
public:
    using Begin = std::function<Result<RunId>(const RunId&, const StartRequest&)>;
    TakeOvers(Context& context, Begin begin)
        : m_context(context)
        , m_begin(std::move(begin))
    {}

    /// Changes nothing. An empty `id` means the cluster's unfinished run.
    [[nodiscard]] Async<TakeOverOffer> examine(ClusterService& cluster, const RunId& id);
    /// Waits for the lease to expire, raises the epoch and begins the run. Fails with "lease-held"
    /// if the lease is renewed instead, and like `allows` and RunRecords::raiseEpoch.
    [[nodiscard]] Async<RunId> start(const TakeOverOffer& offer, const TakeOverRequest& request);

private:
    class Attempt;
    [[nodiscard]] Result<OtherRunPtr> candidate(const ClusterStatus& status, const RunId& id) const;
    [[nodiscard]] Result<TakeOverOffer> offerFor(ClusterService& cluster, const OtherRunPtr& other,
                                                 const QByteArray& planText) const;

    Context& m_context;
    Begin m_begin;
};

} // namespace quorate::service
