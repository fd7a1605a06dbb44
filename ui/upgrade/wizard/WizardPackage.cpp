// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/upgrade/wizard/WizardPackage.h"

#include "core/service/plan/SavedPlan.h"

#include <QPointer>

namespace quorate::ui {

void WizardPackage::read(const service::PackageRequest& files, const ClusterId& cluster,
                         const std::stop_token& stop)
{
    m_paths = files.paths;
    m_read = {0, 0};
    if (files.planned) {
        if (const auto present =
                service::checkPresent(*files.planned, Text::tr("Select your copy of it"));
            !present) {
            Q_EMIT failed(present.error());
            return;
        }
    }
    const auto listener = [this, self = QPointer(this), stop](qint64 done, qint64 total) {
        if (self && !stop.stop_requested()) {
            m_read = {done, total};
            Q_EMIT progressed();
        }
    };
    deliver(m_upgrades.inspectFiles(files, cluster, listener, stop), this,
            [this, stop](const Result<Package>& package) {
                if (!stop.stop_requested()) {
                    Q_EMIT package ? verified(*package) : failed(package.error());
                }
            });
}

} // namespace quorate::ui
