// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quorate/RolloutDemo.h"
#include "core/service/Services.h"
#include "ui/shell/MainWindow.h"

#include <QElapsedTimer>
#include <QTimer>

namespace quorate::ui {
class UpgradeController;
}

namespace quorate::app {

/// Automates the guided upgrade of a practice cluster: clicks the buttons of the real window, saves
/// a screenshot of each stage and the run's report, then quits. Resumes a run that was cut short,
/// if there is one. With a checksum it upgrades a real cluster over SSH instead, but only one whose
/// environment is "test". Refuses any other kind of cluster. Without a cluster and a package, it
/// lets the window make both.
class DemoDriver final : public QObject {
    Q_OBJECT

public:
    struct Options {
        QString folder; ///< for the screenshots and the report
        QString packageFile;
        QString sha256;            ///< of a vendor's file; empty for a practice cluster
        Millis look{1500};         ///< delay that mimics a user reading the screen
        bool showsRollout = false; ///< of the practice clusters, in place of the one upgrade
    };
    DemoDriver(Options options, ui::MainWindow& window, service::Services& services,
               QObject* parent);
    void start();

Q_SIGNALS:
    void finished(int exitCode);

private:
    enum class Stage {
        Connect,
        Overview,
        Nodes,
        Metering, ///< shown only for a practice cluster that the window has started
        Wizard,
        Run,
        Report,
        Rollout ///< takes the place of the last three
    };
    void poll();
    [[nodiscard]] bool advance();   ///< true when the stage is over
    [[nodiscard]] bool isThere();   ///< whether the cluster is ready for the next stage
    [[nodiscard]] bool startOver(); ///< opens the wizard, or the run that was cut short
    [[nodiscard]] bool openWizard();
    [[nodiscard]] bool driveWizard();
    void fillVendorPages(const ui::UpgradeController& controller);
    [[nodiscard]] bool watchRun();
    void saveReport();
    void watchRollout();
    void endWithReport(Async<QStringList> report, bool succeeded, const Text& sentence);
    void picture(const QString& name);
    bool press(const QString& objectName);
    void end(int exitCode, const Text& sentence);
    [[nodiscard]] service::ClusterService* cluster() const;
    [[nodiscard]] ui::MainWindow& window() const { return m_window; }

    Options m_options;
    ui::MainWindow& m_window;
    service::Services& m_services;
    RolloutDemo m_rolloutDemo;
    QTimer m_timer;
    QElapsedTimer m_stageClock;
    Stage m_stage = Stage::Connect;
    int m_pictures = 0;
    std::optional<RunId> m_run;
    int m_picturedStep = 0;
    bool m_hasAskedForCluster = false;
    bool m_ended = false;
};

} // namespace quorate::app
