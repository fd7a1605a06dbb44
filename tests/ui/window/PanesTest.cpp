// SPDX-License-Identifier: GPL-3.0-or-later
// The panes of the window: made when they are needed, and only then.
#include "tests/ui/window/WindowFixture.h"

#include "tests/fixtures/FixtureCertificates.h"
#include "tests/fixtures/FixtureClusters.h"
#include "ui/certificates/BoardPage.h"
#include "ui/cluster/NodeActions.h"
#include "ui/cluster/OverviewPane.h"
#include "ui/cluster/Practice.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/HeadlineBar.h"
#include "ui/common/widget/Lists.h"
#include "ui/common/widget/Notices.h"
#include "ui/home/HomePage.h"
#include "ui/shell/PracticeMenu.h"
#include "ui/shell/StatusStrip.h"
#include "ui/upgrade/UpgradePane.h"

#include <QHeaderView>

#include <algorithm>

namespace quorate::ui {
namespace {

class Panes : public WindowFixture {
protected:
    bool has(const char* name) const
    {
        return window->findChild<Pane*>(QString::fromLatin1(name)) != nullptr;
    }
};

TEST_F(Panes, OnlyTheFirstIsThereBeforeTheWindowIsPainted)
{
    openUnpainted(fixtures::gatewayProd());
    EXPECT_TRUE(has("overviewPane"));
    for (const char* other : {"nodesPane", "upgradePane", "activityPane", "productsPane"}) {
        EXPECT_FALSE(has(other)) << other;
    }
}

TEST_F(Panes, OneThatIsAskedForEarlyIsMadeAtOnceAndShowsItsCluster)
{
    openUnpainted(fixtures::gatewayProd());
    window->showPane(QStringLiteral("nodesPane"));
    auto* pane = window->findChild<Pane*>(QStringLiteral("nodesPane"));
    ASSERT_NE(pane, nullptr);
    EXPECT_TRUE(pane->isVisible());
    EXPECT_EQ(find<TableView>("nodeTable")->model()->rowCount(), 3);
    EXPECT_FALSE(has("activityPane"));
}

TEST_F(Panes, NoneIsMadeTwice)
{
    openUnpainted(fixtures::gatewayProd());
    window->showPane(QStringLiteral("upgradePane"));
    makeAllPanes();
    EXPECT_TRUE(hasEachPaneOnce());
    EXPECT_TRUE(window->findChild<Pane*>(QStringLiteral("upgradePane"))->isVisible())
        << "making the others moved the page";
}

TEST_F(Panes, OneThatIsMadeLaterKnowsThatItsClusterIsGone)
{
    openUnpainted(fixtures::gatewayProd());
    window->showCluster(ClusterId{});
    window->showPane(QStringLiteral("nodesPane"));
    EXPECT_EQ(find<TableView>("nodeTable")->model()->rowCount(), 0);
}

TEST_F(Panes, AListThatGrewWhileItsPaneWasHiddenHasRoomForAllOfIt)
{
    open(fixtures::gatewayProd());
    window->showPane(QStringLiteral("nodesPane"));
    test::drainEvents();
    auto status = *clusters->at(0).status();
    platform::Lease lease;
    lease.owner = QStringLiteral("ops2@bastion");
    lease.acquiredAt = clock.now() - Seconds(100);
    lease.expiresAt = clock.now() + Seconds(100);
    status.lease = lease;
    clusters->at(0).setStatus(status);
    test::drainEvents();
    window->showPane(QStringLiteral("overviewPane"));
    test::drainEvents();
    auto* work = find<KeyValueList>("workList");
    ASSERT_TRUE(work->isVisible());
    EXPECT_TRUE(valuesOf("overviewDetails").contains(u"ops2@bastion"));
    EXPECT_GE(work->height(), work->heightForWidth(work->width()));
    EXPECT_GE(work->height(), QFontMetrics(theme.font(TextStyle::Body)).height());
}

std::string workOf(const QWidget& parent)
{
    QStringList values;
    for (const KeyValueItem& item :
         parent.findChild<KeyValueList*>(test::text("workList"))->items()) {
        values.append(item.value);
    }
    return values.join(u'|').toStdString();
}

TEST_F(Panes, TheOverviewShowsARunningChangeOnlyForItsCluster)
{
    openUnpainted(fixtures::gatewayProd(), {fixtures::proxyPair()});
    auto& cluster = clusters->at(0);
    service::ChangeProgress progress{
        .title = test::text("Replace"), .step = test::text("Add"), .done = 1, .steps = 2};
    Q_EMIT cluster.changeProgressed(progress);
    EXPECT_EQ(workOf(*window), "Replace|2 of 2 · Add");
    window->showCluster(clusters->clusters().back());
    EXPECT_EQ(workOf(*window), "");
    window->showCluster(clusters->clusters().front());
    EXPECT_EQ(workOf(*window), "Replace|2 of 2 · Add");
    progress.ended = true;
    Q_EMIT cluster.changeProgressed(progress);
    EXPECT_EQ(workOf(*window), "");

    auto status = *cluster.status();
    status.lease.emplace().note = test::text("Redeploy");
    cluster.setStatus(status);
    EXPECT_THAT(workOf(*window), testing::StartsWith("Locked for maintenance · Redeploy"));
}

TEST_F(Panes, ACertificateReplacementIsShownUntilItEnds)
{
    openUnpainted(fixtures::gatewayProd());
    fixtures::FixtureExchangeService exchanges;
    UiContext own = *context;
    own.exchanges = &exchanges;
    fixtures::FixtureCertificateService certificates;
    own.certificates = &certificates;
    const BoardPage list(own, nullptr);
    const auto* notice = list.findChild<HeadlineBar*>();
    HomePage home(own, nullptr);
    OverviewPane pane(own, *window->findChild<NodeActions*>(), nullptr);
    pane.setCluster(&clusters->at(0));
    service::ExchangeProgress progress{.cluster = clusters->clusters().front()};
    Q_EMIT exchanges.progressed(progress);
    EXPECT_THAT(workOf(pane), testing::StartsWith("Certificate replacement"));
    EXPECT_TRUE(notice->text().contains(u"replacement is in progress"));
    home.show();
    auto* table = home.findChild<TableView*>(test::text("clusterTable"));
    table->selectId(progress.cluster.value);
    EXPECT_TRUE(table->selectionAsText().contains(u"Certificate replacement"));
    progress.isEnded = true;
    Q_EMIT exchanges.progressed(progress);
    EXPECT_FALSE(notice->text().contains(u"in progress"));
    EXPECT_EQ(workOf(pane), "");
}

TEST_F(Panes, TheOverviewsTableIsAsHighAsItsRowsAtEveryTextSize)
{
    theme.setTextScale(1.0);
    open(fixtures::gatewayProd());
    auto* table = find<TableView>("overviewNodeTable");
    const auto rowsShown = [&] { return table->viewport()->height() / double(theme.rowHeight()); };
    EXPECT_EQ(rowsShown(), 3.0);
    theme.setTextScale(1.5);
    test::drainEvents();
    EXPECT_EQ(rowsShown(), 3.0);
    auto status = *clusters->at(0).status();
    auto snapshot = std::make_shared<ClusterSnapshot>(*status.snapshot);
    snapshot->nodes.pop_back();
    status.snapshot = snapshot;
    clusters->at(0).setStatus(status);
    test::drainEvents();
    EXPECT_EQ(rowsShown(), 2.0);
    theme.setTextScale(1.0);
}

TEST_F(Panes, TablesDropSpareColumnsInsteadOfScrollingSideways)
{
    openUnpainted(fixtures::gatewayProd(), {fixtures::keysEmea()});
    const auto expectFit = [this](const char* name) {
        test::drainEvents();
        const auto* table = find<TableView>(name);
        EXPECT_LE(table->horizontalHeader()->length(), table->viewport()->width()) << name;
    };
    window->resize(1024, 700);
    expectFit("overviewNodeTable");
    window->showPane(QStringLiteral("nodesPane"));
    expectFit("nodeTable");
    window->showHome();
    expectFit("clusterTable");
    const QHeaderView* header = find<TableView>("clusterTable")->horizontalHeader();
    constexpr int kUnused = 3; // Ready, and the empty Updates and Work
    EXPECT_GT(header->hiddenSectionCount(), kUnused);
    window->resize(1600, 700);
    expectFit("clusterTable");
    EXPECT_EQ(header->hiddenSectionCount(), kUnused);
}

TEST_F(Panes, NoNodesAreCountedWhileConnecting)
{
    auto status = fixtures::gatewayProdCutOff();
    status.connection = service::ConnectionState::Connecting;
    open(status);
    const auto labels = window->findChild<StatusStrip*>()->findChildren<QLabel*>();
    EXPECT_EQ(std::ranges::count(labels, QStringLiteral("Connecting…"), &QLabel::text), 1);
}

TEST_F(Panes, APracticePackageNeedsTheVersionOfANode)
{
    auto status = fixtures::gatewayProdCutOff();
    auto snapshot = std::make_shared<ClusterSnapshot>(*status.snapshot);
    for (NodeRecord& record : snapshot->nodes) {
        record.last.reset();
    }
    status.snapshot = snapshot;
    openUnpainted(status);
    for (const auto make : {makePracticePackage, makePracticeActivation}) {
        const auto made = test::waitFor(make(clusters->at(0), window.get()));
        ASSERT_FALSE(made);
        EXPECT_EQ(made.error().code, QStringLiteral("practice-version-unknown"));
    }
}

TEST_F(Panes, ARunThatCannotBeReadKeepsTheWizardClosedUntilItIsGivenUp)
{
    const RunId id{QStringLiteral("bad1")};
    runs.damaged = {{id, fixtures::gatewayProd().identity.id,
                     makeError(ErrorKind::Storage, QStringLiteral("journal-damaged"),
                               QStringLiteral("Record 3 cannot be read"))}};
    open(fixtures::gatewayProd());
    window->showPane(QStringLiteral("upgradePane"));
    const auto* start = find<QAbstractButton>("startWizardButton");
    EXPECT_FALSE(start->isEnabled());
    EXPECT_FALSE(start->toolTip().isEmpty());
    window->upgradePane().startWizard();
    EXPECT_EQ(window->upgradePane().wizard(), nullptr);
    auto* notice = find<NoticeBar>("damagedRun-bad1");
    ASSERT_NE(notice, nullptr);
    EXPECT_TRUE(notice->isVisible());
    EXPECT_TRUE(notice->text().contains(QStringLiteral("bad1")));
    EXPECT_TRUE(notice->text().contains(QStringLiteral("Record 3 cannot be read")));
    auto* button = notice->findChild<QAbstractButton*>();
    ASSERT_NE(button, nullptr);
    dialogs.confirmAnswers = {false, true};
    button->click();
    EXPECT_TRUE(runs.commands.empty());
    button->click();
    ASSERT_EQ(dialogs.confirmations.size(), 2U);
    EXPECT_TRUE(dialogs.confirmations[1].consequence.contains(QStringLiteral("each node")));
    ASSERT_EQ(runs.commands.size(), 1U);
    EXPECT_EQ(runs.commands[0], std::pair(id, run::RunCommand::Cancel));
    test::drainEvents();
    EXPECT_EQ(window->findChild<NoticeBar*>(QStringLiteral("damagedRun-bad1")), nullptr);
    start = find<QAbstractButton>("startWizardButton");
    EXPECT_TRUE(start->isEnabled());
    EXPECT_TRUE(start->toolTip().isEmpty());
}

/// What is shown under a cluster's name is about that cluster, or says that it is not.
TEST_F(Panes, WhatIsAboutAllClustersSaysSo)
{
    openUnpainted(fixtures::gatewayProd(), {fixtures::keysEmea()});
    window->showPane(QStringLiteral("upgradePane"));
    const auto titles = find<QWidget>("upgradePane")->findChildren<Card*>();
    EXPECT_TRUE(std::ranges::any_of(titles, [](const Card* card) {
        return card->title() == QLatin1String("Runs on gateway-prod");
    }));
}

TEST_F(Panes, ServicesOfANodeThatCannotBeReachedAreOnlyLastKnown)
{
    auto status = fixtures::gatewayProd();
    auto snapshot = *status.snapshot;
    NodeRecord& away = snapshot.nodes[1];
    away.last->self.services = {{QStringLiteral("ssh"), QStringLiteral("SSH"), true}};
    away.last->observedAt = fixtures::sceneTime() - std::chrono::minutes(5);
    const auto said = [&](bool isReached) {
        away.error =
            isReached
                ? std::nullopt
                : std::optional(makeError(ErrorKind::Timeout, {}, QStringLiteral("no answer")));
        status.snapshot = std::make_shared<ClusterSnapshot>(snapshot);
        clusters->at(0).setStatus(status);
        test::drainEvents();
        for (const auto* list : find<QWidget>("nodesPane")->findChildren<KeyValueList*>()) {
            for (const KeyValueItem& item : list->items()) {
                if (item.key == QLatin1String("SSH")) {
                    return item.value;
                }
            }
        }
        return QString();
    };
    open(status);
    window->showPane(QStringLiteral("nodesPane"));
    find<TableView>("nodeTable")->selectId(away.id.value);
    EXPECT_EQ(said(true), QStringLiteral("running"));
    EXPECT_EQ(said(false), QStringLiteral("last known: running, 5 min ago"));
}

TEST_F(Panes, TheOverviewPollsLicencesRarelyAndShowsAnExpiredOne)
{
    open(fixtures::gatewayProd());
    auto& cluster = clusters->at(0);
    cluster.offline().nextLicences =
        product::LicenceList{.licences = {{.name = QStringLiteral("Gateway"),
                                           .isValid = true,
                                           .expires = clock.now() - Seconds(1)}}};
    const auto pollsAfter = [&](Millis time) {
        clock.advance(time);
        cluster.setStatus(*cluster.status());
        test::drainEvents();
        return cluster.offline().licencesAsked;
    };
    EXPECT_EQ(pollsAfter(std::chrono::minutes(15)), 1);
    EXPECT_EQ(find<QWidget>("productsAttentionButton")->accessibleDescription(),
              u"The licence Gateway has expired");
    EXPECT_EQ(pollsAfter(std::chrono::minutes(14)), 1);
    EXPECT_EQ(pollsAfter(std::chrono::minutes(1)), 2);
    window->showPane(QStringLiteral("activityPane"));
    EXPECT_EQ(pollsAfter(std::chrono::minutes(15)), 2) << "not while the pane is hidden";
}

TEST_F(Panes, EveryKnownPracticeClusterCanBeStartedAndStoppedFromTheMenu)
{
    auto off = fixtures::gatewayProdCutOff();
    off.identity.id = ClusterId{QStringLiteral("off")};
    off.identity.name = QStringLiteral("off");
    openUnpainted(fixtures::gatewayProd(), {off, fixtures::keysEmea()});
    for (const int number : {0, 1}) {
        clusters->at(number).practice = {
            60, QStringLiteral("/nowhere/practice-%1/credentials.json").arg(number)};
    }
    auto* menu = find<PracticeMenu>("");
    Q_EMIT menu->aboutToShow();
    QStringList texts;
    for (const QAction* action : menu->actions()) {
        if (!action->isSeparator() && action->menu() == nullptr) {
            texts.append(action->text());
        }
    }
    EXPECT_EQ(texts.join(QLatin1Char('|')),
              QStringLiteral("&New practice cluster|New practice cluster of &MSS appliances|Stop "
                             "gateway-prod|Show members and spare nodes|Start off"))
        << texts.join(QLatin1Char('|')).toStdString();
}

TEST_F(Panes, ThePracticeMenuLeadsToTheSpareNode)
{
    openUnpainted(fixtures::gatewayProd());
    auto& cluster = clusters->at(0);
    cluster.practice = {60, QStringLiteral("/nowhere/practice/credentials.json")};
    cluster.offline().couldJoin = {{.id = NodeId{QStringLiteral("node-4")}, .ready = true}};
    Q_EMIT find<PracticeMenu>("")->aboutToShow();
    find<QAction>(qPrintable(QStringLiteral("members-") + cluster.status()->identity.id.value))
        ->trigger();
    EXPECT_TRUE(find<TableView>("memberTable")->isVisible());
}

} // namespace
} // namespace quorate::ui
