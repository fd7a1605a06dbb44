// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Machine.h"

namespace quorate::run::detail {

/// Questions about a plan and where a run is in it; no changes.
const procedure::PlanStep& stepAt(const procedure::Plan& plan, int index);
bool takesAway(const procedure::PlanStep& step);
/// What this step is or, of a gate, lets begin until the next one, drains its node and no more.
bool drainsOnly(const procedure::Plan& plan, int index);
bool isInstall(const procedure::PlanStep& step);
bool takesBackup(const procedure::PlanStep& step);
std::optional<TimePoint> deadlineOf(const procedure::Plan& plan, const RunState& state);
std::vector<NodeId> stillToLeave(const procedure::Plan& plan, const RunState& state,
                                 const NodeId& leaving);
std::vector<NodeId> doneNodes(const procedure::Plan& plan, const RunState& state);
/// What a person has left out of a run whose steps are over, so that it has not reached its end:
/// "node-3 not upgraded".
QStringList leftOut(const procedure::Plan& plan, const RunState& state);
/// False when a person has left out the last look for this node's updates before the current step.
bool areUpdatesLookedFor(const procedure::Plan& plan, const RunState& state, const NodeId& node);
/// The version that a node must be on when it comes back at this step; nullopt: any (not upgraded
/// yet).
std::optional<Version> expectedVersion(const procedure::Plan& plan, const RunState& state,
                                       const NodeId& node);
/// The node before which a wished pause takes effect.
std::optional<NodeId> nextToLeave(const procedure::Plan& plan, const RunState& state);
QString keyOf(const RunState& state, const procedure::PlanStep& step);
QString verbOf(const procedure::PlanStep& step);

/// Texts of the reasons why a run waits for a person (Attention.cpp).
Attention attentionFor(const procedure::Plan& plan, const RunState& state, const QString& code,
                       const QString& what, std::optional<Error> error = {});

} // namespace quorate::run::detail
