// SPDX-License-Identifier: GPL-3.0-or-later
// The simulated operator: does the manual steps and gives commands.
#include "core/simulate/Driver.h"

#include "core/simulate/ModelJobs.h"

#include <algorithm>

namespace quorate::simulate {
namespace {

/// Time until a person confirms a manual step. Longer than the restart that the step may involve.
constexpr Millis kHandTime = std::chrono::minutes(4);

} // namespace

bool Driver::waits() const
{
    return m_state.phase == run::RunPhase::Paused
           || (m_state.stage == run::Stage::Ask && !isDoneByHand());
}

/// Manual steps are not simulated where they may replace an act on a package, because the model
/// cannot tell their outcome.
bool Driver::isDoneByHand() const
{
    return (!m_plan.package || m_cluster.hasDefinition()) && m_state.stage == run::Stage::Ask
           && m_state.phase != run::RunPhase::Paused;
}

/// Starts the manual work as soon as the step asks for it. A coordinator restart neither stops nor
/// repeats it.
void Driver::workByHand()
{
    if (!isDoneByHand()) {
        return;
    }
    const procedure::PlanStep& asked =
        run::planOf(m_plan, m_state).steps[static_cast<std::size_t>(m_state.current)];
    if (m_workedOn != m_state.current) {
        trace((asked.takesVoterAway ? QStringLiteral("a person works on %1")
                                    : QStringLiteral("a person attends to %1"))
                  .arg(asked.node ? asked.node->value : QStringLiteral("the cluster")));
        m_cluster.doByHand(asked, m_now);
    }
    if (asked.node && asked.closesObligation) {
        m_cluster.uncordon(*asked.node, m_now); // undone by hand where it cannot be automated
    }
    m_workedOn = m_state.current;
    if (!m_confirming) {
        m_confirming = true;
        push(m_now + kHandTime, Work::Confirm);
    }
}

void Driver::giveCommand()
{
    m_thinking = false;
    const std::vector<run::CommandOffer> offers = run::offersOf(m_plan, m_state);
    if (offers.empty()) {
        return;
    }
    ++m_commands;
    const run::CommandOffer& chosen = offers[m_random() % offers.size()];
    trace(QStringLiteral("a person says: %1").arg(run::toString(chosen.command)));
    if (chosen.command == run::RunCommand::RetryStep) {
        ModelJobs(m_cluster).allowRerun();
    }
    give(chosen.command);
}

void Driver::give(run::RunCommand command)
{
    const std::vector<run::CommandOffer> offers = run::offersOf(m_plan, m_state);
    const auto offer = std::ranges::find(offers, command, &run::CommandOffer::command);
    std::optional<QString> value;
    if (offer != offers.end() && offer->asks) {
        value = modelValue(
            offer->asks->id,
            run::planOf(m_plan, m_state).steps[static_cast<std::size_t>(m_state.current)].node);
    }
    feed(run::event::Commanded{command, QStringLiteral("simulator"), value});
}

} // namespace quorate::simulate
