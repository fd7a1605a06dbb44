// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/simulate/Simulate.h"

#include "core/simulate/Scenarios.h"

#include <algorithm>

namespace quorate::simulate {

QString toString(FaultKind kind)
{
    switch (kind) {
    case FaultKind::NeverReturns: return QStringLiteral("never-returns");
    case FaultKind::ReturnsOld: return QStringLiteral("returns-old");
    case FaultKind::VerifyFails: return QStringLiteral("verify-fails");
    case FaultKind::OperationFails: return QStringLiteral("operation-fails");
    case FaultKind::Unreachable: return QStringLiteral("unreachable");
    case FaultKind::DiskFull: return QStringLiteral("disk-full");
    case FaultKind::PeerDies: return QStringLiteral("peer-dies");
    case FaultKind::LeaderMoves: return QStringLiteral("leader-moves");
    case FaultKind::AnswerLost: return QStringLiteral("answer-lost");
    case FaultKind::CoordinatorKilled: return QStringLiteral("coordinator-killed");
    case FaultKind::JobLost: return QStringLiteral("job-lost");
    case FaultKind::NoOutput: return QStringLiteral("no-output");
    }
    return {};
}

namespace {

/// True if another voter fails by itself. The run's margin then says nothing about the plan.
bool hitsBystander(const Scenario& scenario)
{
    return std::ranges::any_of(
        scenario.faults, [](const Fault& fault) { return fault.kind == FaultKind::PeerDies; });
}

class Tally {
public:
    explicit Tally(const procedure::Plan& plan)
        : m_plan(plan)
    {}

    void add(const Scenario& scenario, const Outcome& outcome)
    {
        ++m_summary.runs;
        m_summary.succeeded += outcome.phase == run::RunPhase::Succeeded ? 1 : 0;
        m_summary.waitedForPerson += run::isEnded(outcome.phase) ? 0 : 1;
        m_summary.failed += outcome.phase == run::RunPhase::Failed ? 1 : 0;
        m_summary.marginLowestWithFaults =
            std::min(m_summary.marginLowestWithFaults, outcome.marginLowest);
        if (!hitsBystander(scenario)) {
            m_summary.marginLowest = std::min(m_summary.marginLowest, outcome.marginLowest);
        }
        if (outcome.phase == run::RunPhase::Succeeded) {
            m_durations.push_back(outcome.duration);
        }
        for (const QString& invariant : outcome.violations) {
            keep(invariant, scenario);
        }
    }

    void start(const Outcome& plain)
    {
        m_summary.durationExpected = plain.duration;
        m_summary.marginLowest = plain.marginLowest;
        m_summary.marginLowestWithFaults = plain.marginLowest;
    }

    void differs(const Scenario& scenario) { keep(QStringLiteral("resume-differs"), scenario); }

    Summary finish()
    {
        std::ranges::sort(m_durations);
        if (!m_durations.empty()) {
            m_summary.durationP90 = m_durations[(m_durations.size() - 1) * 9 / 10];
        }
        Text margin = Text::tr("Lowest fault tolerance: %1");
        if (m_plan.hasOutage()) {
            margin = Text::tr("Lowest fault tolerance outside the planned outage: %1");
        } else if (std::ranges::count(m_plan.steps, procedure::Span::Spread,
                                      &procedure::PlanStep::span)
                   > 0) {
            margin = Text::tr("Fault tolerance is not simulated while the product upgrades its "
                              "nodes automatically");
        } else if (!m_plan.order.empty() && m_summary.marginLowest == 0) {
            margin = Text::tr("Lowest fault tolerance: %1, while a node is out of service");
        }
        const auto found = m_summary.violations.size();
        m_summary.sentence =
            Text::sentences({Text::tr("Simulated %n runs with injected faults",
                                      "Simulated %n run with injected faults", m_summary.runs),
                             found == 0 ? Text::tr("No safety violations were found")
                                        : Text::tr("%n safety violations were found",
                                                   "%n safety violation was found", found),
                             margin.arg(m_summary.marginLowest)});
        return m_summary;
    }

private:
    /// Keeps the shortest violation of each kind.
    void keep(const QString& invariant, Scenario scenario)
    {
        static const run::detail::Guards all;
        scenario.traced = true;
        Violation violation{invariant, scenario.seed,
                            Driver(m_plan, all, scenario).run().trace.join(QLatin1Char('\n'))};
        const auto known =
            std::ranges::find(m_summary.violations, invariant, &Violation::invariant);
        if (known == m_summary.violations.end()) {
            m_summary.violations.push_back(std::move(violation));
        } else if (violation.trace.size() < known->trace.size()) {
            *known = std::move(violation);
        }
    }

    const procedure::Plan& m_plan;
    Summary m_summary;
    std::vector<Millis> m_durations;
};

Summary atPlanSpeed(Summary summary, double speed)
{
    if (speed > 1) {
        for (Millis* time : {&summary.durationExpected, &summary.durationP90}) {
            *time = Millis(static_cast<qint64>(static_cast<double>(time->count()) / speed));
        }
    }
    return summary;
}

} // namespace

Summary simulate(const procedure::Plan& asked, const Options& options, std::stop_token stop)
{
    static const run::detail::Guards all;
    const procedure::Plan plan = forModel(asked);
    Tally tally(plan);
    const Outcome plain = Driver(plan, all, Scenario{.seed = options.seed}).run();
    tally.start(plain);
    std::vector<Scenario> scenarios;
    if (options.enumerate && plan.order.size() <= kEnumeratedNodesMax) {
        scenarios = singleFaults(plan, options.seed, plain.records);
    }
    if (static_cast<int>(scenarios.size()) > options.runs) {
        thinOut(scenarios, options.runs);
    }
    std::mt19937_64 seeds(options.seed);
    while (static_cast<int>(scenarios.size()) < options.runs) {
        scenarios.push_back(sampled(plan, seeds(), options.faultsMax, plain.records));
    }
    for (const Scenario& scenario : scenarios) {
        if (stop.stop_requested()) {
            break;
        }
        const Outcome outcome = Driver(plan, all, scenario).run();
        tally.add(scenario, outcome);
        const bool onlyKilled = std::ranges::all_of(scenario.faults, [](const Fault& fault) {
            return fault.kind == FaultKind::CoordinatorKilled;
        });
        if (onlyKilled && (outcome.phase != plain.phase || outcome.essence != plain.essence)) {
            tally.differs(scenario);
        }
    }
    return atPlanSpeed(tally.finish(), asked.speed);
}

} // namespace quorate::simulate
