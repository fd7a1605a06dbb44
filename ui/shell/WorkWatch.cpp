// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/WorkWatch.h"

#include "ui/upgrade/UpgradePane.h"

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

/// Asks first while anything is under way.
void WorkWatch::quit()
{
    if (!isAnythingUnderWay()) {
        Q_EMIT quitWanted();
        return;
    }
    const bool run = isRunUnderWay();
    const auto acts = actsUnderWay();
    const auto any = [&acts](auto what) { return std::ranges::any_of(acts, what); };
    QStringList consequence{tr("Work sent to a node continues there.")};
    if (run) {
        consequence << tr("Quorate asks every node and offers to resume the run when it is started "
                          "again.");
        if (const QStringList out = nodesOut(m_context.runs); !out.isEmpty()) {
            consequence << tr("Until then %1 may stay drained and take no users.")
                               .arg(out.join(QStringLiteral(", ")));
        }
    }
    if (any([](const auto& act) { return act.canStop && !act.byHand; })) {
        consequence << tr("A drain stops where it is: its node takes no new work until it is "
                          "resumed.");
    }
    if (any([](const auto& act) { return act.byHand; })) {
        consequence << tr("Quorate stops watching what is done by hand on a node.");
    }
    if (any([](const auto& act) { return !act.canStop; })) {
        consequence << tr("An action that can't be stopped continues unmonitored. No other change "
                          "is possible for up to 3 minutes.");
    }
    if (isStaging()) {
        consequence << tr(
            "Copying the package to the nodes stops; staging can resume from there later.");
    }
    const bool act = !acts.empty();
    if (!run && !act) {
        confirmQuit(tr("A package is being put on the nodes"), consequence);
        return;
    }
    consequence << (run ? act ? tr("Close the window instead to keep both going.")
                              : tr("Close the window instead to keep the run going.")
                        : tr("Close the window instead to keep the action going."));
    confirmQuit(run ? act ? tr("A run and an action are under way") : tr("A run is under way")
                    : tr("An action is under way"),
                consequence);
}

void WorkWatch::confirmQuit(const QString& why, const QStringList& consequence)
{
    m_context.dialogs.confirm({.title = why,
                               .action = tr("Quit"),
                               .decline = tr("Go on"),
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
    Q_EMIT message(tr("Stopping"));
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
