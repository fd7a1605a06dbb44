// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/plan/Planner.h"
#include "core/simulate/Scenarios.h"
#include "core/system/Definition.h"

#include <map>

namespace quorate::test {

inline const run::detail::Guards kAll; ///< every guard is on

/// Both plans of tests/unit/run in every size: 1 to 7 nodes. With two voters none may ever leave:
/// such a run ends at its first gate.
const std::vector<procedure::Plan>& simulatedPlans();

/// A plan for each procedure of each shipped system definition, on three nodes, or on two where an
/// owner is the only rule, unless it requires another number. Ends the program if one cannot be
/// made.
const std::vector<procedure::Plan>& systemPlans();
using OnPlanned = std::function<void(const procedure::Plan&, const procedure::Procedure&,
                                     const ClusterSnapshot&, const procedure::PlanOptions&)>;
/// Those that can be planned for about this many nodes; nullopt: all, each for its usual number.
std::vector<procedure::Plan> systemPlansFor(std::optional<int> nodes,
                                            const OnPlanned& onPlanned = {});

/// One for each procedure of a definition, or why it is invalid or cannot be planned.
std::vector<Result<procedure::Plan>> plansOfSystem(const systems::Definition& system);

/// kubeadm's upgrade and patch, with three control planes and this value of `batch`.
std::vector<procedure::Plan> batchPlans(int workers, const QString& batch,
                                        const OnPlanned& onPlanned = {});

/// A shipped rollback with one node down, or a restore or recovery with all nodes down.
procedure::Plan repairPlan(const QString& system, const QString& id);

/// What came of many simulated runs.
struct SimTally {
    int runs = 0;
    std::map<QString, int> ends; ///< phase, or the code of what it waits for → how often
    QString failure; ///< the first run that broke an invariant: how to have it again, and its
                     ///< trace; empty: none
};

/// The part of a proof that one of several processes does.
struct SimPart {
    int index = 0;
    int count = 1;
};

/// Draws plan after plan with up to three faults each, every third with a person who gives
/// commands. Ends at the first violation.
SimTally runSeeded(quint64 seed, int runs);
/// Every fault kind on every node at every step, and a killed coordinator at every record.
SimTally runEverySingleFault(const procedure::Plan& plan, SimPart part = {});

/// The end of a trace, the violations, and how the run ended.
QString describeOutcome(const simulate::Outcome& outcome);

} // namespace quorate::test
