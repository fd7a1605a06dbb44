// SPDX-License-Identifier: GPL-3.0-or-later
// The services pane: what runs there, events, redeploy behind its confirmation.
#include "tests/ui/window/WindowFixture.h"

#include "ui/cluster/OverviewFacts.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/HeadlineBar.h"
#include "ui/common/widget/Notices.h"
#include "ui/products/Outcome.h"
#include "ui/products/PropertyDialog.h"

#include <QAction>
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
    QString headline() { return find<HeadlineBar>("productsHeadline")->text(); }
    /// What was done from here is among the events of Overview.
    QString ownEvents()
    {
        QStringList lines;
        for (const EventItem& event :
             eventsOf(log, {}, clusters->clusters().front(), clock.now())) {
            lines.append(event.text);
        }
        return lines.join(u'|');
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

TEST_F(Services, TheTablesReturnAfterAVisitToAllClusters)
{
    openShop();
    window->showHome();
    test::drainEvents();
    window->showCluster(clusters->clusters().front());
    window->showPane(QStringLiteral("productsPane"));
    EXPECT_TRUE(test::waitUntil([&] { return table("workloadTable").isVisible(); }));
    EXPECT_FALSE(table("productTable").isVisible());
    EXPECT_EQ(find<Pane>("productsPane")->findChild<QTabBar*>(), nullptr);
}

TEST_F(Services, NothingCanBeSavedDuringAChange)
{
    open(fixtures::gatewayProd());
    platform().sets = {
        {.id = test::text("properties"), .properties = {{.key = test::text("limit")}}}};
    PropertyDialog dialog(*context, clusters->at(0), {test::text("service"), {}, test::text("web")},
                          nullptr);
    auto* values = dialog.findChild<QTableWidget*>(test::text("propertyTable"));
    const auto* save = dialog.findChild<QAbstractButton*>(test::text("applyPropertiesButton"));
    ASSERT_TRUE(test::waitUntil([&] { return values->rowCount() == 1; }));
    values->item(0, 1)->setText(test::text("45"));
    ASSERT_TRUE(test::waitUntil([&] { return save->isEnabled(); }));
    Q_EMIT clusters->at(0).changeProgressed({.steps = 3});
    EXPECT_FALSE(save->isEnabled());
    Q_EMIT clusters->at(0).changeProgressed({.steps = 3, .ended = true});
    EXPECT_TRUE(save->isEnabled());
}

TEST_F(Services, WorkloadsShowReadyRestartsNodesAndImage)
{
    openShop();
    QString text = line("workloadTable", kWorker);
    text += valuesOf("itemFacts");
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
        test::drainEvents();
        const TableView& view = table("workloadTable");
        QStringList all{view.accessibleName()};
        for (int column = 0; column < view.model()->columnCount(); ++column) {
            if (!view.isColumnHidden(column)) {
                all.append(view.model()->headerData(column, Qt::Horizontal).toString());
            }
        }
        return all.join(QLatin1Char(' '));
    };
    const auto shows = [&](const char* start) {
        return test::waitUntil([&] { return titles().startsWith(test::text(start)); });
    };
    openUnpainted(fixtures::gatewayProd(), {fixtures::shopKube()});
    platform().nextInventory =
        Inventory{.workloads = {{.kind = u"service"_s, .name = u"web"_s, .images = {u"14.1.0"_s}}}};
    clusters->at(1).offline().nextInventory = fixtures::shopInventory();
    window->showPane(QStringLiteral("productsPane"));
    EXPECT_TRUE(shows("Services Service Running Version")) << titles().toStdString();
    window->showCluster(clusters->clusters()[1]);
    EXPECT_TRUE(shows("Workloads Workload Namespace")) << titles().toStdString();
    window->showCluster(clusters->clusters()[0]);
    EXPECT_TRUE(shows("Services Service Running Version")) << titles().toStdString();
}

