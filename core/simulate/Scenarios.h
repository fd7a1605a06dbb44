// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/simulate/Driver.h"

namespace quorate::simulate {

/// Up to this many nodes every single fault at every step is tried.
constexpr std::size_t kEnumeratedNodesMax = 7;

/// One scenario for each relevant fault at each step. `records` is the record count of the
/// fault-free run.
std::vector<Scenario> singleFaults(const procedure::Plan& plan, quint64 seed, int records);
/// The exhaustive proof: every fault on every node at every step, relevant or not, with short, long
/// and permanent variants where they differ. Also kills the coordinator at every record.
std::vector<Scenario> allSingleFaults(const procedure::Plan& plan, quint64 seed, int records);
/// Up to `faultsMax` faults anywhere.
Scenario sampled(const procedure::Plan& plan, quint64 seed, int faultsMax, int records);
/// Keeps `count` evenly spaced scenarios.
void thinOut(std::vector<Scenario>& scenarios, int count);

} // namespace quorate::simulate
