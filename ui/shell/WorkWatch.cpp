// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/WorkWatch.h"

#include "core/service/cluster/ClusterRegistry.h"
#include "core/service/run/RunService.h"
#include "ui/cluster/Practice.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/upgrade/UpgradePane.h"

#include <QGuiApplication>
#include <QTimer>

#include <algorithm>
#include <iterator>

namespace quorate::ui {

namespace {

constexpr Millis kStopLimit = Seconds(6); ///< a stopped act releases its lease within 5 s

/// Nodes that a run has taken out of service and not yet brought back.
QStringList nodesOut(const service::RunService& runs)
{
    QStringList names;
    for (const auto& view : runs.runs()) {
        if (view->nodeOut && !run::isEnded(view->phase)) {
            names.append(view->nodeOut->value);
        }
    }
    return names;
}

QStringList runningPracticeFolders(service::ClusterRegistry& clusters)
{
    QStringList folders;
    for (const ClusterId& id : clusters.clusters()) {
        const auto* cluster = clusters.service(id);
        if (cluster != nullptr && cluster->status()->practice
            && cluster->status()->nodesReachable > 0) {
            folders.append(practiceFolderOf(*cluster));
        }
    }
    folders.removeAll(QString());
    return folders;
}
} // namespace

WorkWatch::WorkWatch(const UiContext& context, QWidget* window)
    : QObject(window)
    , m_context(context)
    , m_window(window)
{
    connect(&context.runs, &service::RunService::runChanged, this, &WorkWatch::onRunChanged);
    connect(&context.clusters, &service::ClusterRegistry::clustersChanged, this,
            &WorkWatch::watchActs);
    watchActs();
}

void WorkWatch::watchActs()
{
    for (const ClusterId& id : m_context.clusters.clusters()) {
        if (auto* service = m_context.clusters.service(id)) {
            connect(service, &service::ClusterService::actChanged, this, &WorkWatch::onActChanged,
                    Qt::UniqueConnection);
        }
    }
}

bool WorkWatch::isRunUnderWay() const
{
    for (const auto& view : m_context.runs.runs()) {
        if (view->phase == run::RunPhase::Running || view->phase == run::RunPhase::Resuming
            || view->phase == run::RunPhase::Pausing || view->phase == run::RunPhase::Cancelling) {
            return true;
        }
    }
    return false;
}

bool WorkWatch::isActUnderWay() const { return !actsUnderWay().empty(); }

bool WorkWatch::isStaging() const
{
    const auto* pane = m_window->findChild<UpgradePane*>();
    return pane != nullptr && pane->isStaging();
}

std::vector<service::ActProgress> WorkWatch::actsUnderWay() const
{
    std::vector<service::ActProgress> acts;
    for (const ClusterId& id : m_context.clusters.clusters()) {
        if (const auto* service = m_context.clusters.service(id)) {
            std::ranges::copy(service->activeActs(), std::back_inserter(acts));
        }
    }
    return acts;
}

/// A paused run does not count as ended: it is waiting for the user, who must be notified.
void WorkWatch::onRunChanged(const RunId& id)
{
    const auto view = m_context.runs.view(id);
    if (view != nullptr && run::isEnded(view->phase)) {
        tellWhenNothingIsUnderWay();
    }
}

void WorkWatch::onActChanged(const service::ActProgress& progress)
{
    if (progress.ended) {
        quitWhenStopped();
        tellWhenNothingIsUnderWay();
    }
}

void WorkWatch::tellWhenNothingIsUnderWay()
{
    if (!isAnythingUnderWay()) {
        Q_EMIT workEnded();
    }
}

bool WorkWatch::asksAboutPractice()
{
    const QStringList folders = runningPracticeFolders(m_context.clusters);
    if (m_quits || folders.isEmpty() || isAnythingUnderWay() || qApp->isSavingSession()) {
        return false;
    }
    m_context.dialogs.choose(
        {.title = Text::tr("%n practice clusters are still running",
                           "A practice cluster is still running", folders.size())
                      .translated(),
         .text = tr("Practice nodes keep running on this computer after you quit, unless you stop "
                    "them. You can start them again under Cluster > Practice clusters."),
         .options = {tr("Quit without stopping"), tr("Stop and quit")}},
        [this, folders](int option) {
            if (option >= 0) {
                stopPracticeAndQuit(option == 0 ? QStringList() : folders);
            }
        });
    return true;
}

void WorkWatch::stopPracticeAndQuit(QStringList folders)
{
    if (folders.isEmpty()) {
        m_quits = true;
        Q_EMIT quitWanted();
        return;
    }
    Q_EMIT message(tr("Stopping…"));
    const QString folder = folders.takeFirst();
    deliver(runPractice(folder, {QStringLiteral("down")}, this), this,
            [this, folders](const Result<QString>& stopped) {
                if (stopped) {
                    stopPracticeAndQuit(folders);
                } else {
                    Q_EMIT message({});
                    m_context.dialogs.showError(stopped.error(), {});
                }
            });
}
/// Asks first while anything is under way.
void WorkWatch::quit()
{
    if (asksAboutPractice()) {
        return;
    }
    if (!isAnythingUnderWay()) {
        Q_EMIT quitWanted();
        return;
    }
    const bool run = isRunUnderWay();
    const auto acts = actsUnderWay();
    const auto any = [&acts](auto what) { return std::ranges::any_of(acts, what); };
    QStringList consequence{tr("Work already sent to a node continues there.")};
    if (run) {
        consequence << tr(
            "At the next start, Quorate checks every node and offers to resume the run.");
        if (const QStringList out = nodesOut(m_context.runs); !out.isEmpty()) {
            consequence << Text::tr("Until then, %1 may stay drained and serve no users.")
                               .arg(Text::list(out))
                               .translated();
        }
    }
    if (any([](const auto& act) { return act.canStop && !act.byHand; })) {
        consequence << tr("A drain stops where it is, and its node accepts no new work until you "
                          "return it to service.");
    }
    if (any([](const auto& act) { return act.byHand; })) {
        consequence << tr("Quorate stops monitoring manual work on nodes.");
    }
    if (any([](const auto& act) { return !act.canStop; })) {
        consequence << tr("An action that cannot be stopped continues unmonitored. No other change "
                          "is possible for up to 3 minutes.");
    }
    if (isStaging()) {
        consequence << tr("Staging of the package stops. You can resume it later.");
    }
    if (!runningPracticeFolders(m_context.clusters).isEmpty()) {
        consequence << tr("Practice clusters keep running.");
    }
    const bool act = !acts.empty();
    if (!run && !act) {
        confirmQuit(tr("A package is being staged"), consequence);
        return;
    }
    consequence << tr("To let the work continue, close the window instead.");
    confirmQuit(run ? act ? tr("A run and an action are in progress") : tr("A run is in progress")
                    : tr("An action is in progress"),
                consequence);
}

void WorkWatch::confirmQuit(const QString& why, const QStringList& consequence)
{
    m_context.dialogs.confirm({.title = why,
                               .action = tr("Quit"),
                               .decline = tr("Keep running"),
                               .quorumSentence = {},
                               .consequence = consequence.join(QLatin1Char(' '))},
                              [this](bool yes) {
                                  if (yes) {
                                      stopActsAndQuit();
                                  }
                              });
}

/// Lets stoppable acts release their leases first. Otherwise other changes would be blocked until
/// the leases expire.
void WorkWatch::stopActsAndQuit()
{
    m_quits = true;
    m_window->setEnabled(false);
    Q_EMIT message(tr("Stopping…"));
    for (const ClusterId& id : m_context.clusters.clusters()) {
        auto* service = m_context.clusters.service(id);
        for (const auto& act :
             service ? service->activeActs() : std::vector<service::ActProgress>()) {
            if (act.canStop && !act.ended) {
                static_cast<void>(service->stopWaiting(act.node));
            }
        }
    }
    QTimer::singleShot(kStopLimit, this, &WorkWatch::quitWanted);
    quitWhenStopped();
}

void WorkWatch::quitWhenStopped()
{
    const auto acts = actsUnderWay();
    if (m_quits && std::ranges::none_of(acts, &service::ActProgress::canStop)) {
        Q_EMIT quitWanted();
    }
}

} // namespace quorate::ui