TEST_F(Services, TheWorstWorkloadIsSelectedWithItsOwnEvents)
{
    openShop();
    EXPECT_EQ(headline(), u"shop/search is not running. shop/worker runs only 2 of 3 instances.");
    EXPECT_TRUE(valuesOf("itemEventsList").contains(u"Insufficient memory"));
    EXPECT_FALSE(valuesOf("itemEventsList").contains(u"BackOff"));
    table("workloadTable").selectId(QString::fromLatin1(kWorker));
    EXPECT_EQ(find<QAbstractButton>("itemEvents")->text(), u"Events · 1 warning");
    EXPECT_EQ(find<KeyValueList>("itemEventsList")->items().size(), 2U);
    ASSERT_TRUE(press("allEventsButton"));
    EXPECT_EQ(dialogs.messages.at(0).table.rows.size(), 3U);
}

TEST_F(Services, TheFilterAppearsWhenItIsAskedFor)
{
    openShop();
    auto* pane = find<Pane>("productsPane");
    auto* field = pane->findChild<QLineEdit*>(QStringLiteral("filterField"));
    EXPECT_FALSE(field->isVisible());
    pane->focusFilter();
    EXPECT_TRUE(field->isVisible());
    field->setText(QStringLiteral("node-agent"));
    ASSERT_TRUE(test::waitUntil([&] { return rows("workloadTable") == 1; }));
    EXPECT_EQ(find<QLabel>("itemTitle")->text(), u"node-agent");
}

TEST_F(Services, TheDetailsListThePropertiesButNoSecret)
{
    openShop();
    platform().sets = {{.properties = {{.key = u"db.password"_s, .value = u"hunter2"_s},
                                       {.key = u"limit"_s, .value = u"45"_s, .usual = u"30"_s}}}};
    readAgain();
    ASSERT_TRUE(test::waitUntil([&] { return valuesOf("itemPropertiesList") == u"45\n(hidden)"; }));
    EXPECT_EQ(find<QAbstractButton>("itemProperties")->text(),
              u"Properties · 1 differs from the default");
}

TEST_F(Services, RedeployShowsTheSentenceAndIsSentOnlyAfterAYes)
{
    openShop();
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
        return find<NoticeBar>("productsNotice")->text().endsWith(QStringLiteral("done"));
    }));
}

TEST_F(Services, RedeployIsDisabledWhereItIsForbiddenAndWhileReadOnly)
{
    openShop(true);
    table("workloadTable").selectId(QString::fromLatin1(kWorker));
    const auto button = [this] { return find<QAbstractButton>("redeployButton"); };
    EXPECT_FALSE(button()->isEnabled());
    EXPECT_TRUE(button()->toolTip().contains(QStringLiteral("read-only")));
    auto status = *clusters->at(0).status();
    status.readOnly = false;
    platform().able.forbidden[QStringLiteral("redeploy")] =
        QStringLiteral("The cluster's rules forbid it: patch apps");
    clusters->at(0).setStatus(status);
    EXPECT_FALSE(button()->isEnabled());
    EXPECT_TRUE(button()->toolTip().contains(QStringLiteral("rules forbid it")));
    platform().able = fixtures::kubeCapabilities();
    platform().able.leaseNamespace = QStringLiteral("ops");
    platform().able.forbidden[QStringLiteral("lease")] =
        QStringLiteral("this user may not create leases");
    clusters->at(0).setStatus(status);
    EXPECT_FALSE(button()->isEnabled());
    EXPECT_TRUE(button()->toolTip().contains(QStringLiteral("namespace \"ops\"")));
    platform().able = fixtures::kubeCapabilities();
    clusters->at(0).setStatus(status);
    EXPECT_TRUE(button()->isEnabled()) << button()->toolTip().toStdString();
}

