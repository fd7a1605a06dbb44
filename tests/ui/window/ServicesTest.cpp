// SPDX-License-Identifier: GPL-3.0-or-later
// The services pane: what runs there, events, redeploy behind its confirmation.
#include "tests/ui/window/WindowFixture.h"

#include "ui/common/table/TableView.h"
#include "ui/common/widget/Notices.h"
#include "ui/products/Outcome.h"
#include "ui/products/PropertyDialog.h"

#include <QAction>
#include <QCheckBox>
#include <QTabBar>
#include <QTableWidget>

namespace quorate::ui {
namespace {

class Services : public WindowFixture {
protected:
    void openShop(bool readOnly = false)
    {
        openKubernetes(readOnly);
        platform().nextInventory = fixtures::shopInventory();
        window->showPane(QStringLiteral("productsPane"));
        ASSERT_TRUE(test::waitUntil([&] { return rows("workloadTable") == 5; }));
    }
    fixtures::OfflinePlatform& platform() { return clusters->at(0).offline(); }
    TableView& table(const char* name) { return *find<TableView>(name); }
    int rows(const char* name) { return table(name).proxy()->rowCount(); }
    QString line(const char* name, const char* id)
    {
        table(name).selectId(QString::fromUtf8(id));
        return table(name).selectionAsText();
    }
    /// Lets the next reading happen.
    void readAgain()
    {
        clock.advance(Seconds(11));
        clusters->at(0).setStatus(*clusters->at(0).status());
        test::drainEvents();
    }
};

constexpr auto kWorker = "deployment shop/worker";

TEST_F(Services, TheOtherPagesReturnAfterAVisitToAllClusters)
{
    open(fixtures::gatewayProd());
    platform().nodeActivations[NodeId{QStringLiteral("node-1")}] = {};
    window->showPane(QStringLiteral("productsPane"));
    auto* tabs = find<QTabBar>("productTabs");
    tabs->setCurrentIndex(1);
    test::drainEvents();
    ASSERT_FALSE(tabs->tabRect(1).isEmpty());
    window->showHome();
    test::drainEvents();
    window->showCluster(clusters->clusters().front());
    window->showPane(QStringLiteral("productsPane"));
    test::drainEvents();
    EXPECT_FALSE(tabs->tabRect(1).isEmpty());
}

TEST_F(Services, NoDryRunIsOfferedDuringAChange)
{
    open(fixtures::gatewayProd());
    platform().sets = {
        {.id = test::text("properties"), .properties = {{.key = test::text("limit")}}}};
    PropertyDialog dialog(*context, clusters->at(0), {test::text("service"), {}, test::text("web")},
                          nullptr);
    auto* values = dialog.findChild<QTableWidget*>(test::text("propertyTable"));
    const auto* dryRun = dialog.findChild<QAbstractButton*>(test::text("tryPropertiesButton"));
    ASSERT_TRUE(test::waitUntil([&] { return values->rowCount() == 1; }));
    values->item(0, 1)->setText(test::text("45"));
    ASSERT_TRUE(test::waitUntil([&] { return dryRun->isEnabled(); }));
    Q_EMIT clusters->at(0).changeProgressed({.steps = 3});
    EXPECT_FALSE(dryRun->isEnabled());
    Q_EMIT clusters->at(0).changeProgressed({.steps = 3, .ended = true});
    EXPECT_TRUE(dryRun->isEnabled());
}

TEST_F(Services, WorkloadsShowReadyRestartsNodesAndImage)
{
    openShop();
    const QString text = line("workloadTable", kWorker);
    for (const char* part : {"worker", "shop", "deployment", "2 of 3", "14", "cp-1, cp-2, cp-3",
                             "registry.example.com/worker:2.4.1"}) {
        EXPECT_TRUE(text.contains(QString::fromLatin1(part)))
            << part << " in: " << text.toStdString();
    }
}

/// Namespaces, kinds and images are words of Kubernetes.
TEST_F(Services, AnAppliancesServicesAreCalledSo)
{
    const auto titles = [this] {
        QStringList all{table("workloadTable").accessibleName()};
        const auto& model = *table("workloadTable").model();
        for (int column = 0; column < model.columnCount(); ++column) {
            all.append(model.headerData(column, Qt::Horizontal).toString());
        }
        return all.join(QLatin1Char(' '));
    };
    openUnpainted(fixtures::gatewayProd(), {fixtures::shopKube()});
    window->showPane(QStringLiteral("productsPane"));
    EXPECT_EQ(titles(),
              QStringLiteral(
                  "Services Name Running Restarts (current nodes) Latest start Nodes Version"));
    window->showCluster(clusters->clusters()[1]);
    EXPECT_TRUE(titles().startsWith(QStringLiteral("Workloads Name Namespace")))
        << titles().toStdString();
    window->showCluster(clusters->clusters()[0]);
    EXPECT_TRUE(titles().startsWith(QStringLiteral("Services"))) << titles().toStdString();
}

TEST_F(Services, EventsFilterByTextAndByWarning)
{
    openShop();
    EXPECT_EQ(rows("eventTable"), 3);
    find<QCheckBox>("warningsOnlyCheck")->setChecked(true);
    EXPECT_EQ(rows("eventTable"), 2);
    auto* pane = find<QWidget>("servicesPage");
    pane->findChild<QLineEdit*>(QStringLiteral("filterField"))->setText(QStringLiteral("search"));
    EXPECT_EQ(rows("eventTable"), 1);
    EXPECT_EQ(rows("workloadTable"), 1);
}

TEST_F(Services, RedeployShowsTheSentenceAndIsSentOnlyAfterAYes)
{
    openShop();
    auto* button = find<QAbstractButton>("redeployButton");
    EXPECT_FALSE(button->isEnabled()) << "nothing is chosen";
    table("workloadTable").selectId(QString::fromLatin1(kWorker));
    dialogs.confirmAnswers = {false, true};
    ASSERT_TRUE(press("redeployButton"));
    EXPECT_TRUE(clusters->at(0).changes.empty());
    ASSERT_TRUE(press("redeployButton"));
    ASSERT_EQ(dialogs.confirmations.size(), 2U);
    EXPECT_TRUE(
        dialogs.confirmations[0].quorumSentence.contains(QStringLiteral("3 of 3 voters ready")))
        << dialogs.confirmations[0].quorumSentence.toStdString();
    EXPECT_TRUE(dialogs.confirmations[0].consequence.contains(QStringLiteral("shop/worker")));
    ASSERT_EQ(clusters->at(0).changes.size(), 1U);
    EXPECT_EQ(clusters->at(0).changes[0].steps[0].title,
              QStringLiteral("Redeploy deployment shop/worker"));
    ASSERT_TRUE(test::waitUntil([&] {
        return find<NoticeBar>("servicesNotice")->text().endsWith(QStringLiteral("done"));
    }));
}

TEST_F(Services, RedeployIsDisabledWhereItIsForbiddenAndWhileReadOnly)
{
    openShop(true);
    table("workloadTable").selectId(QString::fromLatin1(kWorker));
    auto* button = find<QAbstractButton>("redeployButton");
    EXPECT_FALSE(button->isEnabled());
    EXPECT_TRUE(button->toolTip().contains(QStringLiteral("read-only")));
    auto status = *clusters->at(0).status();
    status.readOnly = false;
    platform().able.forbidden[QStringLiteral("redeploy")] =
        QStringLiteral("The cluster's rules forbid it: patch apps");
    clusters->at(0).setStatus(status);
    EXPECT_FALSE(button->isEnabled());
    EXPECT_TRUE(button->toolTip().contains(QStringLiteral("rules forbid it")));
    platform().able = fixtures::kubeCapabilities();
    platform().able.leaseNamespace = QStringLiteral("ops");
    platform().able.forbidden[QStringLiteral("lease")] =
        QStringLiteral("this user may not create leases");
    clusters->at(0).setStatus(status);
    EXPECT_FALSE(button->isEnabled());
    EXPECT_TRUE(button->toolTip().contains(QStringLiteral("namespace \"ops\"")));
    platform().able = fixtures::kubeCapabilities();
    clusters->at(0).setStatus(status);
    EXPECT_TRUE(button->isEnabled()) << button->toolTip().toStdString();
}

TEST_F(Services, WhatCannotBeReadAnyMoreKeepsItsRowsAndSaysWhy)
{
    openShop();
    table("workloadTable").selectId(QString::fromLatin1(kWorker));
    platform().nextInventory = fail(ErrorKind::Forbidden, QStringLiteral("forbidden"),
                                    QStringLiteral("This user may not list deployments"));
    readAgain();
    EXPECT_EQ(rows("workloadTable"), 5);
    constexpr int kReadyColumn = 3;
    for (int row = 0; row < rows("workloadTable"); ++row) {
        EXPECT_EQ(table("workloadTable").proxy()->index(row, kReadyColumn).data(ToneRole),
                  int(Tone::Muted));
    }
    EXPECT_TRUE(find<NoticeBar>("servicesNotice")
                    ->text()
                    .contains(QStringLiteral("may not list deployments")));
    EXPECT_FALSE(find<QAbstractButton>("redeployButton")->isEnabled());
    clock.advance(Seconds(60));
    clusters->at(0).setStatus(*clusters->at(0).status());
    EXPECT_TRUE(find<QLabel>("inventoryAge")->text().startsWith(QStringLiteral("as of")))
        << find<QLabel>("inventoryAge")->text().toStdString();
}

TEST_F(Services, WhatWasDoneFromHereStandsAmongTheEvents)
{
    openShop();
    log = {{.sequence = 2, .at = clock.now(), .cluster = ClusterId{QStringLiteral("another")}},
           {.sequence = 1,
            .at = clock.now(),
            .cluster = clusters->clusters().front(),
            .text = QStringLiteral("Drained cp-2")}};
    readAgain();
    ASSERT_TRUE(test::waitUntil([&] { return rows("eventTable") == 4; }));
    EXPECT_TRUE(table("eventTable").selectionAsText().contains(QStringLiteral("Drained cp-2")));
}

TEST_F(Services, AFinishedStepIsListedOnceAmongTheEvents)
{
    openShop();
    const ClusterId id = clusters->clusters().front();
    log = {{.sequence = 3, .at = clock.now(), .cluster = id, .text = QStringLiteral("Two: sent")},
           {.sequence = 2, .at = clock.now(), .cluster = id, .text = QStringLiteral("One: done")},
           {.sequence = 1, .at = clock.now(), .cluster = id, .text = QStringLiteral("One: sent")}};
    readAgain();
    ASSERT_TRUE(test::waitUntil([&] { return rows("eventTable") == 5; }));
    EXPECT_FALSE(table("eventTable").selectionAsText().contains(QStringLiteral("One: sent")));
}

TEST_F(Services, APendingRedeployAndAStoppedServiceAreSaidInWords)
{
    openShop();
    const QString kind = QStringLiteral("service");
    platform().nextInventory =
        Inventory{.workloads = {{.kind = kind, .name = QStringLiteral("ssh")},
                                {.kind = kind,
                                 .name = QStringLiteral("web"),
                                 .wanted = 3,
                                 .ready = 3,
                                 .progress = QStringLiteral("old properties")}}};
    readAgain();
    ASSERT_TRUE(test::waitUntil([&] { return rows("workloadTable") == 2; }));
    EXPECT_TRUE(line("workloadTable", "service /ssh").contains(QStringLiteral("Not running")));
    EXPECT_TRUE(
        line("workloadTable", "service /web").contains(QStringLiteral("3 of 3, redeploy needed")));
}

TEST_F(Services, APendingRedeployReplacesAnEarlierResultAndOffersTheRedeploy)
{
    openShop();
    auto* notice = find<NoticeBar>("servicesNotice");
    notice->setNotice(Glyph::Check, Tone::Ok, QStringLiteral("Redeploy web: done"));
    Workload web{.kind = QStringLiteral("service"),
                 .name = QStringLiteral("web"),
                 .wanted = 3,
                 .ready = 3,
                 .progress = QStringLiteral("old properties")};
    platform().nextInventory = Inventory{.workloads = {web}};
    readAgain();
    ASSERT_TRUE(
        test::waitUntil([&] { return notice->text() == QStringLiteral("web: old properties."); }));
    dialogs.confirmAnswers = {false};
    notice->findChild<QAbstractButton*>()->click();
    EXPECT_EQ(dialogs.confirmations.at(0).title, QStringLiteral("Redeploy web"));
    web.progress = {};
    platform().nextInventory = Inventory{.workloads = {web}};
    readAgain();
    EXPECT_TRUE(test::waitUntil([&] { return notice->isHidden(); }));
}

TEST_F(Services, APendingRedeployStaysInTheNoticeWhileANodeIsDown)
{
    open(fixtures::gatewayProd());
    auto status = *clusters->at(0).status();
    auto snapshot = std::make_shared<ClusterSnapshot>(*status.snapshot);
    snapshot->nodes.back().error = makeError(ErrorKind::Transport, {}, QStringLiteral("down"));
    status.snapshot = snapshot;
    clusters->at(0).setStatus(status);
    platform().nextInventory =
        Inventory{.workloads = {{.kind = QStringLiteral("service"),
                                 .name = QStringLiteral("web"),
                                 .wanted = 3,
                                 .ready = 2,
                                 .progress = QStringLiteral("old properties")}}};
    window->showPane(QStringLiteral("productsPane"));
    ASSERT_TRUE(test::waitUntil([&] { return rows("workloadTable") == 1; }));
    EXPECT_EQ(find<NoticeBar>("servicesNotice")->text(), QStringLiteral("web: old properties."));
}

TEST_F(Services, ANodeThatDidNotRespondIsNamedInTheRow)
{
    openShop();
    platform().nextInventory =
        Inventory{.workloads = {{.kind = QStringLiteral("service"),
                                 .name = QStringLiteral("web"),
                                 .wanted = 3,
                                 .ready = 2,
                                 .updated = 2,
                                 .progress = QStringLiteral("No response from node-2")}}};
    readAgain();
    ASSERT_TRUE(test::waitUntil([&] { return rows("workloadTable") == 1; }));
    EXPECT_TRUE(line("workloadTable", "service /web")
                    .contains(QStringLiteral("2 of 3 · No response from node-2")));
}

TEST_F(Services, TheOutcomeOfAnActionComesBeforeItsMessage)
{
    openShop();
    const ClusterId id = clusters->clusters().front();
    log = {{.sequence = 2,
            .at = clock.now(),
            .cluster = id,
            .text = QStringLiteral("Two: failed: no")},
           {.sequence = 1, .at = clock.now(), .cluster = id, .text = QStringLiteral("One: done")}};
    readAgain();
    ASSERT_TRUE(test::waitUntil([&] { return rows("eventTable") == 5; }));
    EXPECT_TRUE(table("eventTable").selectionAsText().contains(QStringLiteral("Action completed")));
    find<QCheckBox>("warningsOnlyCheck")->setChecked(true);
    EXPECT_TRUE(table("eventTable").selectionAsText().contains(QStringLiteral("Action failed")));
}
TEST_F(Services, ALongDescriptionOfAPropertyWraps)
{
    open(fixtures::gatewayProd());
    platform().sets = {{.id = test::text("properties"),
                        .properties = {{.key = test::text("limit"),
                                        .description = test::text("many words ").repeated(20)}}}};
    PropertyDialog dialog(*context, clusters->at(0), {test::text("service"), {}, test::text("web")},
                          nullptr);
    dialog.show();
    const auto* values = dialog.findChild<QTableWidget*>(test::text("propertyTable"));
    EXPECT_TRUE(test::waitUntil([&] { return values->rowHeight(0) > 2 * theme.rowHeight(); }));
}

TEST_F(Services, AnOutcomeIsClearedWhenTheNextChangeStarts)
{
    openShop();
    auto& notice = *find<NoticeBar>("servicesNotice");
    showOutcome(notice, test::text("Redeploy"), fail(ErrorKind::Precondition, {}, {}));
    EXPECT_EQ(notice.text(), test::text("Redeploy: refused, no changes were made"));
    Q_EMIT clusters->at(0).changeProgressed({.steps = 1, .ended = true});
    EXPECT_FALSE(notice.text().isEmpty());
    Q_EMIT clusters->at(0).changeProgressed({.steps = 1});
    EXPECT_TRUE(notice.text().isEmpty());
    notice.setNotice(Glyph::Triangle, Tone::Warn, test::text("A warning"));
    Q_EMIT clusters->at(0).changeProgressed({.steps = 1});
    EXPECT_FALSE(notice.text().isEmpty());
}

TEST_F(Services, WithoutAnyResponseTheServicesAreCalledLastKnown)
{
    open(fixtures::gatewayProd());
    platform().nextInventory = fixtures::shopInventory();
    window->showPane(QStringLiteral("productsPane"));
    ASSERT_TRUE(test::waitUntil([&] { return rows("workloadTable") > 0; }));
    const Error error =
        makeError(ErrorKind::Transport, test::text("refused"), test::text("Refused"));
    platform().nextInventory = fail(error);
    service::ClusterStatus status = *clusters->at(0).status();
    auto snapshot = std::make_shared<ClusterSnapshot>(*status.snapshot);
    for (NodeRecord& node : snapshot->nodes) {
        node.error = error;
    }
    status.snapshot = snapshot;
    clusters->at(0).setStatus(status);
    readAgain();
    EXPECT_EQ(find<NoticeBar>("servicesNotice")->text(),
              test::text("No node responded. These are the last known services."));
}

} // namespace
} // namespace quorate::ui
