// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/simulate/Simulate.h"

#include "core/simulate/Explain.h"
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
    case FaultKind::NotServing: return QStringLiteral("not-serving");
    case FaultKind::CannotStart: return QStringLiteral("cannot-start");
    case FaultKind::LosesService: return QStringLiteral("loses-service");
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
            keep(invariant, scenario, outcome.events);
        }
    }

    void start(const Scenario& scenario, const Outcome& plain)
    {
        for (const QString& invariant : plain.violations) {
            keep(invariant, scenario, plain.events);
        }
        m_summary.cannotSucceed = !plain.stop.isEmpty();
        if (m_summary.cannotSucceed) {
            m_summary.stop =
                Text::tr("Even without a fault, the simulated run does not succeed: %1")
                    .arg(plain.stop);
        } else if (plain.isCutShort) {
            m_summary.stop = Text::tr("The simulation covers only the first %1 of %2 steps")
                                 .arg(std::max(plain.step, 0), m_plan.steps.size());
        }
        m_summary.durationExpected = plain.duration;
        m_summary.marginLowest = plain.marginLowest;
        m_summary.marginLowestWithFaults = plain.marginLowest;
    }

    void differs(const Scenario& scenario) { keep(QStringLiteral("resume-differs"), scenario, 0); }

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
    /// Keeps the violation of each kind that has the fewest faults, and then the shortest run.
    void keep(const QString& invariant, Scenario scenario, qint64 events)
    {
        static const run::detail::Guards all;
        const std::pair size(scenario.faults.size(), events);
        const auto [simplest, isNew] = m_simplest.try_emplace(invariant, size);
        if (!isNew && simplest->second <= size) {
            return;
        }
        simplest->second = size;
        scenario.traced = true;
        std::erase_if(m_summary.violations,
                      [&](const Violation& each) { return each.invariant == invariant; });
        m_summary.violations.push_back(
            {invariant, scenario.seed,
             Driver(m_plan, all, scenario).run().trace.join(QLatin1Char('\n')),
             explain(m_plan, invariant, scenario)});
    }

    const procedure::Plan& m_plan;
    Summary m_summary;
    std::vector<Millis> m_durations;
    std::map<QString, std::pair<std::size_t, qint64>> m_simplest;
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

/// The work of one admission, in the units of costOfEvent. It takes about a second.
/// It is not a time limit, because the verdict must be the same on every computer.
constexpr qint64 kAdmissionWork = 20'000'000;

/// Each node reports on every other, and several decisions walk through all steps.
qint64 costOfEvent(const procedure::Plan& plan)
{
    const qint64 nodes = std::ssize(plan.sourceVersions);
    return 60 + 10 * nodes + 2 * nodes * nodes + std::ssize(plan.steps) / 2;
}

/// The run without a fault. The real cluster answers the checks; if the model cannot, they are
/// removed from `plan`.
Outcome runPlain(procedure::Plan& plan, const Scenario& scenario)
{
    static const run::detail::Guards all;
    Outcome plain = Driver(plan, all, scenario).run();
    if (plain.attention == QLatin1String("checks-failed")) {
        plan.checks.clear();
        plain = Driver(plan, all, scenario).run();
    }
    return plain;
}

std::vector<Scenario> observableSingleFaults(const procedure::Plan& plan, quint64 seed, int records)
{
    std::vector<Scenario> scenarios = singleFaults(plan, seed, records);
    std::erase_if(scenarios, [&plan](const Scenario& each) {
        return !isObservable(plan, each.faults.front().kind);
    });
    return scenarios;
}

} // namespace

Summary simulateForAdmission(const procedure::Plan& asked, const std::stop_token& stop)
{
    static const run::detail::Guards all;
    procedure::Plan plan = forModel(asked);
    const Scenario faultless{.eventsMax = kAdmissionWork / costOfEvent(plan)};
    const Outcome plain = runPlain(plan, faultless);
    Tally tally(plan);
    tally.start(faultless, plain);
    // Interruptions, and what the safeguards of every run find, test the engine and not the plan.
    std::vector<Scenario> scenarios = observableSingleFaults(plan, faultless.seed, 0);
    std::erase_if(scenarios, [&plain](const Scenario& each) {
        const Fault& fault = each.faults.front();
        return fault.step > plain.step || fault.kind == FaultKind::NotServing
               || fault.kind == FaultKind::CannotStart || fault.kind == FaultKind::LosesService;
    });
    qint64 eventsLeft = faultless.eventsMax - plain.events;
    thinOut(scenarios, static_cast<int>(std::min<qint64>(
                           std::ssize(scenarios), eventsLeft / std::max<qint64>(plain.events, 1))));
    for (Scenario& scenario : scenarios) {
        if (stop.stop_requested() || eventsLeft <= 0) {
            break;
        }
        scenario.eventsMax = eventsLeft;
        const Outcome outcome = Driver(plan, all, scenario).run();
        eventsLeft -= outcome.events;
        tally.add(scenario, outcome);
    }
    return atPlanSpeed(tally.finish(), asked.speed);
}

Summary simulate(const procedure::Plan& asked, const Options& options, std::stop_token stop)
{
    static const run::detail::Guards all;
    procedure::Plan plan = forModel(asked);
    const Scenario faultless{.seed = options.seed};
    const Outcome plain = runPlain(plan, faultless);
    Tally tally(plan);
    tally.start(faultless, plain);
    std::vector<Scenario> scenarios;
    if (options.enumerate && plan.order.size() <= kEnumeratedNodesMax) {
        scenarios = observableSingleFaults(plan, options.seed, plain.records);
    }
    if (static_cast<int>(scenarios.size()) > options.runs) {
        thinOut(scenarios, options.runs);
    }
    std::mt19937_64 seeds(options.seed);
    while (static_cast<int>(scenarios.size()) < options.runs) {
        scenarios.push_back(sampled(plan, seeds(), options.faultsMax, plain.records));
        std::erase_if(scenarios.back().faults,
                      [&plan](const Fault& fault) { return !isObservable(plan, fault.kind); });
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
