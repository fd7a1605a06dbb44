// SPDX-License-Identifier: GPL-3.0-or-later
// The part of UpgradeController behind the Method page.
#include "ui/upgrade/UpgradeController.h"

#include <algorithm>

namespace quorate::ui {

QString UpgradeController::parameter(const procedure::ParameterSpec& spec) const
{
    const auto found = m_parameters.find(spec.id);
    return found == m_parameters.end() ? spec.defaultValue : found->second;
}

void UpgradeController::setParameter(const QString& id, const QString& value)
{
    m_parameters[id] = value;
    dropFrom(Page::Checks);
    Q_EMIT changed();
}

const procedure::Procedure* UpgradeController::method() const
{
    const auto found = std::ranges::find_if(
        m_methods, [this](const procedure::Procedure& each) { return each.id == m_method; });
    return found == m_methods.end() ? nullptr : &*found;
}

void UpgradeController::chooseMethod(const ProcedureId& id)
{
    if (m_method != id) {
        m_method = id;
        m_parameters.clear();
        dropFrom(Page::Checks);
        Q_EMIT changed();
    }
}

void UpgradeController::setWindow(const procedure::Window& window)
{
    m_window = window;
    dropFrom(Page::Checks);
    Q_EMIT changed();
}

const procedure::Method* UpgradeController::comparisonOf(const ProcedureId& id) const
{
    const auto found = std::ranges::find(m_comparison, id, &procedure::Method::id);
    return found == m_comparison.end() ? nullptr : &*found;
}

/// A comparison that fails is left out. The checks report the same cause with its remedy.
void UpgradeController::compareMethods()
{
    service::PlanRequest asked = request();
    asked.package = m_package;
    asked.window = {};
    deliver(
        m_context.upgrades.compare(asked), this,
        [this, number = ++m_comparisons](const Result<std::vector<procedure::Method>>& methods) {
            if (number == m_comparisons) {
                m_comparison = methods.value_or(std::vector<procedure::Method>());
                Q_EMIT changed();
            }
        });
}

QString UpgradeController::whyNotMethod() const
{
    const procedure::Procedure* chosen = method();
    if (chosen == nullptr) {
        return tr("Choose a method first.");
    }
    const auto target =
        std::ranges::find(chosen->parameters, chosen->targetFrom, &procedure::ParameterSpec::id);
    if (target != chosen->parameters.end() && parameter(*target).trimmed().isEmpty()) {
        return tr("Enter the version to install first.");
    }
    if (m_window.latestEnd
        && *m_window.latestEnd
               <= std::max(m_window.earliestStart.value_or(TimePoint()), m_context.clock.now())) {
        return tr("The maintenance window must end after it starts, and in the future.");
    }
    return {};
}

} // namespace quorate::ui
