// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/cluster/Pane.h"

#include <map>

namespace quorate::ui {

class PageStack;
class RunPage;
class StartPage;
class UpgradeWizard;

/// Packages & upgrade: what is staged and which runs there were; the wizard; the run view while a
/// run is under way. Each cluster keeps its own wizard with all that was chosen, ticked and typed
/// there, and its staging goes on, while another one is looked at.
class UpgradePane final : public Pane {
    Q_OBJECT

public:
    UpgradePane(const UiContext& context, QWidget* parent);
    /// Opens the wizard for the chosen cluster, or the run that is under way; or the page that says
    /// which run cannot be read and stands in its way.
    void startWizard();
    /// The wizard with this package in it, unless something else is under way.
    void offerPackage(const QString& path);
    void showRun(const RunId& id);
    void showObligations(); ///< of the run that is shown
    /// Of the cluster that is shown; null while it is not open.
    [[nodiscard]] UpgradeWizard* wizard() const;
    [[nodiscard]] RunPage& runPage() { return *m_run; }
    [[nodiscard]] bool isRunShown() const; ///< the page of a run, not another one
    [[nodiscard]] bool isStaging() const;  ///< on any cluster
    [[nodiscard]] bool isInUse() const override;

protected:
    void refresh() override;
    void onOtherCluster() override;

private:
    /// What a person left open on one cluster.
    struct Kept {
        UpgradeWizard* wizard = nullptr;
        std::optional<RunId> run{};
    };
    [[nodiscard]] ClusterId shown() const; ///< empty: none
    void findRun();
    void forgetGone();
    void openWizard();
    void closeWizard(const ClusterId& id);
    void onStarted(const ClusterId& id, const RunId& run);

    const UiContext& m_context;
    std::map<ClusterId, Kept> m_kept;
    PageStack* m_stack = nullptr;
    StartPage* m_start = nullptr;
    RunPage* m_run = nullptr;
    bool m_wasStaging = false;
};

} // namespace quorate::ui
