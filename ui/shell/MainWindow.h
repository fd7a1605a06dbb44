// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/cluster/NodeActions.h"
#include "ui/cluster/Pane.h"
#include "ui/common/Card.h"
#include "ui/common/PlainLabel.h"
#include "ui/shell/Links.h"
#include "ui/shell/WorkWatch.h"

#include <QMainWindow>

class QStackedWidget;
class QTimer;

namespace quorate::ui {

class ClusterHeader;
class ClusterList;
class HomePage;
class MenuBar;
class NeedBar;
class PaneStack;
class StatusStrip;
class UpgradePane;
class WelcomePage;

/// The window. It shows what services publish and sends what people ask for; runs go on without it.
/// Closing it while a run or an act is under way hides it (`hiddenWhileRunning`); the program ends
/// when nothing is under way (`WorkWatch::workEnded`).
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
    /// By object name: "overviewPane", "nodesPane", "productsPane", "upgradePane", ….
    void showPane(const QString& name);
    void showPaneOfSome(const QString& name); ///< of the last cluster, when none is shown
    void showRun(const RunId& id);
    void changeLanguage(); ///< as soon as nothing would be lost by it
    void openConnectDialog(const QString& clusterFile = {});
    [[nodiscard]] UpgradePane& upgradePane();
    [[nodiscard]] NodeActions& nodeActions() { return *m_nodeActions; }
    [[nodiscard]] WorkWatch& work() { return *m_work; }
    [[nodiscard]] Links& links() { return *m_links; }
    /// Shows what the other one does, at its place.
    void takePlaceOf(const MainWindow& other);

Q_SIGNALS:
    void hiddenWhileRunning();
    /// Another one was chosen, and nothing that a person has begun would be gone with this window:
    /// a new one speaks it.
    void languageChanged();

protected:
    void closeEvent(QCloseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* grounded(QWidget* content, Surface::Ground ground, Qt::Edges hairlines);
    void makePanes();
    void makePlaces();
    void showPlace();
    void showClusterPlace();
    void showFirst();
    void refreshHome();
    void refreshBars();
    void fitSide();
    void restoreLayout();
    void tick();
    [[nodiscard]] bool isShown(const service::Need& need);
    [[nodiscard]] bool isInUse() const;
    [[nodiscard]] std::optional<ClusterId> lastCluster() const;
    [[nodiscard]] service::ClusterService* cluster() const;

    const UiContext& m_context;
    NodeActions* m_nodeActions = nullptr;
    ClusterActions* m_actions = nullptr;
    WorkWatch* m_work = nullptr;
    Links* m_links = nullptr;
    MenuBar* m_menus = nullptr;
    StatusStrip* m_strip = nullptr;
    ClusterList* m_list = nullptr;
    ClusterHeader* m_header = nullptr;
    PaneStack* m_stack = nullptr;
    NeedBar* m_needBar = nullptr;
    QTimer* m_timer = nullptr;
    QWidget* m_clusterPlace = nullptr;
    QStackedWidget* m_places = nullptr; ///< a cluster, all clusters, or the welcome
    HomePage* m_home = nullptr;         ///< made when first shown
    WelcomePage* m_welcome = nullptr;   ///< likewise
    bool m_isLanguageChosen = false;    ///< and not spoken yet
    std::optional<ClusterId> m_current;
    std::optional<ClusterId> m_last; ///< shown last
};

} // namespace quorate::ui
