// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/Pool.h"
#include "core/service/connection/ClusterRegistryImpl.h"
#include "core/service/plan/UpgradeService.h"

#include <map>

namespace quorate::service {

class HostReadings;

/// The built-in procedures, then those of the system definitions, then those in
/// `<home>/procedures`.
struct ProcedureLibrary {
    std::vector<procedure::Procedure> procedures{};
    std::vector<Error> errors{};            ///< from files that were skipped
    std::map<ProcedureId, Error> refused{}; ///< its id is ambiguous, or its system unfinished
    std::map<ProcedureId, Error> invalid{}; ///< by the id that the file was meant to have
    QString onlySystem{};                   ///< if set, the other definitions were not read

    [[nodiscard]] const procedure::Procedure* find(const ProcedureId& id) const;
    /// The procedure, or why nothing can be planned with it.
    [[nodiscard]] Result<const procedure::Procedure*> usable(const ProcedureId& id) const;
};
/// Reading all definitions is slow, so with `systemId` the others are left out if they cannot
/// matter.
[[nodiscard]] ProcedureLibrary readProcedures(const Context& context, const QString& systemId = {});

class UpgradeServiceImpl final : public UpgradeService {
    Q_OBJECT
public:
    UpgradeServiceImpl(Context& context, ClusterRegistryImpl& registry, Pool& pool);

    [[nodiscard]] std::vector<procedure::Procedure> procedures(SystemKind system) const override;
    [[nodiscard]] std::vector<Error> procedureErrors() const override { return library().errors; }
    [[nodiscard]] Async<Package> inspect(QString path, std::optional<ClusterId> cluster,
                                         std::function<void(qint64, qint64)> progress,
                                         std::stop_token stop) override;
    [[nodiscard]] Async<Package> inspectFiles(const PackageRequest& request,
                                              std::optional<ClusterId> cluster,
                                              std::function<void(qint64, qint64)> progress,
                                              std::stop_token stop) override;
    [[nodiscard]] Async<std::vector<procedure::CheckResult>> check(PlanRequest request) override;
    [[nodiscard]] Async<procedure::Plan> plan(PlanRequest request) override;
    [[nodiscard]] Async<std::vector<procedure::Method>>
    compare(const PlanRequest& request) override;
    [[nodiscard]] Async<UpdateSurvey> updates(const ClusterId& cluster,
                                              bool refreshesIndex) override;
    [[nodiscard]] Async<Admission> admit(procedure::Plan plan,
                                         std::vector<procedure::CheckResult> checks,
                                         std::stop_token stop) override;
    [[nodiscard]] Async<simulate::Summary> simulate(procedure::Plan plan, simulate::Options options,
                                                    std::stop_token stop) override;
    [[nodiscard]] Async<std::vector<StagedPackage>> stage(ClusterId cluster, Package package,
                                                          std::vector<NodeId> nodes,
                                                          platform::StagingListener listener,
                                                          std::stop_token stop) override;

private:
    /// Loaded on first use: most command-line calls and GUI startup need no procedures.
    [[nodiscard]] const ProcedureLibrary& library(const QString& system = {}) const;
    [[nodiscard]] const ProcedureLibrary& libraryFor(ClusterService& cluster,
                                                     const ProcedureId& wanted) const;
    [[nodiscard]] Result<ClusterService*> serviceOf(const ClusterId& id);

    Context& m_context;
    ClusterRegistryImpl& m_registry;
    Pool& m_pool;
    mutable std::optional<ProcedureLibrary> m_library;
    std::weak_ptr<HostReadings> m_readings; ///< lives while any call of `updates` is under way
};

/// Reads and verifies the package of a plan again, on the pool.
[[nodiscard]] Async<Package> inspectPlanned(Pool& pool, Context& context,
                                            const ClusterRegistryImpl& registry,
                                            const procedure::PlanPackage& planned,
                                            const ClusterId& cluster);
Error unknownCluster(const ClusterId& id);

} // namespace quorate::service
