// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/check/Checks.h"
#include "core/service/connection/ClusterRegistryImpl.h"
#include "core/service/coordinator/StoppedRun.h"
#include "core/service/work/Consents.h"

namespace quorate::service {

/// Enforces the admission (Admission.h) when a run is started, with fresh checks. Also verifies the
/// package, and that the plan still fits. Sends no act.
class RunAdmission final : public QObject {
public:
    /// Called right after the last check, without returning to the event loop.
    using Begin = std::function<Result<RunId>(const StartRequest&, std::optional<Package>)>;
    RunAdmission(Context& context, ClusterRegistryImpl& registry, Pool& pool, const RunBook& book,
                 Begin begin, EndRun end)
        : m_context(context)
        , m_registry(registry)
        , m_pool(pool)
        , m_book(book)
        , m_begin(std::move(begin))
        , m_end(std::move(end))
    {}
    [[nodiscard]] Async<RunId> start(StartRequest request);
    /// For a scheduled run that is due: the checks that block or warn now. A Conflict error while
    /// other work is under way.
    [[nodiscard]] Async<procedure::Inspection> repeat(const RunId& id, const StartRequest& request);

private:
    struct Examined {
        procedure::Plan plan{};
        std::optional<Package> package{};
        std::vector<procedure::CheckResult> checks{}; ///< incomplete if one of them blocks
        std::vector<quorum::Problem> problems{};
        QStringList findings{}; ///< what the overrides cover
    };
    enum class Occasion { Request, ScheduledStart };
    [[nodiscard]] Async<Examined> examine(const StartRequest& request, Occasion occasion);
    [[nodiscard]] Result<void> checkNoneActive(const ClusterId& cluster,
                                               bool replacesIt = false) const;
    [[nodiscard]] Result<Consents> judgeAnswers(const StartRequest& request,
                                                const Admission& admission) const;
    [[nodiscard]] Result<void> judgeRequest(const StartRequest& request);
    void verifyPackage(const StartRequest& request, Occasion occasion,
                       const Resolver<Examined>& out);
    void runChecks(const StartRequest& request, Occasion occasion, std::optional<Package> package,
                   const Resolver<Examined>& out);
    void beginIfAdmitted(const StartRequest& request, const std::optional<Package>& package,
                         const Async<Admission>& admitted, const Resolver<RunId>& out);

    Context& m_context;
    ClusterRegistryImpl& m_registry;
    Pool& m_pool;
    const RunBook& m_book;
    Begin m_begin;
    EndRun m_end;
};

} // namespace quorate::service
