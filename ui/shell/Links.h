// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/Attention.h"
#include "ui/common/UiContext.h"

namespace quorate::ui {

class ClusterActions;
class MainWindow;

/// Leads from a link, a need or a file to the page or the dialog that deals with it.
class Links final : public QObject {
    Q_OBJECT

public:
    Links(const UiContext& context, MainWindow& window, ClusterActions& actions);
    void followLink(const QString& target); ///< see Pane::linkChosen
    void openNeed(const service::Need& need);
    /// A cluster file, a kubeconfig, a package or a certificate, by what it holds.
    void openFile(const QString& path);
    void judgeCertificate(const QString& path); ///< empty: a person chooses it
    void showLogs(const NodeId& node);

Q_SIGNALS:
    void alertsChosen();
    void message(const QString& text); ///< for the status strip

private:
    void openRuns();
    void openObligations();

    const UiContext& m_context;
    MainWindow& m_window;
    ClusterActions& m_actions;
};

} // namespace quorate::ui
