// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/simulate/Driver.h"

#include <array>
#include <span>

namespace quorate::simulate {

inline constexpr std::array kFaultKinds{
    FaultKind::NeverReturns,      FaultKind::ReturnsOld,   FaultKind::VerifyFails,
    FaultKind::OperationFails,    FaultKind::Unreachable,  FaultKind::DiskFull,
    FaultKind::PeerDies,          FaultKind::LeaderMoves,  FaultKind::AnswerLost,
    FaultKind::CoordinatorKilled, FaultKind::JobLost,      FaultKind::NotServing,
    FaultKind::CannotStart,       FaultKind::LosesService, FaultKind::NoOutput};
/// The faults that can occur in a run of this plan. Only a system definition has jobs, and only
/// some of its procedures capture values.
[[nodiscard]] std::span<const FaultKind> faultKindsOf(const procedure::Plan& plan);
/// Whether the cluster could report the fault. No plan can guard against one that it could not.
[[nodiscard]] bool isObservable(const procedure::Plan& plan, FaultKind kind);
inline constexpr Millis kLastingShort = Seconds(90);
inline constexpr Millis kLastingLong = std::chrono::minutes(20);

/// The plan as the model can carry it out. Model nodes take the vendor's time, and cannot produce
/// values that match a procedure's patterns. The run begins when its window opens.
[[nodiscard]] procedure::Plan forModel(procedure::Plan plan);

/// Up to this many nodes every single fault at every step is tried.
constexpr std::size_t kEnumeratedNodesMax = 7;

/// One scenario for each relevant fault at each step. `records` is the record count of the
/// fault-free run.
std::vector<Scenario> singleFaults(const procedure::Plan& plan, quint64 seed, int records);
/// Cancels the run as each step is reached, and again while that step is at work.
std::vector<Scenario> cancels(const procedure::Plan& plan, quint64 seed);
/// Adds the scenarios that kill the coordinator before and after each record.
void addKills(std::vector<Scenario>& scenarios, quint64 seed, int records);
/// Up to `faultsMax` faults anywhere.
Scenario sampled(const procedure::Plan& plan, quint64 seed, int faultsMax, int records);
/// Keeps `count` evenly spaced scenarios.
void thinOut(std::vector<Scenario>& scenarios, int count);

} // namespace quorate::simulate
