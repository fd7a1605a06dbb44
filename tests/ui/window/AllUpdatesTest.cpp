// SPDX-License-Identifier: GPL-3.0-or-later
// The Updates page for all clusters, and the choice of packages wherever the window offers it.
#include "tests/ui/window/WindowFixture.h"

#include "tests/fixtures/UnpatchedEstate.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/HeadlineBar.h"
#include "ui/shell/Links.h"
#include "ui/upgrade/start/OffersCard.h"

#include <QCheckBox>
#include <QComboBox>
#include <QMenu>
#include <QSignalSpy>
#include <QTest>

namespace quorate::ui {
namespace {

class AllUpdates : public WindowFixture {
protected:
    void SetUp() override
    {
        auto statuses = fixtures::unpatchedEstate();
        atHome = true;
        openUnpainted(statuses.front(), {statuses.begin() + 1, statuses.end()});
        window.reset();
        watch = std::make_unique<service::UpdateWatch>(*clusters, upgrades, runs, clock);
        fixtures::offerEstateUpdates(*clusters, upgrades, *watch);
        context->updates = watch.get();
        window = std::make_unique<MainWindow>(*context);
        window->show();
        showPage();
    }
    void showPage()
    {
        window->showPane(u"updatesPane"_s);
        test::drainEvents();
    }
    /// In the row whose first cell starts with `row`.
    static QModelIndex cellOf(const TableView& table, const QString& row, const char* column)
    {
        const TableProxy& rows = *table.proxy();
        const int at =
            qobject_cast<TableModel*>(rows.sourceModel())->columnOf(QLatin1String(column));
        const QModelIndex first = rows.match(rows.index(0, 0), Qt::DisplayRole, row).value(0);
        return first.siblingAtColumn(at);
    }
    QString cell(const char* table, const QString& row, const char* column)
    {
        return cellOf(*find<TableView>(table), row, column).data().toString();
    }
    Tick tickOf(const char* table, const QString& package)
    {
        return Tick(cellOf(*find<TableView>(table), package, "package").data(TickRole).toInt());
    }
    void clickTick(const char* name, const QString& package)
    {
        auto* table = find<TableView>(name);
        const QRect box = table->visualRect(cellOf(*table, package, "package"));
        QTest::mouseClick(table->viewport(), Qt::LeftButton, {},
                          {box.left() + theme.px(16), box.center().y()});
    }
    QCheckBox* securityOnly()
    {
        const auto all = window->findChildren<QCheckBox*>(u"securityOnlyCheck"_s);
        return *std::ranges::find_if(all, &QCheckBox::isVisible);
    }
    /// Returns the titles of the open menu's items, and triggers the one with `title`.
    static QStringList pick(const QString& title, QMenu* menu = nullptr)
    {
        menu = menu != nullptr ? menu : qobject_cast<QMenu*>(QApplication::activePopupWidget());
        QStringList titles;
        if (menu == nullptr) {
            return titles;
        }
        for (QAction* item : menu->actions()) {
            titles.append(item->text());
            if (item->text() == title) {
                menu->hide();
                item->trigger();
            }
        }
        return titles;
    }
    /// The request for which the wizard has asked a plan last.
    service::PlanRequest planned()
    {
        EXPECT_TRUE(test::waitUntil([this] {
            const auto* summary = window->findChild<QWidget*>(u"planSummary"_s);
            return summary != nullptr && summary->isVisible();
        }));
        return upgrades.asked.empty() ? service::PlanRequest() : upgrades.asked.back();
    }

