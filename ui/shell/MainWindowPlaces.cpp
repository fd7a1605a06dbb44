// SPDX-License-Identifier: GPL-3.0-or-later
// What the window shows, and the ways there: a cluster, all clusters, the welcome, what needs you.
#include "ui/certificates/JudgeDialog.h"
#include "ui/cluster/StateWords.h"
#include "ui/common/Notices.h"
#include "ui/common/TableView.h"
#include "ui/home/HomePage.h"
#include "ui/home/WelcomePage.h"
#include "ui/products/LogDialog.h"
#include "ui/shell/AlertsDialog.h"
#include "ui/shell/ClusterHeader.h"
#include "ui/shell/ClusterList.h"
#include "ui/shell/FileKind.h"
#include "ui/shell/GuideWindow.h"
#include "ui/shell/MainWindow.h"
#include "ui/shell/PaneStack.h"
#include "ui/shell/PracticeMenu.h"
#include "ui/shell/PracticeStart.h"
#include "ui/upgrade/RunPage.h"
#include "ui/upgrade/UpgradePane.h"

#include <QApplication>
#include <QDropEvent>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMimeData>
#include <QPushButton>
#include <QStackedWidget>
#include <QTabBar>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace quorate::ui {
namespace {

constexpr int kSideWidth = 232;     ///< look/base.css
constexpr double kSideShare = 0.27; ///< of the window at most, with large text

/// The one file that is being dragged; empty: something else is.
QString draggedFile(const QMimeData& data)
{
    const QList<QUrl> urls = data.urls();
    return urls.size() == 1 && urls.front().isLocalFile() ? urls.front().toLocalFile() : QString();
}

} // namespace

void MainWindow::makePlaces()
{
    auto* central = new QWidget(this);
    auto* row = new QHBoxLayout(central);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(0);
    auto* main = new QWidget(central);
    auto* column = new QVBoxLayout(main);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    m_needBar = new NoticeBar(m_context.theme, main);
    m_needBar->setObjectName(QStringLiteral("needBar"));
    connect(m_needBar, &NoticeBar::actionChosen, this, [this] {
        if (m_barNeed) {
            openNeed(service::Need(*m_barNeed)); // it changes on the way
        }
    });
    column->addWidget(m_needBar);
    m_places = new QStackedWidget(main);
    m_clusterPlace = new QWidget(m_places);
    auto* place = new QVBoxLayout(m_clusterPlace);
    place->setContentsMargins(0, 0, 0, 0);
    place->setSpacing(0);
    place->addWidget(grounded(m_header, Surface::Ground::Panel, Qt::BottomEdge));
    place->addWidget(m_stack, 1);
    m_places->addWidget(m_clusterPlace);
    column->addWidget(m_places, 1);
    row->addWidget(grounded(m_list, Surface::Ground::Side, Qt::RightEdge));
    row->addWidget(main, 1);
    setCentralWidget(central);
    connect(&m_context.theme, &Theme::changed, this, &MainWindow::fitSide);
    fitSide();
    setAcceptDrops(true);
    qApp->installEventFilter(this);
}

void MainWindow::fitSide()
{
    m_list->setFixedWidth(
        std::min(m_context.theme.px(kSideWidth), static_cast<int>(width() * kSideShare)));
}

void MainWindow::resizeEvent(QResizeEvent* event)
{
    QMainWindow::resizeEvent(event);
    fitSide();
}

void MainWindow::showPlace()
{
    m_header->parentWidget()->show();
    if (m_current) {
        m_stack->showPane(m_stack->currentIndex()); // made with the first cluster
        m_places->setCurrentWidget(m_clusterPlace);
    } else if (!m_context.clusters.clusters().empty()) {
        if (m_home == nullptr) {
            m_home = new HomePage(m_context, m_places);
            m_places->addWidget(m_home);
            connect(m_home, &HomePage::needChosen, this, &MainWindow::openNeed);
            connect(m_home, &HomePage::clusterChosen, this, &MainWindow::showCluster);
        }
        m_places->setCurrentWidget(m_home);
    } else {
        if (m_welcome == nullptr) {
            m_welcome =
                new WelcomePage(m_context.theme, PracticeStart::isThere(m_context.home), m_places);
            m_places->addWidget(m_welcome);
            connect(m_welcome, &WelcomePage::connectRequested, this,
                    [this] { openConnectDialog(); });
            connect(m_welcome, &WelcomePage::fileRequested, this, &MainWindow::askForFile);
            connect(m_welcome, &WelcomePage::practiceRequested, m_practice,
                    &PracticeMenu::startNew);
            connect(m_welcome, &WelcomePage::guideRequested, this, &MainWindow::showGuide);
        }
        m_places->setCurrentWidget(m_welcome);
    }
    // Without a cluster there is nothing to choose there.
    m_list->parentWidget()->setVisible(m_places->currentWidget() != m_welcome);
}

void MainWindow::refreshHome()
{
    if (m_home != nullptr && m_home->isVisible()) {
        m_home->refresh();
    }
}

