// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/window/WindowFixture.h"

#include "core/service/Services.h"
#include "core/service/cluster/Systems.h"
#include "tests/fixtures/GuidedMss.h"
#include "tests/support/StandInHosts.h"
#include "ui/common/widget/Notices.h"
#include "ui/shell/TaskDialog.h"
#include "ui/upgrade/UpgradePane.h"
#include "ui/upgrade/wizard/UpgradeWizard.h"

#include <QAction>
#include <QMenu>
#include <QPushButton>

namespace quorate::ui {
namespace {

class TasksWindow : public WindowFixture {
protected:
    void SetUp() override
    {
        open(fixtures::guidedMss());
        fixtures::equipMss(clusters->at(0), upgrades);
    }
    bool noticeAfter(const char* button, const char* text)
    {
        return press(button) && test::waitUntil([&] {
                   return find<NoticeBar>("taskNotice")->text().contains(QLatin1String(text));
               });
    }
};

TEST_F(TasksWindow, EveryDescribedTaskHasAButtonOnAVisiblePage)
{
    QStringList shown{u"task-reboot"_s, u"task-shutdown"_s}; // in the node's menu
    const auto collect = [&] {
        test::drainEvents();
        for (const auto* button : window->findChildren<QAbstractButton*>()) {
            shown += button->isVisible() ? button->objectName() : QString();
            for (const auto* item : button->findChildren<QAction*>()) { // under More
                shown += button->isVisible() ? item->objectName() : QString();
            }
        }
    };
    auto* panes = window->findChild<PaneStack*>();
    for (int index = 0; index < panes->count(); ++index) {
        EXPECT_TRUE(panes->isOffered(index));
        window->showPane(panes->entry(index).name);
        collect();
        auto* tabs = panes->pane(index)->findChild<QTabBar*>({}, Qt::FindDirectChildrenOnly);
        for (int tab = 0; tabs != nullptr && tab < tabs->count(); ++tab) {
            tabs->setCurrentIndex(tabs->isTabVisible(tab) ? tab : 0);
            collect();
        }
    }
    window->showPane(u"meteringPane"_s);
    QMenu* more = find<QPushButton>("usageMoreButton")->menu();
    Q_EMIT more->aboutToShow();
    for (const QAction* item : more->actions()) {
        shown += item->objectName();
    }
    EXPECT_TRUE(shown.contains(u"task-product-add"));
    for (const systems::Task& task : service::tasksOf(clusters->at(0), upgrades)) {
        EXPECT_TRUE(!task.hasMethod() || shown.contains(u"task-"_s + task.id))
            << task.id.toStdString();
    }
}

TEST_F(TasksWindow, RebootOpensTheProcedureForThatNode)
{
    window->nodeActions().setNode(u"mss-2"_s);
    find<QAction>("rebootAction")->trigger();
    ASSERT_NE(window->upgradePane().wizard(), nullptr);
    const UpgradeController& choices = window->upgradePane().wizard()->controller();
    EXPECT_EQ(choices.method()->id.value, u"mss-linux-reboot");
    EXPECT_EQ(choices.chosenNodes(), std::vector{NodeId{u"mss-2"_s}});
}

TEST_F(TasksWindow, StepsAndVerdictHoldOnlyForTheCheckedInput)
{
    const test::StandInHosts hosts;
    hosts.write("home/systems/demo/system.yaml", R"(
format: 2
id: demo
title: Demo
rules: [{at-least: 1}]
poll: {answers: {up: {run: 'true'}}, jq: '{ready: .up.ok}'}
actions: {gone: {check: 'test ! -e "$HOST/$name"'}}
tasks: {product-remove: {steps: ["Delete {name}."], proof: gone}}
)");
    const auto services =
        service::Services::open({.home = hosts.path("home"), .useKeychain = false}).value();
    const auto definition = services->systems().find(u"demo"_s).value();
    ASSERT_TRUE(services->systems().accept(*definition));
    service::ConnectRequest request;
    request.file = service::clusterOfHosts(*definition, {.hosts = {u"a"_s}}).value();
    const auto connected = test::waitFor(services->clusters().connectCluster(request)).value();
    const TaskDialog dialog(*context, *services->clusters().service(connected.cluster.value()),
                            {definition->tasks.front()}, {}, window.get());

    ASSERT_TRUE(noticeAfter("prepareTaskButton", "must not be empty"));
    EXPECT_FALSE(press("verifyTaskButton"));
    find<QLineEdit>("input-name")->setText(u"members"_s);
    ASSERT_TRUE(noticeAfter("prepareTaskButton", "Follow these steps"));
    EXPECT_EQ(find<QLabel>("taskSteps")->text(), u"1. Delete members.");
    ASSERT_TRUE(noticeAfter("verifyTaskButton", "a check failed"));
    QFile::remove(hosts.path("a/members"));
    ASSERT_TRUE(noticeAfter("verifyTaskButton", "done and verified"));
    find<QLineEdit>("input-name")->setText(u"demo"_s);
    EXPECT_EQ(find<NoticeBar>("taskNotice")->text(), QString());
    EXPECT_FALSE(press("verifyTaskButton"));
}

} // namespace
} // namespace quorate::ui
