// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/work/Consents.h"
#include "core/service/work/Staging.h"
#include "core/service/work/WorkOrder.h"

#include <QPointer>

namespace quorate::service {

/// Takes one piece of work on one cluster from the request to its end. It is the only code that
/// starts a run. Drivers share nothing, so a process can have many. A run outlives its driver.
class WorkDriver final : public QObject {
    Q_OBJECT
public:
    enum class Stage : std::uint8_t {
        Idle,
        Planning,
        Checking,
        Consent, ///< waits for `proceed`
        Staging,
        Starting,
        Running,
        Rehearsed, ///< waits for `proceed`, which plans the work itself
        Ended
    };

    WorkDriver(ClusterService& cluster, UpgradeService& upgrades, RunService& runs,
               QObject* parent);
    ~WorkDriver() override;

    /// For a person: goes as far as Consent. Drops what an earlier order has found.
    void prepare(WorkOrder order);
    /// Without a person: goes to the end, with the answers that the order has.
    void carryOut(WorkOrder order);
    /// Stages if the order says so, and starts. After a refusal with a plan, it tries again.
    void proceed();
    void reset();

    /// What `proceed` goes by. After a change of the overrides, call `admit`.
    [[nodiscard]] Answers& answers() { return m_order.answers; }
    [[nodiscard]] const Answers& answers() const { return m_order.answers; }
    void admit();
    /// For what changes no step, such as the ticket, so that the checks and consents stay valid.
    void amend(const procedure::Plan& plan) { m_plan = plan; }

    [[nodiscard]] Stage stage() const { return m_stage; }
    [[nodiscard]] const std::optional<procedure::Plan>& plan() const { return m_plan; }
    /// Whether the plan is that of a rehearsal which the work needs first.
    [[nodiscard]] bool isRehearsingFirst() const { return m_rehearsal == Rehearsal::UnderWay; }
    /// Nullopt unless the order asked for them first, and they have ended.
    [[nodiscard]] const std::optional<std::vector<procedure::CheckResult>>& checks() const
    {
        return m_checks;
    }
    [[nodiscard]] bool checksBlock() const;
    [[nodiscard]] const Admission& admission() const { return m_admission; }
    [[nodiscard]] Consents consents() const; ///< as far as they are known; none without a plan
    [[nodiscard]] Staging& staging() { return m_staging; }
    [[nodiscard]] const Staging& staging() const { return m_staging; }

Q_SIGNALS:
    void changed();
    void awaitsConsent(); ///< once for each plan
    void started(const quorate::RunId& id);
    void ended(const quorate::service::WorkEnd& end);

private:
    enum class Rehearsal : std::uint8_t { None, UnderWay, Done };
    /// Calls `use` with the result unless the order was dropped meanwhile. An error is a refusal.
    template <typename T, typename Use>
    void after(Async<T> answer, Use use);
    void begin(WorkOrder order, bool isAttended);
    void takePracticePackage();
    void completeRequest();
    void enter(Stage stage);
    void makePlan();
    void onPlanned(const Result<procedure::Plan>& plan);
    void takePlan(const procedure::Plan& plan);
    void ask();
    void start();
    void followRun();
    void refuse(const Error& why);
    void end(const WorkEnd& end);
    [[nodiscard]] bool isRoutineScript() const;
    [[nodiscard]] bool refuseIfObstructed();
    [[nodiscard]] std::vector<procedure::CheckResult> checksThatCount() const;

    QPointer<ClusterService> m_cluster;
    ClusterId m_clusterId;
    UpgradeService& m_upgrades;
    RunService& m_runs;
    Staging m_staging;
    WorkOrder m_order;
    procedure::Work m_work; ///< as asked for
    bool m_isAttended = true;
    Stage m_stage = Stage::Idle;
    Rehearsal m_rehearsal = Rehearsal::None;
    std::optional<procedure::Plan> m_plan;
    std::optional<std::vector<procedure::CheckResult>> m_checks;
    Admission m_admission;
    RunId m_run;
    std::stop_source m_pending; ///< of the answers that are still wanted
};

/// A package that is not yet on the nodes must not block what comes before staging.
[[nodiscard]] bool isSettledByStaging(const procedure::CheckResult& result);

/// Carries out the order with a driver of its own. Resolves when the run has started.
[[nodiscard]] Async<RunId> startWork(ClusterService& cluster, UpgradeService& upgrades,
                                     RunService& runs, WorkOrder order);

} // namespace quorate::service
