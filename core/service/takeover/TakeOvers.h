// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/run/RunService.h"
#include "core/service/takeover/TakeOverOffer.h"

namespace quorate::service {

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

    Context& m_context;
    Begin m_begin;
};

} // namespace quorate::service
