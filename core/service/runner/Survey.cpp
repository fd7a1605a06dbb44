// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/runner/Survey.h"

#include "core/run/HostChecks.h"

#include <QUuid>

namespace quorate::service {

Async<procedure::Inspection> Survey::answer(const run::effect::Inspect& effect,
                                            const procedure::Plan& plan, int step,
                                            const Inspect& inspect)
{
    if (effect.survey.empty()) {
        return inspect(effect.request);
    }
    const QString round = QUuid::createUuid().toString(QUuid::Id128);
    for (const NodeId& node : effect.survey) {
        if (!m_begun.contains(node)) {
            procedure::InspectionRequest request = run::inspectionFrom(plan, node, step);
            request.isRepeat = effect.request.isRepeat;
            request.variables[run::kCheckRound] = round;
            m_begun.emplace(node, inspect(request));
        }
    }
    return m_begun.extract(effect.request.node).mapped();
}

} // namespace quorate::service
