// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/StepEffects.h"
#include "core/run/Queries.h"

namespace quorate::run::detail {

/// What a run waits for. A new code is journalled, so that other processes see it.
struct Wait {
    QString code{};
    Text text{};
    TextList added{};
    /// A text is given once, although each node reports a problem of the whole cluster.
    void add(const Wait& more)
    {
        code += (code.isEmpty() ? QString() : QStringLiteral(",")) + more.code;
        if (!added.contains(more.text)) {
            added.append(more.text);
            text = Text::join({text, more.text}, "; ");
        }
    }
};
/// The code of a wait for a responsive node's next poll.
inline constexpr QLatin1String kRefreshing("refreshing");

const StepProgress& progressAt(const RunState& state, int index);
/// Whether the plan may work on nodes that are down.
bool repairsNodes(const procedure::Plan& plan);
/// What the operator's overrides cover on this node, or on all nodes (core/quorum/Overrides.h).
QStringList overridesFor(const RunState& state, const std::optional<NodeId>& node = {});
/// What overriding this check at the present pause would cover.
QStringList coveredAtPause(const RunState& state, const QString& check,
                           const std::optional<NodeId>& node);
bool isAtFailedHook(const procedure::Plan& plan, const RunState& state);
/// The node to which an override would apply now; nullopt: all.
std::optional<NodeId> nodeOfOverride(const procedure::Plan& plan, const RunState& state);
/// Whether nothing but checks and waits is left, so that every repair must have taken effect.
bool isWorkOver(const procedure::Plan& plan, const RunState& state);
/// The steps that have concerned the node since it was last back, the current one first.
std::vector<int> stepsOfHold(const procedure::Plan& plan, const RunState& state,
                             const NodeId& node);
/// Whether a hook has begun the turn that this step belongs to. It may have taken the node out of
/// a load balancer, so the turn is finished before anything else.
bool isBetweenHooks(const procedure::Plan& plan, const RunState& state, int index);
/// Whether the current step has ended and the next one has not begun.
bool isBetweenSteps(Stage stage);
/// True if this step is a drain, or a gate after which only a drain takes the node away (up to the
/// next gate).
bool drainsOnly(const procedure::Plan& plan, int index);
/// The nodes that an install step upgrades: its own, or all of them in a spread or at cluster
/// level.
std::vector<NodeId> installedBy(const procedure::Plan& plan, const procedure::PlanStep& step);
/// Whether the plan was made for nodes that report no version.
bool isVersionUnverified(const procedure::Plan& plan);
/// Which of the run's nodes were not last seen on its target version; empty if all were.
Wait offTarget(const procedure::Plan& plan, const RunState& state);
/// Whether a cancelled run still carries out this step.
bool isWantedWhenCancelling(const procedure::Plan& plan, const RunState& state, int index,
                            bool restores = true);
/// Whether the step depends on what its node reports.
bool hasCondition(const procedure::PlanStep& step);
/// True if an earlier step of this node's turn was meant to move the leader's role away from it.
bool followsHandover(const procedure::Plan& plan, int index);
/// The hosts whose kind is not the planned one. One that has lost a service may look like a healthy
/// host of a lesser kind. A non-voter may be promoted.
TextList changedKinds(const procedure::Plan& plan, const RunState& state);
std::optional<TimePoint> deadlineOf(const procedure::Plan& plan, const RunState& state,
                                    const Turn& turn);
/// The furthest step that any turn has come to; -1 before the start.
int lastStepReached(const RunState& state);
std::vector<NodeId> stillToLeave(const procedure::Plan& plan, const RunState& state,
                                 const NodeId& leaving);
std::vector<NodeId> doneNodes(const procedure::Plan& plan, const RunState& state);
/// What a run has left undone at its end because a person skipped steps, as clauses.
TextList leftOut(const procedure::Plan& plan, const RunState& state);
/// False if a person skipped this node's last update check before the current step.
bool areUpdatesLookedFor(const procedure::Plan& plan, const RunState& state, const NodeId& node);
/// The version that a node must be on when it comes back at this step; nullopt: any (not upgraded
/// yet).
std::optional<Version> expectedVersion(const procedure::Plan& plan, const RunState& state,
                                       const NodeId& node);
/// The node that has to return to service before a requested pause takes effect.
std::optional<NodeId> nodeAtWork(const procedure::Plan& plan, const RunState& state);
/// Why there is no current status of the node: it is silent, or has not been polled again yet.
Wait whyNoStatus(const RunState& state, const NodeId& node);
/// The node before which a requested pause takes effect; nullopt: before the next step.
std::optional<NodeId> nextToLeave(const procedure::Plan& plan, const RunState& state);
QString keyOf(const RunState& state, const procedure::PlanStep& step);
Text listOfNodes(const std::vector<NodeId>& nodes);
/// The name of the step's node, or else of the cluster.
QString placeOf(const procedure::Plan& plan, const procedure::PlanStep& step);

} // namespace quorate::run::detail
