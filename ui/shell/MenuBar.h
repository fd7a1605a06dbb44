// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/context/UiContext.h"

#include <QMenuBar>
#include <QPointer>
#include <QTimer>

namespace quorate::ui {

class ClusterActions;
class EnvironmentMenu;
class GuideWindow;
class MainWindow;
class PaneStack;
class PracticeMenu;

/// The window's menus, and the dialogs that belong to no cluster.
class MenuBar final : public QMenuBar {
    Q_OBJECT

public:
    MenuBar(const UiContext& context, MainWindow& window, PaneStack& panes,
            ClusterActions& actions);
    void onOtherCluster();
    void refresh(); ///< updates items that depend on the cluster's status
    [[nodiscard]] PracticeMenu& practice() { return *m_practice; }
    void askForFile();
    void showGuide();
    void showGuideOver(QWidget* owner); ///< the window, or a dialog
    void showAlerts();
    void showClusterMenu(const QPoint& globalPosition); ///< the actions on the shown cluster

private:
    void makeClusterMenu();
    void makePracticeMenu(QMenu& menu);
    void makeEditMenu();
    void addPageActions(QMenu& menu);
    void makeViewMenu();
    void makeHelpMenu();

    const UiContext& m_context;
    MainWindow& m_window;
    PaneStack& m_panes;
    ClusterActions& m_actions;
    QPointer<GuideWindow> m_guide;
    QMenu* m_clusterMenu = nullptr;
    PracticeMenu* m_practice = nullptr;
    EnvironmentMenu* m_environment = nullptr;
    QList<QAction*> m_clusterActions; ///< enabled only while a cluster is shown
    QList<QAction*> m_paneActions;
    QList<QAction*> m_anyClusterActions; ///< enabled once a cluster is known
    QAction* m_readOnlyAction = nullptr;
    QAction* m_leaseAction = nullptr;
    QAction* m_votersAction = nullptr;
    QTimer* m_scaleSoon = nullptr; ///< changes the text size to m_wishedScale
    double m_wishedScale = 1;
};

} // namespace quorate::ui
