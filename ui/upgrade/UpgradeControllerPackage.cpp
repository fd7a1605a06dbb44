// SPDX-License-Identifier: GPL-3.0-or-later
// The part of the wizard that reads a package and stages it.
#include "ui/upgrade/UpgradeController.h"

#include "core/procedure/plan/Planner.h"
#include "core/service/plan/SavedPlan.h"
#include "ui/upgrade/MethodChoice.h"

#include <QPointer>

#include <algorithm>

namespace quorate::ui {

void UpgradeController::choosePackage(const QString& path) { chooseFiles({.paths = {path}}); }

void UpgradeController::forgetPackage()
{
    dropFrom(Page::Package);
    m_package.reset();
    setBusy(false);
}

void UpgradeController::chooseFiles(const service::PackageRequest& files)
{
    dropFrom(Page::Package);
    m_paths = files.paths;
    m_package.reset();
    m_read = {0, 0};
    service::PackageRequest asked = files;
    if (m_preset.saved && m_preset.saved->package) {
        service::relocate(*m_preset.saved->package, files.paths);
        asked.planned = m_preset.saved->package;
        if (const auto present =
                service::checkPresent(*asked.planned, Text::tr("Select your copy of it"));
            !present) {
            setProblem(present.error());
            return;
        }
    }
    setBusy(true);
    const int generation = m_generation;
    // Ignore progress if the user leaves the wizard while a package is being read or staged.
    const auto progress = [this, self = QPointer(this), generation](qint64 done, qint64 total) {
        if (self && generation == m_generation) {
            m_read = {done, total};
            Q_EMIT stagingChanged();
        }
    };
    deliver(m_context.upgrades.inspectFiles(asked, m_cluster.status()->identity.id, progress,
                                            m_work.get_token()),
            this, [this, generation](Result<Package> package) {
                if (generation != m_generation) {
                    return;
                }
                if (!package) {
                    setProblem(package.error());
                    return;
                }
                if (const auto judged =
                        procedure::judgePackage(m_methods, *m_cluster.status()->snapshot, *package);
                    !judged && !isSavedPlan()) { // that is judged as a whole
                    setProblem(judged.error());
                    return;
                }
                m_package = *std::move(package);
                compareMethods();
                setBusy(false);
            });
}

void UpgradeController::beginWith(const QString& path, const QStringList& more)
{
    if (m_staging || (isSavedPlan() && !needsPackage())
        || (takesVendorFiles()
            && std::ranges::none_of(m_methods, &procedure::Procedure::needsPackage))) {
        return;
    }
    beginWithFile();
    chooseFiles({.paths = QStringList(path) + more});
}

void UpgradeController::enterStaging()
{
    m_staged = m_staged || std::ranges::all_of(m_plan->order, [this](const NodeId& node) {
                   return holdsPackage(*this, node);
               });
    if (m_cluster.status()->practice) {
        startStaging();
    }
}

void UpgradeController::startStaging()
{
    if (m_staging || m_staged || !m_plan || !m_package) {
        return;
    }
    m_staging = true;
    m_problem.reset();
    m_stagingStop = {};
    const auto listener = [this, self = QPointer(this)](const platform::StagingProgress& progress) {
        if (self) { // staging can outlive the wizard
            m_progress[progress.node] = progress;
            Q_EMIT stagingChanged();
        }
    };
    deliver(m_context.upgrades.stage(m_plan->cluster.id, *m_package, m_plan->order, listener,
                                     m_stagingStop.get_token()),
            this,
            [this](Result<std::vector<StagedPackage>> outcome) { onStaged(std::move(outcome)); });
    Q_EMIT changed();
}

void UpgradeController::stopStaging() { m_stagingStop.request_stop(); }

void UpgradeController::onStaged(Result<std::vector<StagedPackage>> outcome)
{
    m_staging = false;
    if (outcome) {
        m_staged = true;
    } else if (outcome.error().kind != ErrorKind::Cancelled) {
        m_problem = outcome.error();
    }
    Q_EMIT stagingChanged();
    Q_EMIT changed();
}

} // namespace quorate::ui
