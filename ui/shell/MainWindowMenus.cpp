// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/Environments.h"
#include "ui/cluster/EvidenceText.h"
#include "ui/cluster/NodesPane.h"
#include "ui/common/Format.h"
#include "ui/common/TableView.h"
#include "ui/shell/ClusterHeader.h"
#include "ui/shell/EnvironmentMenu.h"
#include "ui/shell/LanguageMenu.h"
#include "ui/shell/MainWindow.h"
#include "ui/shell/PaneStack.h"
#include "ui/upgrade/UpgradePane.h"

#include <QActionGroup>
#include <QApplication>
#include <QDesktopServices>
#include <QLabel>
#include <QMenuBar>
#include <QSettings>
#include <QStatusBar>
#include <QTabBar>
#include <QTimer>
#include <QUrl>

#include <algorithm>
#include <iterator>

namespace quorate::ui {
namespace {

constexpr Millis kStopLimit = Seconds(6); ///< an act that was stopped gives its lease back in 5 s
constexpr Millis kTextScaleDelay{60};     ///< several presses of a key are one change
constexpr double kTextScaleStep = 0.25;
constexpr double kTextScaleMin = 0.75;
constexpr double kTextScaleMax = 2.0; ///< the pictures are checked up to 200 %

QAction* add(QMenu* menu, const QString& text, const QString& name, const QKeySequence& keys = {})
{
    QAction* action = menu->addAction(text);
    action->setObjectName(name);
    action->setShortcut(keys);
    return action;
}

/// Those that a run has taken out and has still to bring back.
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

void MainWindow::makeMenus()
{
    makeClusterMenu();
    makeEditMenu();
    makeViewMenu();
    QMenu* node = menuBar()->addMenu(tr("&Node"));
    node->setToolTipsVisible(true);
    node->addAction(m_nodeActions->heading());
    node->addSeparator();
    node->addActions(m_nodeActions->actions());
    node->addSeparator();
    node->addActions(m_nodeActions->doors());
    QMenu* packages = menuBar()->addMenu(tr("&Packages"));
    connect(
        add(packages, tr("&Upgrade…"), QStringLiteral("upgradeAction"), QKeySequence(tr("Ctrl+U"))),
        &QAction::triggered, this, [this] {
            showPaneOfSome(QStringLiteral("upgradePane"));
            upgradePane().startWizard();
        });
    connect(add(packages, tr("Upgrades and &runs"), QStringLiteral("runsAction")),
            &QAction::triggered, this, [this] { showPaneOfSome(QStringLiteral("upgradePane")); });
    for (const char* name : {"refreshAction", "signInAction", "forgetAction", "upgradeAction",
                             "runsAction", "filterAction", "readOnlyAction", "leaseAction"}) {
        m_clusterActions.append(findChild<QAction*>(QLatin1String(name)));
    }
    makeHelpMenu();
    const auto tell = [this](const QString& sentence) {
        m_messageLabel->setText(
            QStringLiteral("%1  %2").arg(clockText(m_context.clock.now()), sentence));
    };
    connect(m_nodeActions, &NodeActions::started, this, tell);
    connect(m_nodeActions, &NodeActions::finished, this, tell);
}

void MainWindow::makeClusterMenu()
{
    QMenu* menu = menuBar()->addMenu(tr("&Cluster"));
    connect(add(menu, tr("&Connect…"), QStringLiteral("connectAction"), QKeySequence(tr("Ctrl+N"))),
            &QAction::triggered, this, [this] { openConnectDialog(); });
    connect(add(menu, tr("&Open a file…"), QStringLiteral("openAction"), QKeySequence::Open),
            &QAction::triggered, this, &MainWindow::askForFile);
    connect(add(menu, tr("&Judge a certificate…"), QStringLiteral("judgeAction")),
            &QAction::triggered, this, [this] { judgeCertificate({}); });
    makePracticeMenu(*menu);
    connect(
        add(menu, tr("A&ll clusters"), QStringLiteral("homeAction"), QKeySequence(tr("Alt+Home"))),
        &QAction::triggered, this, &MainWindow::showHome);
    menu->addSeparator();
    connect(add(menu, tr("&Ask every node now"), QStringLiteral("refreshAction"),
                QKeySequence::Refresh),
            &QAction::triggered, this, [this] { followLink(QStringLiteral("refresh")); });
    connect(add(menu, tr("&Sign in…"), QStringLiteral("signInAction")), &QAction::triggered, this,
            &MainWindow::askPassword);
    m_readOnlyAction = add(menu, tr("&Read-only"), QStringLiteral("readOnlyAction"));
    m_readOnlyAction->setCheckable(true);
    connect(m_readOnlyAction, &QAction::triggered, this, &MainWindow::changeReadOnly);
    m_environment = new EnvironmentMenu(m_context, menu);
    menu->addMenu(m_environment);
    m_leaseAction = add(menu, tr("Maintenance &lease…"), QStringLiteral("leaseAction"));
    connect(m_leaseAction, &QAction::triggered, this, &MainWindow::changeLeaseNamespace);
    connect(add(menu, tr("&Forget this cluster…"), QStringLiteral("forgetAction")),
            &QAction::triggered, this, &MainWindow::removeCluster);
    menu->addSeparator();
    QAction* alerts = add(menu, tr("Al&erts…"), QStringLiteral("alertsAction"));
    alerts->setVisible(m_context.alerts != nullptr);
    connect(alerts, &QAction::triggered, this, &MainWindow::showAlerts);
    connect(add(menu, tr("Close &window"), QStringLiteral("closeAction"), QKeySequence::Close),
            &QAction::triggered, this, &QWidget::close);
    connect(add(menu, tr("&Quit"), QStringLiteral("quitAction"), QKeySequence::Quit),
            &QAction::triggered, this, &MainWindow::quit);
}

/// Nothing can be chosen that would do nothing.
void MainWindow::refreshActions()
{
    const bool isCluster = cluster() != nullptr;
    const bool isAny = !m_context.clusters.clusters().empty();
    for (QAction* action : m_clusterActions) {
        action->setEnabled(isCluster);
    }
    findChild<QAction*>(QStringLiteral("homeAction"))->setEnabled(isAny);
    for (int number = 0; number < m_stack->count(); ++number) {
        findChild<QAction*>(m_stack->entry(number).name + QStringLiteral("Action"))
            ->setEnabled((isAny || worksAlone(m_stack->entry(number).name))
                         && m_header->tabs()->isTabVisible(number));
    }
}

std::vector<service::ActProgress> MainWindow::actsUnderWay() const
{
    std::vector<service::ActProgress> acts;
    for (const ClusterId& id : m_context.clusters.clusters()) {
        if (const auto* service = m_context.clusters.service(id)) {
            std::ranges::copy(service->activeActs(), std::back_inserter(acts));
        }
    }
    return acts;
}

/// Asks first while anything is under way.
void MainWindow::quit()
{
    if (!isAnythingUnderWay()) {
        Q_EMIT quitWanted();
        return;
    }
    const bool run = isRunUnderWay();
    const auto acts = actsUnderWay();
    const auto any = [&acts](auto what) { return std::ranges::any_of(acts, what); };
    QStringList consequence{tr("What was sent to a node goes on there.")};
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
        consequence << tr("An action that can't be stopped goes on unwatched. For up to 3 minutes "
                          "no other change is possible.");
    }
    if (isStaging()) {
        consequence << tr(
            "Putting a package on the nodes stops; a later staging goes on from there.");
    }
    const bool act = !acts.empty();
    if (!run && !act) {
        confirmQuit(tr("A package is being put on the nodes"), consequence);
        return;
    }
    consequence << (run ? act ? tr("Closing the window instead lets both go on.")
                              : tr("Closing the window instead lets the run go on.")
                        : tr("Closing the window instead lets the action go on."));
    confirmQuit(run ? act ? tr("A run and an action are under way") : tr("A run is under way")
                    : tr("An action is under way"),
                consequence);
}

void MainWindow::confirmQuit(const QString& why, const QStringList& consequence)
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

/// What can be stopped gives its lease back first: else no other change would be let through until
/// that has ended by itself.
void MainWindow::stopActsAndQuit()
{
    m_quits = true;
    setEnabled(false);
    m_messageLabel->setText(tr("Stopping"));
    for (const ClusterId& id : m_context.clusters.clusters()) {
        auto* service = m_context.clusters.service(id);
        for (const auto& act :
             service ? service->activeActs() : std::vector<service::ActProgress>()) {
            if (act.canStop && !act.ended) {
                static_cast<void>(service->stopWaiting(act.node));
            }
        }
    }
    QTimer::singleShot(kStopLimit, this, &MainWindow::quitWanted);
    quitWhenStopped();
}

void MainWindow::quitWhenStopped()
{
    const auto acts = actsUnderWay();
    if (m_quits && std::ranges::none_of(acts, &service::ActProgress::canStop)) {
        Q_EMIT quitWanted();
    }
}

void MainWindow::keepReadOnly(service::ClusterService& cluster, bool on)
{
    if (const auto kept = cluster.setReadOnly(on); !kept) {
        m_context.dialogs.showError(kept.error(), {});
    }
}

/// On at once; off only after a yes, and on production with the cluster's name typed.
void MainWindow::changeReadOnly(bool on)
{
    auto* service = cluster();
    if (service == nullptr || on) {
        if (service != nullptr) {
            keepReadOnly(*service, true);
        }
        refreshStatusStrip();
        return;
    }
    refreshStatusStrip(); // the tick stays until it is true
    const ClusterIdentity identity = service->status()->identity;
    Confirmation question;
    question.title = tr("Allow changes to %1").arg(identity.name);
    question.action = tr("Allow changes");
    question.quorumSentence = service->status()->assessment.sentence.text();
    question.quorumTone = Tone::Plain;
    question.consequence =
        tr("Then nodes can be restarted and upgraded from here. Each change still asks first.");
    if (service::countsAsProduction(identity.environment)) {
        question.typedName = identity.name;
    }
    m_context.dialogs.confirm(question, [this, id = identity.id](bool yes) {
        if (auto* asked = yes ? m_context.clusters.service(id) : nullptr) {
            keepReadOnly(*asked, false);
        }
        refreshStatusStrip();
    });
}

/// Only some platforms have more than one place for it.
void MainWindow::changeLeaseNamespace()
{
    auto* service = cluster();
    if (service == nullptr) {
        return;
    }
    const auto status = service->status();
    m_context.dialogs.askText(
        {.title = tr("Maintenance lease of %1").arg(status->identity.name),
         .label = tr("Namespace of the lease. All consoles of one cluster must use the same one:"),
         .text = status->leaseNamespace,
         .action = tr("Keep it there")},
        [this, id = status->identity.id](const QString& typed) {
            auto* asked = typed.isNull() ? nullptr : m_context.clusters.service(id);
            if (asked == nullptr) {
                return;
            }
            deliver(asked->setLeaseNamespace(typed.trimmed()), this,
                    [this, typed](const Result<bool>& moved) {
                        if (moved) {
                            m_messageLabel->setText(
                                tr("The maintenance lease is kept in %1").arg(typed.trimmed()));
                        } else {
                            m_context.dialogs.showError(moved.error(), {});
                        }
                    });
        });
}

void MainWindow::makeEditMenu()
{
    QMenu* menu = menuBar()->addMenu(tr("&Edit"));
    const auto onTable = [this](auto use) {
        return [this, use] {
            auto* table = qobject_cast<TableView*>(focusWidget());
            if (table != nullptr) {
                use(*table);
            }
        };
    };
    QAction* copy = add(menu, tr("&Copy rows as text"), QStringLiteral("copyAction"));
    connect(copy, &QAction::triggered, this,
            onTable([](TableView& table) { table.copyAction()->trigger(); }));
    QAction* copyCsv = add(menu, tr("Copy rows as C&SV"), QStringLiteral("copyCsvAction"));
    connect(copyCsv, &QAction::triggered, this,
            onTable([](TableView& table) { table.copyCsvAction()->trigger(); }));
    connect(menu, &QMenu::aboutToShow, this, [this, copy, copyCsv] {
        const bool isTable = qobject_cast<TableView*>(focusWidget()) != nullptr;
        copy->setEnabled(isTable);
        copyCsv->setEnabled(isTable);
    });
    menu->addSeparator();
    connect(add(menu, tr("&Filter"), QStringLiteral("filterAction"), QKeySequence::Find),
            &QAction::triggered, this, [this] { m_stack->shownPane()->focusFilter(); });
}

void MainWindow::makeViewMenu()
{
    QMenu* menu = menuBar()->addMenu(tr("&View"));
    for (int number = 0; number < m_stack->count(); ++number) {
        const PaneStack::Entry& pane = m_stack->entry(number);
        connect(add(menu, pane.title, pane.name + QStringLiteral("Action"),
                    QKeySequence(QStringLiteral("Ctrl+%1").arg(number + 1))),
                &QAction::triggered, this, [this, number] {
                    if (m_header->tabs()->isTabVisible(number)) {
                        showPaneOfSome(m_stack->entry(number).name);
                    }
                });
    }
    menu->addSeparator();
    auto* group = new QActionGroup(this);
    const std::vector<std::pair<ThemeMode, QString>> modes{
        {ThemeMode::System, tr("Colours of the &desktop")},
        {ThemeMode::Light, tr("&Light")},
        {ThemeMode::Dark, tr("Da&rk")},
        {ThemeMode::HighContrast, tr("&High contrast")}};
    for (const auto& [mode, text] : modes) {
        QAction* action = group->addAction(menu->addAction(text));
        action->setObjectName(QStringLiteral("theme%1Action").arg(static_cast<int>(mode)));
        action->setCheckable(true);
        action->setChecked(m_context.theme.mode() == mode);
        connect(action, &QAction::triggered, this, [this, chosen = mode] {
            m_context.theme.setMode(chosen);
            if (m_context.settings != nullptr) {
                m_context.settings->setValue(QStringLiteral("theme"), static_cast<int>(chosen));
            }
        });
    }
    menu->addSeparator();
    QMenu* size = menu->addMenu(tr("Text &size"));
    size->menuAction()->setObjectName(QStringLiteral("textSizeAction"));
    m_scaleSoon = new QTimer(this);
    m_scaleSoon->setSingleShot(true);
    connect(m_scaleSoon, &QTimer::timeout, this,
            [this] { m_context.theme.setTextScale(m_wishedScale); });
    const auto scale = [this](double by) {
        const double now = m_scaleSoon->isActive() ? m_wishedScale : m_context.theme.textScale();
        m_wishedScale = std::clamp(now + by, kTextScaleMin, kTextScaleMax);
        m_scaleSoon->start(kTextScaleDelay);
    };
    connect(add(size, tr("Lar&ger text"), QStringLiteral("largerAction"), QKeySequence::ZoomIn),
            &QAction::triggered, this, [scale] { scale(kTextScaleStep); });
    connect(add(size, tr("S&maller text"), QStringLiteral("smallerAction"), QKeySequence::ZoomOut),
            &QAction::triggered, this, [scale] { scale(-kTextScaleStep); });
    connect(add(size, tr("Text as the des&ktop has it"), QStringLiteral("normalTextAction"),
                QKeySequence(tr("Ctrl+0"))),
            &QAction::triggered, this, [this] {
                m_scaleSoon->stop();
                m_context.theme.setTextScale(std::nullopt);
            });
    menu->addSeparator();
    auto* languages = new LanguageMenu(m_context, menu);
    connect(languages, &LanguageMenu::chosen, this, &MainWindow::changeLanguage);
    menu->addMenu(languages);
}

void MainWindow::makeHelpMenu()
{
    QMenu* menu = menuBar()->addMenu(tr("&Help"));
    connect(add(menu, tr("&Guide"), QStringLiteral("guideAction"), QKeySequence::HelpContents),
            &QAction::triggered, this, &MainWindow::showGuide);
    connect(add(menu, tr("&About Quorate"), QStringLiteral("aboutAction")), &QAction::triggered,
            this, &MainWindow::showAbout);
}

void MainWindow::showAbout()
{
    deliver(m_context.evidence(), this, [this](const Result<service::EvidenceIdentity>& identity) {
        const QString evidence = identity ? evidenceText(*identity) : describe(identity.error());
        m_context.dialogs.showMessage(
            {.tone = Tone::Plain,
             .title = tr("Quorate %1").arg(QApplication::applicationVersion()),
             .text = tr("A console for clustered appliances. Free software under the GNU "
                        "General Public License, version 3 or later.")
                     + QStringLiteral("\n\n") + evidence,
             .details = {}},
            [] {});
    });
}

void MainWindow::makeStatusStrip()
{
    const auto label = [this](const QString& name) {
        auto* made = new PlainLabel({}, this);
        made->setObjectName(name);
        made->setTextFormat(Qt::PlainText); // names and commands of others
        return made;
    };
    m_connectionLabel = label(QStringLiteral("connectionLabel"));
    m_workLabel = label(QStringLiteral("workLabel"));
    m_messageLabel = label(QStringLiteral("messageLabel"));
    m_userLabel = label(QStringLiteral("userLabel"));
    statusBar()->setSizeGripEnabled(false);
    statusBar()->setContentsMargins(m_context.theme.px(12), 0, m_context.theme.px(12), 0);
    connect(&m_context.runs, &service::RunService::runsChanged, this,
            &MainWindow::refreshStatusStrip);
    connect(&m_context.clusters, &service::ClusterRegistry::waiting, m_messageLabel,
            &QLabel::setText);
    statusBar()->addWidget(m_connectionLabel);
    statusBar()->addWidget(m_workLabel);
    statusBar()->addWidget(m_messageLabel, 1);
    statusBar()->addPermanentWidget(m_userLabel);
}

/// Of all clusters together.
QString MainWindow::connectedText() const
{
    int reachable = 0;
    qsizetype nodes = 0;
    for (const ClusterId& id : m_context.clusters.clusters()) {
        if (const auto* service = m_context.clusters.service(id)) {
            reachable += service->status()->nodesReachable;
            nodes += static_cast<qsizetype>(service->status()->snapshot->nodes.size());
        }
    }
    return nodes == 0 ? tr("Not connected")
                      : tr("Connected to %1 of %2 nodes").arg(reachable).arg(nodes);
}

void MainWindow::refreshStatusStrip()
{
    auto* service = cluster();
    if (service == nullptr) {
        m_connectionLabel->setText(connectedText());
        m_workLabel->clear();
        m_userLabel->clear();
        return;
    }
    const auto status = service->status();
    m_readOnlyAction->setChecked(status->readOnly);
    m_leaseAction->setVisible(!status->leaseNamespace.isEmpty());
    m_connectionLabel->setText(tr("Connected to %1 of %2 nodes")
                                   .arg(status->nodesReachable)
                                   .arg(status->snapshot->nodes.size()));
    QString work;
    if (const auto active = m_context.runs.activeRun(status->identity.id)) {
        const auto view = m_context.runs.view(*active);
        work = tr("%1, step %2 of %3")
                   .arg(service::shortTitle(view->title))
                   .arg(view->stepNumber)
                   .arg(view->steps.size());
    }
    m_workLabel->setText(work);
    m_userLabel->setText(
        dotted({status->user, status->readOnly ? tr("read only") : tr("read and write")}));
}

} // namespace quorate::ui