/// Whether the page that is shown says it already.
bool MainWindow::isShown(const service::Need& need)
{
    if (m_places->currentWidget() != m_clusterPlace) {
        return m_places->currentWidget() == m_home;
    }
    if (need.cluster != m_current) {
        return false;
    }
    if (need.kind != service::Need::Kind::Run) {
        return need.kind == service::Need::Kind::Quorum || need.kind == service::Need::Kind::Node
               || need.kind == service::Need::Kind::Obligation; // the header's
    }
    return m_stack->currentIndex() == m_stack->indexOfName(QStringLiteral("upgradePane"))
           && upgradePane().isRunShown();
}

void MainWindow::refreshNeedBar()
{
    const auto& needs = m_context.attention.needs();
    const auto first =
        std::ranges::find_if(needs, [this](const service::Need& need) { return !isShown(need); });
    if (first == needs.end()) {
        m_barNeed.reset();
        m_needBar->setNotice(Glyph::None, Tone::Plain, {});
        return;
    }
    m_barNeed = *first;
    const auto* of = m_context.clusters.service(first->cluster);
    const QString name = of != nullptr ? clusterName(m_context.clusters, of->status()->identity)
                                       : first->clusterName;
    QString text = QStringLiteral("%1: %2. %3").arg(name, first->title, first->text);
    if (needs.size() > 1) {
        text += QLatin1Char(' ')
                + (needs.size() == 2 ? tr("One more thing needs you.")
                                     : tr("%1 more things need you.").arg(needs.size() - 1));
    }
    m_needBar->setNotice(first->severity == Severity::Error ? Glyph::Cross : Glyph::Triangle,
                         first->severity == Severity::Error ? Tone::Bad : Tone::Warn, text,
                         first->action);
}

void MainWindow::openNeed(const service::Need& need)
{
    if (m_context.clusters.service(need.cluster) != nullptr) {
        showCluster(need.cluster);
    }
    followLink(need.target);
}

std::optional<ClusterId> MainWindow::lastCluster() const
{
    const auto ids = m_context.clusters.clusters();
    if (m_last && std::ranges::find(ids, *m_last) != ids.end()) {
        return m_last;
    }
    return ids.empty() ? std::nullopt : std::optional(ids.front());
}

bool MainWindow::worksAlone(const QString& pane)
{
    return pane == QLatin1String("meteringPane") || pane == QLatin1String("certificatesPane");
}

/// A pane belongs to a cluster: from the page of all clusters it is the last one's.
void MainWindow::showPaneOfSome(const QString& name)
{
    if (const auto last = lastCluster(); !m_current && last) {
        showCluster(*last);
    } else if (!m_current) {
        if (!worksAlone(name)) {
            return;
        }
        m_header->parentWidget()->hide();
        m_list->parentWidget()->show(); // the way back
        m_places->setCurrentWidget(m_clusterPlace);
    }
    const QWidget* focused = focusWidget();
    showPane(name);
    auto* table = m_stack->shownPane()->findChild<TableView*>();
    if (table != nullptr && (focused == nullptr || !focused->isVisible())) {
        table->setFocus(Qt::OtherFocusReason); // it stays where the work is
    }
}

void MainWindow::showRun(const RunId& id)
{
    if (const auto view = m_context.runs.view(id)) {
        if (m_context.clusters.service(view->cluster.id) != nullptr
            && m_current != view->cluster.id) {
            showCluster(view->cluster.id);
        }
        showPane(QStringLiteral("upgradePane"));
        upgradePane().showRun(id);
        refreshNeedBar();
    }
}

/// Runs of every cluster: the one that is under way, or the page of all when there are several.
void MainWindow::openRuns()
{
    std::vector<RunId> active;
    for (const auto& view : m_context.runs.runs()) {
        if (!run::isEnded(view->phase)) {
            active.push_back(view->id);
        }
    }
    if (active.size() == 1) {
        showRun(active.front());
    } else if (active.empty()) {
        showPaneOfSome(QStringLiteral("upgradePane"));
    } else {
        showHome();
    }
}

/// The newest run that has something open, also while it is under way.
void MainWindow::openObligations()
{
    const auto runs = m_context.runs.runs();
    for (const auto& view : runs) {
        const QStringList open = service::openObligations(runs, view->cluster.id);
        const QStringList own = service::openTitles(*view);
        if (std::ranges::any_of(own, [&open](const QString& each) { return open.contains(each); })
            && m_context.clusters.service(view->cluster.id) != nullptr) {
            showRun(view->id);
            upgradePane().showObligations();
            return;
        }
    }
    m_messageLabel->setText(tr("Nothing is left to undo."));
}

void MainWindow::followLink(const QString& target)
{
    if (target == QLatin1String("sign-in")) {
        askPassword();
    } else if (target == QLatin1String("trust")) {
        decideTrust();
    } else if (target == QLatin1String("refresh")) {
        if (auto* service = cluster()) {
            deliver(service->refresh(), this, [](const Result<service::StatusPtr>&) {});
        }
    } else if (target == QLatin1String("alerts")) {
        showAlerts();
    } else if (target == QLatin1String("runs")) {
        openRuns();
    } else if (target.startsWith(QLatin1String("run:"))) {
        showRun(RunId{target.mid(4)});
    } else if (target == QLatin1String("obligations")) {
        openObligations();
    } else if (target.startsWith(QLatin1String("resume:"))) {
        m_nodeActions->setNode(target.mid(7));
        m_nodeActions->trigger(act::Resume{});
    } else {
        showPaneOfSome(target + QStringLiteral("Pane"));
    }
}

