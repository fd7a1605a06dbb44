// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/Attention.h"
#include "ui/cluster/NodeActions.h"
#include "ui/cluster/Pane.h"
#include "ui/common/Card.h"
#include "ui/common/PlainLabel.h"

#include <QMainWindow>
#include <QPointer>

#include <functional>

class QPushButton;
class QStackedWidget;
class QTimer;

namespace quorate::ui {

class ClusterHeader;
class ClusterList;
class ConnectDialog;
class EnvironmentMenu;
class GuideWindow;
class HomePage;
class NoticeBar;
class PaneStack;
class PracticeMenu;
class UpgradePane;
class WelcomePage;

/// The window. It shows what services publish and sends what people ask for; runs go on without it.
/// Closing it while a run or an act is under way hides it (`hiddenWhileRunning`); the program ends
/// when nothing is under way (`workEnded`).
class MainWindow final : public QMainWindow {
    Q_OBJECT

public:
    MainWindow(const UiContext& context, QWidget* parent = nullptr);
    ~MainWindow() override;

    /// Without an id: the page of all clusters, or the welcome while none is known.
    void showCluster(const ClusterId& id);
    void showHome() { showCluster({}); }
    /// Nullopt while the page of all clusters is shown.
    [[nodiscard]] std::optional<ClusterId> currentCluster() const;
    /// Where it can be dealt with.
    void openNeed(const service::Need& need);
    /// A cluster file, a kubeconfig, a package or a certificate, by what it holds.
    void openFile(const QString& path);
    /// By object name: "overviewPane", "nodesPane", "productsPane", "upgradePane", ….
    void showPane(const QString& name);
    void openConnectDialog(const QString& clusterFile = {});
    [[nodiscard]] UpgradePane& upgradePane();
    [[nodiscard]] NodeActions& nodeActions() { return *m_nodeActions; }
    [[nodiscard]] bool isRunUnderWay() const;
    [[nodiscard]] bool isActUnderWay() const; ///< on any of the clusters
    /// While anything is, the program goes on without a window.
    [[nodiscard]] bool isAnythingUnderWay() const
    {
        return isRunUnderWay() || isActUnderWay() || isStaging();
    }
    [[nodiscard]] bool isStaging() const; ///< packages, on any of the clusters
    /// Shows what the other one does, at its place.
    void takePlaceOf(const MainWindow& other);

Q_SIGNALS:
    void hiddenWhileRunning();
    void quitWanted(); ///< may come more than once
    void workEnded();  ///< a run or an act has ended, and nothing else is under way
    /// Another one was chosen, and nothing that a person has begun would be gone with this window:
    /// a new one speaks it.
    void languageChanged();

protected:
    void paintEvent(QPaintEvent* event) override;
    void closeEvent(QCloseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override; ///< of the whole program

private:
    QWidget* grounded(QWidget* content, Surface::Ground ground, Qt::Edges hairlines);
    void makePlaces();
    [[nodiscard]] static bool worksAlone(const QString& pane); ///< while no cluster is known
    void showPlace();
    void showFirst();
    void refreshHome();
    void fitSide();
    void refreshNeedBar();
    [[nodiscard]] bool isShown(const service::Need& need);
    [[nodiscard]] std::optional<ClusterId> lastCluster() const;
    void showPaneOfSome(const QString& name);
    void showRun(const RunId& id);
    void openRuns();
    void openObligations();
    void askForFile();
    void judgeCertificate(const QString& path); ///< empty: a person chooses it
    void makePracticeMenu(QMenu& menu);
    void showGuide();
    void showAlerts();
    void showLogs(const NodeId& node);
    void refreshActions();
    void makePanes();
    void addPane(const QString& name, const QString& title, std::function<Pane*(QWidget*)> make);
    void makeMenus();
    void makeClusterMenu();
    void quit();
    void confirmQuit(const QString& why, const QStringList& consequence);
    void stopActsAndQuit();
    void quitWhenStopped();
    [[nodiscard]] std::vector<service::ActProgress> actsUnderWay() const; ///< on all clusters
    void changeReadOnly(bool on);
    void keepReadOnly(service::ClusterService& cluster, bool on);
    void changeLeaseNamespace();
    void makeEditMenu();
    void makeViewMenu();
    void makeHelpMenu();
    void showAbout();
    void makeStatusStrip();
    void watchWork();
    void watchActs();
    [[nodiscard]] bool isInUse() const;
    void changeLanguage();
    void onRunChanged(const RunId& id);
    void onActChanged(const service::ActProgress& progress);
    void tellWhenNothingIsUnderWay();
    void followLink(const QString& target);
    void refreshStatusStrip();
    [[nodiscard]] QString connectedText() const;
    void tick();
    [[nodiscard]] service::ClusterService* cluster() const;
    ConnectDialog& makeConnectDialog(); ///< deletes itself when it is closed
    void askPassword();
    void decideTrust(); ///< about a certificate that is not trusted, or no longer
    void removeCluster();
    void restoreLayout();

    const UiContext& m_context;
    NodeActions* m_nodeActions = nullptr;
    ClusterList* m_list = nullptr;
    ClusterHeader* m_header = nullptr;
    PaneStack* m_stack = nullptr;
    NoticeBar* m_needBar = nullptr;
    std::optional<service::Need> m_barNeed;
    QStackedWidget* m_places = nullptr; ///< a cluster, all clusters, or the welcome
    QWidget* m_clusterPlace = nullptr;
    HomePage* m_home = nullptr;       ///< made when first shown
    WelcomePage* m_welcome = nullptr; ///< likewise
    QPointer<GuideWindow> m_guide;
    PracticeMenu* m_practice = nullptr;
    QList<QAction*> m_clusterActions; ///< of use only while a cluster is shown
    bool m_wasPainted = false;
    bool m_isLanguageChosen = false; ///< and not spoken yet
    bool m_quits = false;            ///< as soon as what can be stopped has given back its lease
    PlainLabel* m_connectionLabel = nullptr;
    PlainLabel* m_workLabel = nullptr;
    PlainLabel* m_messageLabel = nullptr;
    PlainLabel* m_userLabel = nullptr;
    QAction* m_readOnlyAction = nullptr;
    QAction* m_leaseAction = nullptr;
    EnvironmentMenu* m_environment = nullptr;
    QTimer* m_timer = nullptr;
    QTimer* m_scaleSoon = nullptr; ///< changes the text size to what is wished
    double m_wishedScale = 1;
    std::optional<ClusterId> m_current;
    std::optional<ClusterId> m_last; ///< shown last
};

} // namespace quorate::ui
