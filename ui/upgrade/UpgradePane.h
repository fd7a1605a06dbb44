// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/plan/UpgradeService.h"
#include "core/service/work/Offers.h"
#include "ui/cluster/Pane.h"

#include <map>

namespace quorate::ui {

class OtherRunPage;
class PageStack;
class RunPage;
class StartPage;
class UpdatesPage;
class UpgradeController;
class UpgradeWizard;

/// Packages & upgrade: staged packages and past runs, the wizard, and the view of an active run.
/// Each cluster has its own wizard, which keeps its input and continues staging while another
/// cluster is shown.
class UpgradePane final : public Pane {
    Q_OBJECT

public:
    UpgradePane(const UiContext& context, QWidget* parent);
    /// Opens the wizard for the selected cluster. Shows the active run instead if there is one, or
    /// the start page if an unreadable run blocks the wizard.
    void startWizard();
    /// Opens the wizard at the options of this method. Null if other work is shown instead.
    UpgradeController* startMethod(const ProcedureId& method, const std::vector<NodeId>& nodes);
    void startEnding(procedure::WorkKind ending); ///< at its plan
    void startRestart();                          ///< of all nodes, at its plan
    void showUpdates();                           ///< of each host
    void showMainPage() override;
    /// Opens the wizard with this package, unless other work is in progress.
    void offerPackage(const QString& path);
    /// Opens the wizard with a saved plan for the selected cluster, unless a package is being
    /// staged.
    void offerPlan(const procedure::Plan& plan);
    void showRun(const RunId& id);
    void showRuns();        ///< the list, unless the wizard is open
    void showObligations(); ///< of the run that is shown
    /// The current cluster's wizard; null if it is not open.
    [[nodiscard]] UpgradeWizard* wizard() const;
    [[nodiscard]] RunPage& runPage() { return *m_run; }
    [[nodiscard]] bool isRunShown() const; ///< whether the run page is the current page
    [[nodiscard]] bool isStaging() const;  ///< on any cluster

protected:
    void refresh() override;
    void onOtherCluster() override;

private:
    /// What a person left open on one cluster.
    struct Kept {
        UpgradeWizard* wizard = nullptr;
        std::optional<RunId> run{};
        std::optional<RunId> left{}; ///< the active run, if the user left it for the list of runs
        RunId ownSeen{};             ///< the active run that was last shown
        RunId otherSeen{};           ///< the colleague's run that was last shown unasked
    };
    [[nodiscard]] ClusterId shown() const; ///< empty: none
    void findRun();
    void showOtherRun(const RunId& id);
    void forgetGone();
    void startRollback();
    void startOffer(const service::WorkOffer& offer);
    void openWizard(const std::optional<service::PlanRequest>& preset = {});
    void openAtPlan(const service::PlanRequest& preset);
    void closeWizard(const ClusterId& id);
    void onStarted(const ClusterId& id, const RunId& run);

    const UiContext& m_context;
    std::map<ClusterId, Kept> m_kept;
    PageStack* m_stack = nullptr;
    StartPage* m_start = nullptr;
    RunPage* m_run = nullptr;
    OtherRunPage* m_other = nullptr;  ///< made on first use
    UpdatesPage* m_updates = nullptr; ///< likewise
    bool m_wasStaging = false;
};

} // namespace quorate::ui