void MainWindow::openFile(const QString& path)
{
    const FileKind kind = fileKindOf(path);
    if (kind == FileKind::Certificate) {
        judgeCertificate(path);
        return;
    }
    if (kind != FileKind::Package) {
        openConnectDialog(path); // which says what is wrong with it
        return;
    }
    const auto last = lastCluster();
    if (!last) {
        m_context.dialogs.showMessage(
            {.tone = Tone::Plain,
             .title = tr("This package needs a cluster"),
             .text = tr("Connect the cluster that it is for, then drop the package again.")},
            [] {});
        return;
    }
    showPaneOfSome(QStringLiteral("upgradePane"));
    upgradePane().offerPackage(path);
}

void MainWindow::judgeCertificate(const QString& path)
{
    auto* dialog = new JudgeDialog(m_context, this);
    dialog->open();
    if (!path.isEmpty()) {
        dialog->controller().judgeFiles({path});
    }
}

void MainWindow::askForFile()
{
    m_context.dialogs.askOpenFile({.title = tr("Open a cluster file or a kubeconfig"),
                                   .fileName = {},
                                   .filters = {tr("All files (*)"), tr("Cluster files (*.json)")}},
                                  [this](const QString& path) {
                                      if (!path.isEmpty()) {
                                          openFile(path);
                                      }
                                  });
}

void MainWindow::makePracticeMenu(QMenu& menu)
{
    m_practice = new PracticeMenu(m_context, &menu);
    menu.addMenu(m_practice);
    connect(m_practice, &PracticeMenu::busyWith, this, [this](const QString& what) {
        m_messageLabel->setText(what);
        if (m_welcome != nullptr) {
            m_welcome->setBusy(what);
        }
    });
    connect(m_practice, &PracticeMenu::started, this, &MainWindow::openConnectDialog);
    connect(m_practice, &PracticeMenu::changed, this, [this](const ClusterId& id) {
        if (auto* service = m_context.clusters.service(id)) {
            deliver(service->refresh(), this, [](const Result<service::StatusPtr>&) {});
        }
    });
}

void MainWindow::showGuide()
{
    if (m_guide == nullptr) {
        m_guide = new GuideWindow(m_context.theme, this);
    }
    m_guide->show();
    m_guide->raise();
    m_guide->activateWindow();
}

void MainWindow::showAlerts()
{
    if (m_context.alerts != nullptr) {
        auto* dialog = new AlertsDialog(m_context, *m_context.alerts, this);
        dialog->open();
    }
}

void MainWindow::showLogs(const NodeId& node)
{
    if (cluster() != nullptr) {
        auto* dialog = new LogDialog(m_context, *cluster(), node, this);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->open();
    }
}

bool MainWindow::eventFilter(QObject* watched, QEvent* event)
{
    const bool isOfInterest =
        event->type() == QEvent::KeyPress || event->type() == QEvent::DragEnter;
    auto* widget = isOfInterest ? qobject_cast<QWidget*>(watched) : nullptr;
    if (widget == nullptr) {
        return QMainWindow::eventFilter(watched, event);
    }
    // Qt presses a focused button by Enter only in dialogs, and there not always that one.
    if (event->type() == QEvent::KeyPress) {
        const auto* key = static_cast<QKeyEvent*>(event);
        const bool isEnter = key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter;
        const bool isButton =
            qobject_cast<QPushButton*>(widget) != nullptr || qobject_cast<QToolButton*>(widget);
        if (isEnter && isButton && widget->hasFocus() && widget->isEnabled()) {
            static_cast<QAbstractButton*>(widget)->click();
            return true;
        }
    }
    // A field would take a file for text; so it falls to whoever knows what to do with it.
    if (event->type() == QEvent::DragEnter && widget->window() == this
        && qobject_cast<QLineEdit*>(widget) != nullptr
        && !draggedFile(*static_cast<QDropEvent*>(event)->mimeData()).isEmpty()) {
        event->ignore();
        return true;
    }
    return QMainWindow::eventFilter(watched, event);
}

void MainWindow::dragEnterEvent(QDragEnterEvent* event)
{
    if (!draggedFile(*event->mimeData()).isEmpty()) {
        event->acceptProposedAction();
    }
}

void MainWindow::dropEvent(QDropEvent* event)
{
    const QString path = draggedFile(*event->mimeData());
    if (!path.isEmpty()) {
        event->acceptProposedAction();
        // Whoever dragged it waits until this returns.
        QMetaObject::invokeMethod(
            this, [this, path] { openFile(path); }, Qt::QueuedConnection);
    }
}

} // namespace quorate::ui
