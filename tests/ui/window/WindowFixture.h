// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/Test.h"
#include "ui/common/widget/Lists.h"
#include "ui/common/widget/ProblemCard.h"

#include "core/procedure/load/Loader.h"
#include "core/procedure/plan/Planner.h"
#include "core/service/alert/ActivityFeed.h"
#include "core/service/alert/Timeline.h"
#include "core/service/history/ReportGlue.h"
#include "tests/fixtures/FixtureActivity.h"
#include "tests/fixtures/FixtureRuns.h"
#include "tests/fixtures/FixtureServices.h"
#include "tests/ui/common/DialogsFake.h"
#include "ui/shell/MainWindow.h"
#include "ui/shell/PaneStack.h"

#include <QAbstractButton>
#include <QAction>
#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QTabBar>

#include <algorithm>

namespace quorate::ui {

/// The real window over fixture services, with dialogs that answer by script.
class WindowFixture : public testing::Test {
protected:
    /// With all its panes.
    void open(service::ClusterStatus status)
    {
        openUnpainted(std::move(status));
        makeAllPanes();
    }
    void makeAllPanes()
    {
        auto* stack = window->findChild<PaneStack*>();
        for (int index = 0; index < stack->count(); ++index) {
            stack->pane(index);
        }
        test::drainEvents();
    }
    /// Panes have pages that are panes, too.
    [[nodiscard]] bool hasEachPaneOnce() const
    {
        const auto* tabs = window->findChild<QTabBar*>(QStringLiteral("paneTabs"));
        const auto panes = window->findChildren<Pane*>();
        return tabs->count() == std::ranges::count_if(panes, [](const Pane* pane) {
                   const QWidget* scroll = pane->parentWidget()->parentWidget();
                   return qobject_cast<PaneStack*>(scroll->parentWidget()) != nullptr;
               });
    }
    /// As it is before the event loop runs: with its first pane.
    void openUnpainted(service::ClusterStatus status,
                       std::vector<service::ClusterStatus> others = {})
    {
        others.insert(others.begin(), std::move(status));
        clusters = std::make_unique<fixtures::FixtureRegistry>(std::move(others));
        attention = std::make_unique<service::Attention>(*clusters, runs, clock);
        timeline = std::make_unique<service::Timeline>(
            *clusters, runs, clock,
            service::Timeline::Keep{.incidents = [this](TimePoint) { return incidents; }});
        attention->look();
        context =
            std::make_unique<UiContext>(UiContext{.theme = theme,
                                                  .dialogs = dialogs,
                                                  .clock = clock,
                                                  .clusters = *clusters,
                                                  .upgrades = upgrades,
                                                  .runs = runs,
                                                  .activity = activity,
                                                  .attention = *attention,
                                                  .timeline = *timeline,
                                                  .evidence = [this] { return ready(evidence); },
                                                  .userName = QStringLiteral("ops1")});
        window = std::make_unique<MainWindow>(*context);
        if (!atHome && !clusters->clusters().empty()) {
            window->showCluster(clusters->clusters().front());
        }
        window->show();
    }
    /// A cluster whose platform can do what Kubernetes can.
    void openKubernetes(bool readOnly = false)
    {
        auto status = fixtures::shopKube();
        status.readOnly = readOnly;
        open(std::move(status));
        clusters->at(0).offline().able = fixtures::kubeCapabilities();
    }
    /// On node-1 of that cluster.
    void beginAct(int cluster, Act act)
    {
        service::ActProgress begun;
        begun.node = NodeId{QStringLiteral("node-1")};
        begun.act = std::move(act);
        clusters->at(cluster).underWay.push_back(std::move(begun));
    }
    /// The wizard meets a package for the gateways, the shipped procedures and a plan made of both.
    void prepareUpgrade()
    {
        upgrades.shipped = procedure::loadProcedures().value();
        Package package;
        package.path = QStringLiteral("/nowhere/p.qpkg");
        package.manifest = {QStringLiteral("mss-appliance"),
                            SystemKind::Mss,
                            Version{14, 2, 0, 0},
                            {{Version{14, 0, 0, 0}, Version{14, 2, 0, 0}}},
                            {}};
        package.sizeBytes = 1000;
        package.sha256 = QByteArray(32, 'h');
        upgrades.nextPackage = package;
        const auto method = upgrades.procedures(SystemKind::Mss).front();
        procedure::PlanOptions options;
        options.capabilities.insert(method.capabilities.begin(), method.capabilities.end());
        upgrades.nextPlan =
            procedure::makePlan(method, *fixtures::gatewayProd().snapshot, package, options);
        ASSERT_TRUE(upgrades.nextPlan)
            << describe(upgrades.nextPlan.error()).english().toStdString();
    }
    template <typename T>
    T* find(const char* name)
    {
        T* found = window->findChild<T*>(QString::fromLatin1(name));
        EXPECT_NE(found, nullptr) << name;
        return found;
    }
    /// All values of a list.
    QString valuesOf(const char* name)
    {
        QStringList values;
        std::ranges::transform(find<KeyValueList>(name)->items(), std::back_inserter(values),
                               &KeyValueItem::value);
        return values.join(u'\n');
    }
    void typeClusterName()
    {
        find<QLineEdit>("consentEdit")->setText(clusters->at(0).status()->identity.name);
    }
    /// A button, or an item under More.
    bool press(const char* name)
    {
        if (auto* item = window->findChild<QAction*>(QString::fromLatin1(name))) {
            const bool isEnabled = item->isEnabled();
            item->trigger();
            test::drainEvents();
            return isEnabled;
        }
        auto* button = find<QAbstractButton>(name);
        if (button == nullptr || !button->isEnabled()) {
            return false;
        }
        button->click();
        test::drainEvents();
        return true;
    }
    void TearDown() override
    {
        window.reset();
        if (clusters) {
            EXPECT_EQ(clusters->at(0).offline().attempts, 0);
        }
        EXPECT_EQ(dialogs.unexpected, 0);
    }

    Theme theme;
    DialogsFake dialogs;
    ManualClock clock{fixtures::sceneTime()};
    std::unique_ptr<fixtures::FixtureRegistry> clusters;
    fixtures::FixtureUpgradeService upgrades;
    fixtures::FixtureRunService runs;
    std::vector<store::ActivityEntry> log; ///< newest first
    qsizetype entriesRead = 0;
    Result<store::ChainCheck> logCheck = store::ChainCheck{.isComplete = true};
    service::ActivityFeed activity{[this](int countMax, const store::ActivityRange& range) {
                                       auto found = fixtures::activityIn(log, countMax, range);
                                       entriesRead += std::ssize(found);
                                       return found;
                                   },
                                   [this](const store::ChainCheck&, int) { return logCheck; }};
    Result<service::EvidenceIdentity> evidence = service::EvidenceIdentity{};
    std::vector<store::Incident> incidents; ///< of before the program was started
    bool atHome = false;                    ///< as the program opens: not on the first cluster
    std::unique_ptr<service::Attention> attention;
    std::unique_ptr<service::Timeline> timeline;
    std::unique_ptr<UiContext> context;
    std::unique_ptr<MainWindow> window;
};

} // namespace quorate::ui
