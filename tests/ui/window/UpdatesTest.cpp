// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/window/WindowFixture.h"

#include "core/service/alert/UpdateWatch.h"
#include "tests/fixtures/UnpatchedEtcd.h"
#include "ui/common/table/TableView.h"
#include "ui/products/ProductsPane.h"

namespace quorate::ui {
namespace {

class UpdatesWindow : public WindowFixture {
protected:
    void SetUp() override
    {
        open(fixtures::runningEtcd());
        fixtures::offerUpdates(clusters->at(0), upgrades);
        window->showPane(u"productsPane"_qs);
        find<ProductsPane>("productsPane")->showPage(u"updatesPage"_qs);
        ASSERT_TRUE(test::waitUntil([&] { return shows(u"1 host needs a reboot"_qs); }));
    }
    bool shows(const QString& text)
    {
        return std::ranges::any_of(window->findChildren<QLabel*>(), [&text](const QLabel* label) {
            return label->isVisible() && label->text().contains(text);
        });
    }
    bool next()
    {
        return test::waitUntil([&] { return find<QWidget>("wizardNextButton")->isEnabled(); })
               && press("wizardNextButton");
    }
};

TEST_F(UpdatesWindow, ProposesTheHostsAndRebootsThatAreNeeded)
{
    ASSERT_TRUE(press("patchHostsButton"));
    ASSERT_TRUE(next() && next());
    ASSERT_TRUE(test::waitUntil([&] { return find<QWidget>("planUpdates")->isVisible(); }));
    EXPECT_EQ(upgrades.asked.back().nodes, (std::vector{NodeId{u"kv-1"_qs}, NodeId{u"kv-2"_qs}}));
    EXPECT_EQ(upgrades.asked.back().parameters.at(u"reboot-if-needed"_qs), u"true");
    EXPECT_TRUE(shows(u"Reboot only the hosts that need it: yes"_qs));
}

TEST_F(UpdatesWindow, OverviewLeadsFromAnAvailableVersionToItsUpgrade)
{
    const ProcedureId procedure{u"etcd-upgrade-apt"_qs};
    for (HostUpdates& host : upgrades.survey) {
        host.packages = {{.component = {u"etcd"_qs, u"etcd"_qs, procedure},
                          .name = u"etcd-server"_qs,
                          .installed = u"3.5.16-3"_qs,
                          .offered = {u"3.5.16-4"_qs, u"3.6.1-1"_qs}}};
    }
    service::UpdateWatch watch(*clusters, upgrades, runs, clock);
    const ClusterId cluster = clusters->clusters().front();
    watch.note(cluster, upgrades.survey);
    context->updates = &watch;
    window = std::make_unique<MainWindow>(*context);
    const auto closing = qScopeGuard([this] { window.reset(); });
    window->showCluster(cluster);
    window->showPane(u"overviewPane"_qs);
    window->show();
    ASSERT_TRUE(
        test::waitUntil([&] { return shows(u"etcd 3.5.16-4 and 3.6.1-1 are available"_qs); }));
    EXPECT_TRUE(shows(u"1 security update is pending"_qs));
    const auto buttons = find<QWidget>("overviewPane")->findChildren<QAbstractButton*>();
    const auto link = std::ranges::find(buttons, u"Upgrade…"_qs, &QAbstractButton::text);
    ASSERT_NE(link, buttons.end());
    (*link)->click();
    ASSERT_TRUE(next());
    EXPECT_EQ(upgrades.asked.back().procedure, procedure);
    EXPECT_EQ(upgrades.asked.back().parameters.at(u"version"_qs), u"3.5.16-4");
}

TEST_F(UpdatesWindow, ChoosingNoHostDoesNotMeanAll)
{
    find<TableView>("updateHostTable")->selectId(u"kv-2"_qs);
    ASSERT_TRUE(press("patchHostsButton"));
    find<QAbstractButton>("node-kv-2")->click();
    EXPECT_FALSE(find<QWidget>("wizardNextButton")->isEnabled());
    find<QAbstractButton>("node-kv-3")->click();
    ASSERT_TRUE(next());
    EXPECT_EQ(upgrades.asked.back().nodes, std::vector{NodeId{u"kv-3"_qs}});
}

TEST_F(UpdatesWindow, RefreshesOnlyOnRequestAndNamesAFailure)
{
    upgrades.survey.back().problem = u"No route"_qs;
    ASSERT_TRUE(press("refreshIndexesButton"));
    EXPECT_TRUE(test::waitUntil([&] { return shows(u"kv-3: No route"_qs); }));
    EXPECT_EQ(upgrades.indexRefreshes, 1);
}

} // namespace
} // namespace quorate::ui
