// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/simulate/Operator.h"

#include "core/simulate/ModelJobs.h"
#include "core/simulate/ModelSteps.h"

#include <algorithm>

namespace quorate::simulate {
namespace {

/// Time until a person confirms a manual step. Longer than the restart that the step may involve.
constexpr Millis kHandTime = std::chrono::minutes(4);

} // namespace

/// Starts the manual work as soon as the step asks for it. A coordinator restart neither stops nor
/// repeats it.
void Operator::workByHand()
{
    if (!m_driver.isDoneByHand()) {
        return;
    }
    const procedure::PlanStep& asked =
        run::planOf(m_plan, m_state).steps[static_cast<std::size_t>(m_state.current)];
    if (m_driver.m_workedOn != m_state.current) {
        m_driver.trace((asked.takesVoterAway ? QStringLiteral("a person works on %1")
                                             : QStringLiteral("a person attends to %1"))
                           .arg(asked.node ? asked.node->value : QStringLiteral("the cluster")));
        ModelSteps(m_driver.m_cluster).doByHand(asked, m_driver.m_now);
    }
    if (asked.node && asked.closesObligation) {
        m_driver.m_cluster.uncordon(*asked.node,
                                    m_driver.m_now); // undone by hand where it cannot be automated
    }
    m_driver.m_workedOn = m_state.current;
    if (!m_driver.m_confirming) {
        m_driver.m_confirming = true;
        m_driver.push(m_driver.m_now + kHandTime, Driver::Work::Confirm);
    }
}

void Operator::giveCommand()
{
    m_driver.m_thinking = false;
    std::vector<run::CommandOffer> offers = run::offersOf(m_plan, m_state);
    // An override gives up an invariant on purpose.
    std::erase_if(offers, [](const run::CommandOffer& offer) { return !offer.check.isEmpty(); });
    if (offers.empty()) {
        return;
    }
    ++m_driver.m_commands;
    const run::CommandOffer& chosen = m_driver.m_scenario.onlyContinues
                                          ? offers.front()
                                          : offers[m_driver.m_random() % offers.size()];
    m_driver.trace(QStringLiteral("a person says: %1").arg(run::toString(chosen.command)));
    if (chosen.command == run::RunCommand::RetryStep) {
        ModelJobs(m_driver.m_cluster)
            .allowRerun(m_state.batch.isOpen ? std::optional(m_state.batchNode) : std::nullopt);
    }
    give(chosen.command);
}

void Operator::give(run::RunCommand command)
{
    const std::vector<run::CommandOffer> offers = run::offersOf(m_plan, m_state);
    const auto offer = std::ranges::find(offers, command, &run::CommandOffer::command);
    std::optional<QString> value;
    if (offer != offers.end() && offer->asks) {
        value = modelValue(
            offer->asks->id,
            run::planOf(m_plan, m_state).steps[static_cast<std::size_t>(m_state.current)].node);
    }
    m_driver.feed(run::event::Commanded{command, QStringLiteral("simulator"), value});
}

} // namespace quorate::simulate
