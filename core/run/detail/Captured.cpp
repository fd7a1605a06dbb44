// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/detail/Captured.h"

#include "core/procedure/Parameters.h"
#include "core/run/detail/Progress.h"

#include <QRegularExpression>

#include <algorithm>

namespace quorate::run::detail {

using procedure::Plan;
using procedure::PlanStep;
using procedure::ValueSpec;

namespace {

ValueSpec specOf(const Plan& plan, const QString& id)
{
    const auto found = std::ranges::find(plan.values, id, &ValueSpec::id);
    return found == plan.values.end() ? ValueSpec{id, id} : *found;
}

/// Whether the step only quotes the value, which may be empty anyway. It is then not worth typing.
bool doesWithout(const Plan& plan, const RunState& state, int index, const QString& id)
{
    const PlanStep& step = stepAt(plan, index);
    return state.engine >= EngineVersion::Verifies && step.kind == procedure::StepKind::Manual
           && step.data.uses.contains(id)
           && procedure::valueProblem(specOf(plan, id), {}).isEmpty();
}

} // namespace

ValueSource sourceOf(const Plan& plan, const RunState& state, int index, const QString& id)
{
    std::vector<int> own;
    std::vector<int> all;
    for (int earlier = index - 1; earlier >= 0; --earlier) {
        if (stepAt(plan, earlier).data.capture == id) {
            all.push_back(earlier);
            if (stepAt(plan, earlier).node == stepAt(plan, index).node) {
                own.push_back(earlier);
            }
        }
    }
    ValueSource source{.key = StepId{id}, .wasSkipped = true};
    for (const int earlier : own.empty() ? all : own) {
        const StepProgress& progress = state.steps[static_cast<std::size_t>(earlier)];
        source.key = stepAt(plan, earlier).id;
        if (progress.state != StepState::Skipped || progress.leftOut
            || state.values.contains(source.key)) {
            source.wasSkipped = false;
            break;
        }
    }
    if (const auto found = state.values.find(source.key); found != state.values.end()) {
        source.value = found->second;
    }
    return source;
}

QString missingValue(const Plan& plan, const RunState& state)
{
    const procedure::StepData& data = stepAt(plan, state.current).data;
    if (!data.onlyIf.isEmpty() && !sourceOf(plan, state, state.current, data.onlyIf).value) {
        return data.onlyIf;
    }
    const auto found = std::ranges::find_if(data.uses, [&](const QString& id) {
        return !sourceOf(plan, state, state.current, id).value
               && !doesWithout(plan, state, state.current, id);
    });
    return found == data.uses.end() ? QString() : *found;
}

std::optional<ValueSpec> valueAsked(const Plan& plan, const RunState& state)
{
    const QString id = state.stage == Stage::Ask || state.stage == Stage::Value
                           ? stepAt(plan, state.current).data.capture
                       : state.stage == Stage::Look ? missingValue(plan, state)
                                                    : QString();
    return id.isEmpty() ? std::nullopt : std::optional(specOf(plan, id));
}

Text withValues(const Plan& plan, const RunState& state, int index, Text text)
{
    if (plan.values.empty() || state.steps.size() != plan.steps.size()) {
        return text;
    }
    procedure::ParameterValues known;
    for (const QString& id : procedure::detail::placeholdersIn(text.english())) {
        if (const std::optional<QString> value = sourceOf(plan, state, index, id).value) {
            known[id] = *value;
        } else if (index <= state.current && doesWithout(plan, state, index, id)) {
            text = text.with(id, Text::tr("(not recorded)"));
        }
    }
    const QString node = QStringLiteral("{node}");
    const Text filled = procedure::detail::filledIn(text, known, node);
    // A placeholder inside an argument of `text` can only be filled in its English.
    const Text whole = procedure::detail::filledIn(Text(text.english()), known, node);
    return filled == whole ? filled : whole;
}

Act actWithValues(const Plan& plan, const RunState& state)
{
    const PlanStep& step = stepAt(plan, state.current);
    Act act = *step.act;
    if (auto* command = std::get_if<act::Command>(&act)) {
        for (const QString& id : step.data.uses) {
            command->variables[variableName(id)] =
                sourceOf(plan, state, state.current, id).value.value_or(QString());
        }
        for (const CapturedValue& each : capturedValues(plan, state)) {
            if (const QString all = QLatin1String("all-") + each.id;
                each.node && procedure::detail::usesValue(*command, all)) {
                command->variables[variableName(all)] +=
                    each.node->value + u' ' + each.value + u'\n';
            }
        }
    }
    return act;
}

std::vector<CapturedValue> capturedValues(const Plan& plan, const RunState& state)
{
    std::vector<CapturedValue> values;
    for (const auto& [key, value] : state.values) {
        const auto step = std::ranges::find(plan.steps, key, &PlanStep::id);
        const bool hasStep = step != plan.steps.end();
        const ValueSpec spec = specOf(plan, hasStep ? step->data.capture : key.value);
        values.push_back({spec.id, spec.title, hasStep ? step->node : std::nullopt, value});
    }
    return values;
}

} // namespace quorate::run::detail

namespace quorate::run {

std::optional<QString> valueIn(const procedure::Plan& plan, const procedure::PlanStep& step,
                               QString output)
{
    output.remove(u'\r');
    std::optional<QString> value;
    const QString lastLine = output.trimmed().section(u'\n', -1).trimmed();
    if (step.data.pattern.isEmpty() || procedure::isSecretPlaceholder(lastLine)) {
        value = lastLine;
    } else {
        const QRegularExpression pattern(step.data.pattern, QRegularExpression::MultilineOption);
        for (const QRegularExpressionMatch& match : pattern.globalMatch(output)) {
            value = match.captured(1).trimmed();
        }
    }
    const bool isValid =
        value && !output.trimmed().isEmpty()
        && procedure::valueProblem(detail::specOf(plan, step.data.capture), *value).isEmpty();
    return isValid ? value : std::nullopt;
}

} // namespace quorate::run
