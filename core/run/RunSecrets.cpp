// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/RunSecrets.h"

#include "core/base/HiddenSecrets.h"
#include "core/procedure/Values.h"

#include <algorithm>

namespace quorate::run {

RunSecrets::RunSecrets(Journal& journal, const procedure::Plan& plan, const RunState& state)
    : m_journal(journal)
    , m_plan(plan)
    , m_state(state)
{}

Result<void> RunSecrets::load()
{
    return m_journal.secrets(m_state.id).map([this](const QStringList& all) { m_values = all; });
}

Result<void> RunSecrets::hideIn(RunEvent& happened)
{
    const auto replace = [this](QString& value) {
        return placeholderFor(value).map([&value](const QString& mark) { value = mark; });
    };
    if (auto* followed = std::get_if<event::Followed>(&happened.body)) {
        return followed->answer ? hideInOutput(happened, *followed->answer) : Result<void>();
    }
    if (auto* typed = std::get_if<event::Commanded>(&happened.body); typed && typed->value) {
        const auto capture = captureBy(happened);
        return capture && isSecret(*capture) ? replace(*typed->value) : Result<void>();
    }
    Result<void> kept;
    if (auto* start = std::get_if<event::Started>(&happened.body); start && start->inherited) {
        const std::set<StepId> known = std::exchange(start->inherited->secrets, {});
        for (auto& [step, value] : start->inherited->values) {
            if (kept && (known.contains(step) || isSecret({step, value}))) {
                kept = replace(value);
            }
        }
    }
    return kept;
}

Result<void> RunSecrets::hideInOutput(RunEvent& happened, OperationStatus& status)
{
    using State = OperationStatus::State;
    const QString filtered = status.output;
    const QString unfiltered = std::exchange(status.unfiltered, {});
    // A step that fails later, or still runs, has printed its secret all the same.
    const State state = std::exchange(status.state, State::Succeeded);
    status.output = unfiltered.isEmpty() ? filtered : unfiltered;
    const auto capture = captureBy(happened);
    status.output = hidden(filtered);
    const bool isHidden = capture && (isSecret(*capture) || captureBy(happened) != capture);
    status.state = state;

    // Without a pattern, the last line of such a step is no value, but its progress or its error.
    const procedure::PlanStep* step = capture ? stepOf(*capture) : nullptr;
    const bool hasPattern = step != nullptr && !step->data.pattern.isEmpty();
    if (isHidden && (state == State::Succeeded || hasPattern)) {
        const auto mark = placeholderFor(capture->second);
        if (!mark) {
            return fail(mark.error());
        }
        status.output = hidden(filtered).trimmed();
        // The run takes a placeholder in the last line, whatever the step's pattern is.
        if (state == State::Succeeded && status.output.section(u'\n', -1) != *mark) {
            status.output += u'\n' + *mark;
        }
    }
    if (status.error) {
        const QString message = status.error->message.english();
        if (const QString shown = hidden(message); shown != message) {
            status.message = status.error->message = shown;
        }
    }
    return {};
}

/// What the run would capture if it took this event, also in a step that it repeats.
std::optional<RunSecrets::Capture> RunSecrets::captureBy(const RunEvent& happened) const
{
    const auto captures = [](const procedure::PlanStep& step) {
        return !step.data.capture.isEmpty();
    };
    if (std::ranges::none_of(m_plan.steps, captures)) {
        return std::nullopt;
    }
    RunState before = m_state;
    if (std::holds_alternative<event::Followed>(happened.body)) {
        before.values.clear();
    }
    const Transition trial = run::step(m_plan, before, happened);
    for (const auto& [step, value] : trial.state.values) {
        if (!before.values.contains(step) || before.values.at(step) != value) {
            return Capture{step, value};
        }
    }
    return std::nullopt;
}

const procedure::PlanStep* RunSecrets::stepOf(const Capture& capture) const
{
    const auto step = std::ranges::find(m_plan.steps, capture.first, &procedure::PlanStep::id);
    return step == m_plan.steps.end() ? nullptr : &*step;
}

/// By its name, such as `join-token`, or by what it contains.
bool RunSecrets::isSecret(const Capture& capture) const
{
    const procedure::PlanStep* step = stepOf(capture);
    const QString name = step == nullptr ? capture.first.value : step->data.capture;
    const QString labelled = name + u'=' + capture.second;
    return procedure::isAffirmative(capture.second)
           && (hiddenSecrets(labelled) != labelled
               || hiddenSecrets(capture.second) != capture.second);
}

Result<QString> RunSecrets::placeholderFor(const QString& secret)
{
    if (!m_values.contains(secret)) {
        if (auto kept = m_journal.keepSecrets(m_state.id, m_values + QStringList{secret}); !kept) {
            return fail(std::move(kept).error());
        }
        m_values.append(secret);
    }
    return procedure::secretPlaceholder(m_values.indexOf(secret) + 1);
}

QString RunSecrets::hidden(QString text) const
{
    constexpr qsizetype kLengthMin = 4; // a shorter value would be found in words and numbers
    for (qsizetype at = 0; at < m_values.size(); ++at) {
        if (m_values[at].size() >= kLengthMin) {
            text.replace(m_values[at], procedure::secretPlaceholder(at + 1));
        }
    }
    return text;
}

QString RunSecrets::revealed(QString text) const
{
    for (qsizetype at = 0; at < m_values.size(); ++at) {
        text.replace(procedure::secretPlaceholder(at + 1), m_values[at]);
    }
    return text;
}

void RunSecrets::revealIn(RunView& view) const
{
    for (CapturedValue& each : view.values) {
        each.value = revealed(each.value);
    }
}

Act RunSecrets::revealed(Act act) const
{
    if (auto* command = std::get_if<act::Command>(&act)) {
        for (auto& [name, value] : command->variables) {
            value = revealed(value);
        }
    }
    return act;
}

} // namespace quorate::run
