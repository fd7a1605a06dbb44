// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Journal.h"
#include "core/run/Machine.h"

namespace quorate::run {

/// The secrets that a run has captured. Its state and its journal have a placeholder for each, so
/// no report, alert or run record can contain one. Only commands and the list of values get them.
class RunSecrets {
public:
    RunSecrets(Journal& journal, const procedure::Plan& plan, const RunState& state);

    [[nodiscard]] Result<void> load();
    /// Call it before the run takes the event. Fails if a new secret cannot be stored.
    [[nodiscard]] Result<void> hideIn(RunEvent& happened);
    [[nodiscard]] Act revealed(Act act) const;
    void revealIn(RunView& view) const;

private:
    using Capture = std::pair<StepId, QString>;

    [[nodiscard]] Result<void> hideInOutput(RunEvent& happened, OperationStatus& status);
    [[nodiscard]] std::optional<Capture> captureBy(const RunEvent& happened) const;
    [[nodiscard]] const procedure::PlanStep* stepOf(const Capture& capture) const;
    [[nodiscard]] bool isSecret(const Capture& capture) const;
    [[nodiscard]] Result<QString> placeholderFor(const QString& secret);
    [[nodiscard]] QString hidden(QString text) const;
    [[nodiscard]] QString revealed(QString text) const;

    Journal& m_journal;
    const procedure::Plan& m_plan;
    const RunState& m_state;
    QStringList m_values;
};

} // namespace quorate::run
