// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/alert/Attention.h"
#include "ui/context/UiContext.h"

namespace quorate::ui {

class ClusterActions;
class MainWindow;

/// Opens the page or dialog that handles a link, a need or a file.
class Links final : public QObject {
    Q_OBJECT

public:
    Links(const UiContext& context, MainWindow& window, ClusterActions& actions);
    void followLink(const QString& target);                             ///< see Pane::linkChosen
    void followLinkIn(const ClusterId& cluster, const QString& target); ///< see clusterLink
    void openNeed(const service::Need& need);
    /// Opens a cluster file, kubeconfig, package or certificate, detected by content.
    void openFile(const QString& path);
    void judgeCertificate(const QString& path); ///< empty: the user picks a file
    void showLogs(const NodeId& node);

Q_SIGNALS:
    void alertsChosen();

private:
    void switchPracticeNode(const QString& state, const QString& node); ///< "on" or "off"
    void openPlan(const QString& path);
    void openTask(const QString& id, const QString& subject);
    void openPane(const QString& target);
    void openObligations();

    const UiContext& m_context;
    MainWindow& m_window;
    ClusterActions& m_actions;
};

} // namespace quorate::ui