    static constexpr const char* kPackages = "allUpdatesTable";
    std::unique_ptr<service::UpdateWatch> watch;
};

TEST_F(AllUpdates, ShowsWhatIsUrgentAndWhereItAlreadyRuns)
{
    const QString headline = find<HeadlineBar>("allUpdatesHeadline")->text();
    EXPECT_TRUE(headline.contains(u"4 clusters lack security fixes")
                && headline.contains(u"23 days"))
        << headline.toStdString();
    EXPECT_EQ(cell(kPackages, u"openssl"_s, "fixes"), u"Security (important), 2 CVEs");
    EXPECT_EQ(cell(kPackages, u"openssl"_s, "pending"), u"23 days");
    EXPECT_TRUE(cell(kPackages, u"openssl"_s, "test").startsWith(u"Since "));
    EXPECT_EQ(cell(kPackages, u"openssl"_s, "production"), u"6 hosts");
    EXPECT_EQ(cell(kPackages, u"backup-agent"_s, "fixes"), u"Excluded on orders-kv");
    EXPECT_EQ(cell(kPackages, u"backup-agent"_s, "staging"), u"Not installed");
    EXPECT_EQ(tickOf(kPackages, u"backup-agent"_s), Tick::Locked);
    auto* table = find<TableView>(kPackages);
    EXPECT_TRUE(table->isColumnHidden(cellOf(*table, u"curl"_s, "practice").column()));
    EXPECT_TRUE(find<QAbstractButton>("notCoveredFold")->text().startsWith(u"1 cluster is not"));
    EXPECT_FALSE(find<QWidget>("unknownHostsFold")->isVisible());

    find<Pane>("updatesPane")
        ->findChild<QLineEdit*>(u"filterField"_s)
        ->setText(u"cve-2026-10002"_s);
    ASSERT_EQ(table->proxy()->rowCount(), 1);
    table->selectRow(0);
    EXPECT_TRUE(find<QLabel>("updateAdvisories")->text().contains(u"RLSA-2026:1001"));
    find<QComboBox>("updatesViewBox")->setCurrentIndex(1);
    EXPECT_EQ(find<TableView>("updateClusterTable")->proxy()->rowCount(), 2)
        << "those that lack it";
}

TEST_F(AllUpdates, AHostThatWasNotAskedIsUnknown)
{
    for (auto& [id, survey] : upgrades.surveys) {
        for (HostUpdates& host : survey) {
            host.updates.clear();
            host.pendingSince.clear();
        }
        if (id.value == u"shop-kv") {
            watch->note(id, survey); // the host was up to date before it fell silent
            survey.back() = {.node = survey.back().node, .problem = u"No route"_s};
        }
        watch->note(id, survey);
    }
    ASSERT_TRUE(test::waitUntil([&] { return find<QWidget>("unknownHostsFold")->isVisible(); }));
    EXPECT_EQ(find<HeadlineBar>("allUpdatesHeadline")->content().tone, Tone::Unknown);
    find<QComboBox>("updatesViewBox")->setCurrentIndex(1);
    securityOnly()->click();
    EXPECT_EQ(find<TableView>("updateClusterTable")->proxy()->rowCount(), 1);
    EXPECT_EQ(cell("updateClusterTable", u"shop-kv"_s, "security"), u"Unknown");
}

TEST_F(AllUpdates, APatchTakesTheChoiceOnceAndTestComesFirst)
{
    clickTick(kPackages, u"kernel"_s);
    EXPECT_EQ(tickOf(kPackages, u"kernel"_s), Tick::Off);
    securityOnly()->click();
    ASSERT_TRUE(press("patchClusterButton"));
    EXPECT_EQ(pick(u"Patch shop-kv…"_s), (QStringList{u"Patch orders-kv…"_s, u"Patch shop-kv…"_s}));
    const service::PlanRequest chosen = planned();
    EXPECT_EQ(chosen.cluster.value, u"shop-kv");
    EXPECT_TRUE(chosen.securityOnly);
    EXPECT_EQ(chosen.excluded, QStringList{u"kernel"_s});

    for (const QString& next : {u"kv-test"_s, u"shop-kv"_s}) { // the latter's wizard is still open
        showPage();
        EXPECT_EQ(tickOf(kPackages, u"kernel"_s), Tick::On);
        ASSERT_TRUE(press("patchClusterButton"));
        EXPECT_EQ(pick(u"Patch %1…"_s.arg(next)).value(0), u"Patch kv-test…");
        const service::PlanRequest plain = planned();
        EXPECT_EQ(plain.cluster.value, next);
        EXPECT_TRUE(!plain.securityOnly && plain.excluded.isEmpty());
    }
}

TEST_F(AllUpdates, TheSelectedClusterIsPatchedAndItsOptionsHaveThePackages)
{
    upgrades.nextPlan->warnings.push_back(
        {procedure::kPackagesExcluded, Severity::Info, u"It excludes vim."_s});
    find<QComboBox>("updatesViewBox")->setCurrentIndex(1);
    find<TableView>("updateClusterTable")->selectId(u"kv-staging"_s);
    ASSERT_TRUE(press("patchClusterButton"));
    EXPECT_EQ(planned().cluster.value, u"kv-staging");
    EXPECT_TRUE(std::ranges::contains(find<KeyValueList>("planFacts")->items(),
                                      KeyValueItem{u"Left out"_s, u"It excludes vim."_s}));
    ASSERT_TRUE(press("planOptionsButton"));
    auto* table = find<TableView>("wizardPackagesTable");
    table->selectRow(cellOf(*table, u"tzdata"_s, "package").row());
    QTest::keyClick(table, Qt::Key_Space);
    ASSERT_TRUE(press("wizardNextButton"));
    EXPECT_EQ(planned().excluded, QStringList{u"tzdata"_s});
}

TEST_F(AllUpdates, AClustersOwnPageOffersTheChoiceOnce)
{
    const char* own = "pendingUpdatesTable";
    const auto showOwnPage = [&] {
        window->links().followLink(clusterLink(ClusterId{u"orders-kv"_s}, u"updates"_s));
        return test::waitUntil([&] { return find<TableView>(own)->isVisible(); });
    };
    ASSERT_TRUE(showOwnPage());
    EXPECT_EQ(cell(own, u"backup-agent"_s, "fixes"), u"Excluded");
    EXPECT_EQ(cell(own, u"openssl"_s, "pending"), u"23 days");
    clickTick(own, u"curl"_s);
    clickTick(own, u"backup-agent"_s);
    ASSERT_TRUE(press("patchHostsButton") && press("wizardNextButton"));
    EXPECT_EQ(planned().excluded, QStringList{u"curl"_s});
    ASSERT_TRUE(showOwnPage());
    EXPECT_EQ(tickOf(own, u"curl"_s), Tick::On);
}

TEST_F(AllUpdates, LastingExclusionsAreSetFromARowOrTyped)
{
    auto* table = find<TableView>(kPackages);
    table->selectRow(cellOf(*table, u"openssl"_s, "package").row());
    QTest::keyClick(table, Qt::Key_Menu);
    auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    ASSERT_NE(menu, nullptr);
    EXPECT_EQ(pick(u"Always exclude on shop-kv"_s, menu->findChild<QMenu*>()).size(), 2);
    menu->close();
    EXPECT_EQ(clusters->at(1).excludedPackages, QStringList{u"openssl"_s});
    EXPECT_TRUE(test::waitUntil(
        [&] { return cell(kPackages, u"openssl"_s, "fixes").contains(u"Excluded on shop-kv"); }));

    window->links().followLink(clusterLink(ClusterId{u"shop-kv"_s}, u"upgrade"_s));
    dialogs.textAnswers = {u"tz*, curl"_s};
    ASSERT_TRUE(press("exclusionsItem"));
    EXPECT_EQ(dialogs.textQuestions.back().text, u"openssl");
    EXPECT_FALSE(dialogs.textQuestions.back().problem(u"curl=8"_s).isEmpty());
    EXPECT_EQ(clusters->at(1).excludedPackages, (QStringList{u"curl"_s, u"tz*"_s}));
    EXPECT_TRUE(test::waitUntil([&] {
        return std::ranges::any_of(window->findChildren<QLabel*>(), [](const QLabel* label) {
            return label->isVisible() && label->text() == u"2 operating system updates";
        });
    }));
}

TEST_F(AllUpdates, ANewProductVersionLeadsToTheUpgradeOfOneCluster)
{
    auto* table = find<TableView>("newVersionTable");
    EXPECT_TRUE(cell("newVersionTable", u"etcd"_s, "test").startsWith(u"Since "));
    table->selectRow(0);
    QTest::keyClick(table, Qt::Key_Return);
    EXPECT_EQ(pick(u"Upgrade kv-staging…"_s).value(0), u"Upgrade kv-staging…");
    const service::PlanRequest request = planned();
    EXPECT_EQ(request.cluster.value, u"kv-staging");
    EXPECT_EQ(request.parameters.at(u"version"_s), u"3.5.21-1.el9");
}

TEST_F(AllUpdates, F5RefreshesEveryClusterOnlyOnThisPage)
{
    window->activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(window.get()));
    QTest::keyClick(window->windowHandle(), Qt::Key_F5);
    EXPECT_TRUE(test::waitUntil([&] { return upgrades.indexRefreshes == 4; }));
    window->showHome();
    test::drainEvents();
    QTest::keyClick(window->windowHandle(), Qt::Key_F5);
    test::drainEvents();
    EXPECT_EQ(upgrades.indexRefreshes, 4);
}

TEST_F(AllUpdates, IsRebuiltOnceForABurstAndNeverWhileHidden)
{
    const QSignalSpy rebuilt(find<TableView>(kPackages)->proxy()->sourceModel(),
                             &QAbstractItemModel::rowsInserted);
    const ClusterId id{u"kv-test"_s};
    const auto addUpdates = [&](int first) {
        for (int number = first; number < first + 5; ++number) {
            upgrades.surveys[id].front().updates.push_back(
                {u"zz-%1"_s.arg(number), u"1"_s, u"2"_s});
            watch->note(id, upgrades.surveys[id]);
        }
    };
    addUpdates(0);
    ASSERT_TRUE(test::waitUntil([&] { return !cell(kPackages, u"zz-4"_s, "to").isEmpty(); }));
    EXPECT_EQ(rebuilt.size(), 1);
    auto* page = find<Pane>("updatesPane");
    window->showHome();
    addUpdates(5);
    page->tick();
    EXPECT_EQ(rebuilt.size(), 1);
    showPage();
    EXPECT_EQ(cell(kPackages, u"zz-9"_s, "to"), u"2");
}

TEST_F(AllUpdates, ARefreshOfOneClusterDoesNotShowOnAnother)
{
    const Resolver<UpdateSurvey> late;
    upgrades.refreshOutcome = late.future();
    OffersCard card(*context, nullptr);
    auto* button = card.findChild<QAbstractButton*>(u"refreshOffersButton"_s);
    const auto isRefreshing = [&](int index) {
        card.showCluster(&clusters->at(index), true);
        const bool saysSo = std::ranges::any_of(card.findChildren<QLabel*>(), [](QLabel* label) {
            return label->text().startsWith(u"Refreshing");
        });
        EXPECT_NE(button->isEnabled(), saysSo);
        return saysSo;
    };
    EXPECT_FALSE(isRefreshing(0));
    button->click();
    EXPECT_FALSE(isRefreshing(1));
    EXPECT_TRUE(isRefreshing(0));
    late.resolve(UpdateSurvey());
    EXPECT_TRUE(test::waitUntil([&] { return !isRefreshing(0); }));
}

} // namespace
} // namespace quorate::ui
