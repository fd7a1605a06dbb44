// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/simulate/Driver.h"

namespace quorate::simulate {

/// The simulated operator, who does the manual steps and gives commands.
class Operator {
public:
    explicit Operator(Driver& driver)
        : m_driver(driver)
    {}

    void workByHand();
    void giveCommand();                 ///< one of those offered, at random
    void give(run::RunCommand command); ///< if it is offered, and with the value that it asks for

private:
    Driver& m_driver;
    const procedure::Plan& m_plan = m_driver.m_plan;
    const run::RunState& m_state = m_driver.m_state;
};

} // namespace quorate::simulate
