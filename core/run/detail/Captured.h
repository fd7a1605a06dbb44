// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Queries.h"

namespace quorate::run::detail {

/// Where a step gets a captured value from: the latest step that captured it on the same node, or
/// else on any node.
struct ValueSource {
    StepId key{};                   ///< in RunState::values
    std::optional<QString> value{}; ///< nullopt: it is missing
    bool wasSkipped = false;        ///< the conditions of all steps that capture it were not met
};
ValueSource sourceOf(const procedure::Plan& plan, const RunState& state, int index,
                     const QString& id);

/// The first value that the current step needs and does not have; empty if there is none.
QString missingValue(const procedure::Plan& plan, const RunState& state);
/// The value that has to come with ConfirmDone now.
std::optional<procedure::ValueSpec> valueAsked(const procedure::Plan& plan, const RunState& state);

/// Fills the values that are known at this step into a text.
Text withValues(const procedure::Plan& plan, const RunState& state, int index, Text text);
/// The act of the current step, with its values as variables.
Act actWithValues(const procedure::Plan& plan, const RunState& state);
std::vector<CapturedValue> capturedValues(const procedure::Plan& plan, const RunState& state);

} // namespace quorate::run::detail
