// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/detail/Conditions.h"

#include "core/domain/Hooks.h"
#include "core/procedure/NodeTargets.h"
#include "core/run/detail/Captured.h"
#include "core/run/detail/Timing.h"

#include <algorithm>

namespace quorate::run::detail {

using procedure::When;

bool Conditions::skip(const Text& why)
{
    m_flow.finishStep(StepState::Skipped, why);
    m_flow.nextStep();
    return false;
}

/// `whyItWasSkipped` is for older journals, in which a missing fact skipped the step.
bool Conditions::lacks(const Text& what, const Text& whyItWasSkipped)
{
    if (m_state.engine < EngineVersion::NeedsFacts) {
        return skip(whyItWasSkipped);
    }
    const Text missing = what.arg(m_own->node.value);
    // A node that is still starting may report it in a moment.
    if (m_own->self.state == NodeState::Ready
        || m_flow.now() - m_state.stageSince >= lookLimit(m_plan) / 2) {
        m_flow.pause(PauseReason::FactMissing, missing);
    } else {
        m_flow.waitFor({QStringLiteral("fact"), missing});
    }
    return false;
}

bool Conditions::isNotOnTarget()
{
    Version version = m_own->self.version;
    if (repairsNodes(m_plan) && m_own->self.state == NodeState::NotReady) {
        return true; // what a failed node last ran says nothing about what is installed
    }
    if (version.isNull() && m_state.engine >= EngineVersion::NeedsFacts
        && m_flow.progress().attempts == 0) {
        // A service that this run has stopped reports no version, and some systems never do.
        const bool isExpected = isHeld(m_state, m_own->node) || isVersionUnverified(m_plan);
        if (!isExpected || !m_plan.sourceVersions.contains(m_own->node)) {
            return lacks(Text::tr("%1 does not report its version"), {});
        }
        version = m_plan.sourceVersions.at(m_own->node);
    }
    // An action that failed half-way can leave the new version running, with its work unfinished.
    if (version == targetOf(m_plan, m_own->node)
        && (commandIn(m_step.act) == nullptr || m_flow.progress().attempts == 0)) {
        m_flow.progress().onTarget = true;
        return skip(Text::tr("The node is already running %1").arg(version.toString()));
    }
    return true;
}

bool Conditions::meetsWhen()
{
    const NodeSelf& self = m_own->self;
    switch (m_step.when) {
    case When::Always:
    case When::Undoing: return true; // Flow::nextStep passes over it otherwise
    case When::UpdatesAvailable: {
        const Text none = Text::tr("No updates are available");
        if (!self.updatesAvailable.value_or(false)
            && !areUpdatesLookedFor(m_plan, m_state, *m_step.node)) {
            return skip(Text::tr("The check for updates was skipped")); // the run ends as failed
        }
        return self.updatesAvailable
                   ? *self.updatesAvailable || skip(none)
                   : lacks(Text::tr("%1 does not report whether updates are available"), none);
    }
    case When::RebootNeeded: {
        const Text none = Text::tr("No restart is needed");
        return self.rebootNeeded
                   ? *self.rebootNeeded || skip(none)
                   : lacks(Text::tr("%1 does not report whether it needs a reboot"), none);
    }
    case When::NotOnTarget: return isNotOnTarget();
    case When::Leader: return self.leader || skip(Text::tr("The node is not the leader"));
    case When::RestartedSinceGate: {
        const Text none = Text::tr("There is no new restart to wait for");
        const auto atGate = m_state.bootIdAtGate.find(*m_step.node);
        if (atGate == m_state.bootIdAtGate.end()) {
            return skip(none);
        }
        return atGate->second != self.bootId
               || (self.bootId.isEmpty() ? lacks(Text::tr("%1 does not report a boot ID"), none)
                                         : skip(none));
    }
    }
    return true;
}

bool Conditions::meetsFact(const QString& name, bool wanted)
{
    if (name.isEmpty() || m_flow.progress().attempts > 0) {
        return true;
    }
    const auto found = m_own->self.facts.find(name);
    if (found == m_own->self.facts.end()) {
        return lacks(Text::tr("%2 does not report the fact \"%1\"").arg(name), {});
    }
    return procedure::isAffirmative(found->second) == wanted
           || skip((wanted ? Text::tr("\"%1\" is false on this node")
                           : Text::tr("\"%1\" is true on this node"))
                       .arg(name));
}

bool Conditions::hasValues()
{
    if (const QString& id = m_step.data.onlyIf; !id.isEmpty()) {
        const ValueSource source = sourceOf(m_plan, m_state, m_state.current, id);
        if (source.value ? !procedure::isAffirmative(*source.value) : source.wasSkipped) {
            return skip(Text::tr("Not needed"));
        }
    }
    if (const auto missing = valueAsked(m_plan, m_state); missing && m_flow.guards().values) {
        m_flow.pause(PauseReason::ValueMissing, missing->title);
        return false;
    }
    return true;
}

bool Conditions::areMet()
{
    if (m_step.closesObligation) {
        const auto found =
            std::ranges::find(m_state.obligations, *m_step.closesObligation, &ObligationView::id);
        if (found != m_state.obligations.end() && !found->openedAt) {
            return skip(Text::tr("No cleanup is needed"));
        }
    }
    if (isHook(m_step.act)
        && isHookSkipped(*commandIn(m_step.act), overridesFor(m_state, m_step.node))) {
        m_flow.openObligation(m_state.current);
        m_flow.progress().result = Text::tr("Overridden");
        m_flow.closeObligation(StepState::Skipped);
        return false;
    }
    if (m_step.isProof
        && m_state.steps[static_cast<std::size_t>(m_state.current) - 1].state != StepState::Done) {
        return skip(Text::tr("There is nothing to verify"));
    }
    if (m_step.kind == procedure::StepKind::WaitBack && m_step.node
        && m_state.nodeOut == m_step.node) {
        return true; // always wait for a node that we took out
    }
    if (!hasCondition(m_step) || m_state.conditionWaived) {
        return hasValues();
    }
    if (m_own == nullptr) {
        const NodeRecord* record = m_state.live.snapshot->node(*m_step.node);
        if (repairsNodes(m_plan) && m_step.when == When::NotOnTarget
            && m_step.kind == procedure::StepKind::Manual && record != nullptr && record->error
            && record->attemptedAt >= m_state.stageSince) {
            return hasValues();
        }
        m_flow.waitFor(whyNoStatus(m_state, *m_step.node));
        return false;
    }
    return meetsFact(m_step.data.ifFact, true) && meetsFact(m_step.data.unlessFact, false)
           && meetsWhen() && hasValues();
}

} // namespace quorate::run::detail