TEST_F(Services, WhatCannotBeReadAnyMoreKeepsItsRowsAndSaysWhy)
{
    openShop();
    table("workloadTable").selectId(QString::fromLatin1(kWorker));
    platform().nextInventory = fail(ErrorKind::Forbidden, QStringLiteral("forbidden"),
                                    QStringLiteral("This user may not list deployments"));
    readAgain();
    EXPECT_EQ(rows("workloadTable"), 5);
    constexpr int kReadyColumn = 2;
    for (int row = 0; row < rows("workloadTable"); ++row) {
        EXPECT_EQ(table("workloadTable").proxy()->index(row, kReadyColumn).data(ToneRole),
                  int(Tone::Unknown));
    }
    EXPECT_TRUE(headline().startsWith(
        u"Quorate cannot read the services. This user may not list deployments."));
    EXPECT_FALSE(find<QAbstractButton>("redeployButton")->isEnabled());
    clock.advance(Seconds(60));
    clusters->at(0).setStatus(*clusters->at(0).status());
    EXPECT_TRUE(headline().contains(u"what was known 71 s ago")) << headline().toStdString();
}

TEST_F(Services, WhatWasDoneFromHereStandsAmongTheEvents)
{
    openShop();
    log = {{.sequence = 2, .at = clock.now(), .cluster = ClusterId{QStringLiteral("another")}},
           {.sequence = 1,
            .at = clock.now(),
            .cluster = clusters->clusters().front(),
            .text = QStringLiteral("Drained cp-2")}};
    EXPECT_EQ(ownEvents(), u"Drained cp-2");
}

TEST_F(Services, AFinishedStepIsListedOnceAmongTheEvents)
{
    openShop();
    const ClusterId id = clusters->clusters().front();
    log = {{.sequence = 3, .at = clock.now(), .cluster = id, .text = QStringLiteral("Two: sent")},
           {.sequence = 2, .at = clock.now(), .cluster = id, .text = QStringLiteral("One: done")},
           {.sequence = 1, .at = clock.now(), .cluster = id, .text = QStringLiteral("One: sent")}};
    EXPECT_EQ(ownEvents(), u"Two: sent|One: done");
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

TEST_F(Services, APendingRedeployIsTheHeadlineAndItsButton)
{
    openShop();
    Workload web{.kind = QStringLiteral("service"),
                 .name = QStringLiteral("web"),
                 .wanted = 3,
                 .ready = 3,
                 .progress = QStringLiteral("old properties")};
    platform().nextInventory = Inventory{.workloads = {web}};
    readAgain();
    ASSERT_TRUE(test::waitUntil(
        [&] { return headline() == u"web uses its old properties until it is redeployed."; }));
    dialogs.confirmAnswers = {false};
    ASSERT_TRUE(press("pendingRedeployButton"));
    EXPECT_EQ(dialogs.confirmations.at(0).title, QStringLiteral("Redeploy web"));
    web.progress = {};
    platform().nextInventory = Inventory{.workloads = {web}};
    readAgain();
    EXPECT_TRUE(test::waitUntil([&] { return headline().startsWith(u"1 workload runs"); }));
}

TEST_F(Services, APendingRedeployStaysInTheHeadlineWhileANodeIsDown)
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
    EXPECT_EQ(headline(), u"web uses its old properties until it is redeployed. "
                          "No response from node-3, so this list is incomplete.");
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

TEST_F(Services, TheOutcomeOfAnActionIsAmongTheEvents)
{
    openShop();
    const ClusterId id = clusters->clusters().front();
    log = {{.sequence = 2,
            .at = clock.now(),
            .cluster = id,
            .text = QStringLiteral("Two: failed: no")},
           {.sequence = 1, .at = clock.now(), .cluster = id, .text = QStringLiteral("One: done")}};
    EXPECT_EQ(ownEvents(), u"Two: failed: no|One: done");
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
    auto& notice = *find<NoticeBar>("productsNotice");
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
    EXPECT_EQ(headline(), u"Quorate cannot read the services. No node responded. "
                          "The table shows what was known 11 s ago.");
}

} // namespace
} // namespace quorate::ui
