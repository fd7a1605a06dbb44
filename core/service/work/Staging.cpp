// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/work/Staging.h"

#include <QPointer>

namespace quorate::service {

Staging::~Staging() { stop(); }

void Staging::begin(const Package& package, const procedure::Plan& plan)
{
    m_isStaging = true;
    m_stop = {};
    const auto listener = [this, self = QPointer(this)](const platform::StagingProgress& progress) {
        if (self) { // the upload can outlive this object
            m_progress[progress.node] = progress;
            Q_EMIT progressed();
        }
    };
    deliver(m_upgrades.stage(plan.cluster.id, package, plan.order, listener, m_stop.get_token()),
            this, [this](const Result<std::vector<StagedPackage>>& outcome) {
                m_isStaging = false;
                m_isStaged = outcome.has_value();
                Q_EMIT progressed();
                Q_EMIT ended(outcome ? std::nullopt : std::optional(outcome.error()));
            });
}

void Staging::forget()
{
    m_isStaged = false;
    m_progress.clear();
}

} // namespace quorate::service
