// SPDX-License-Identifier: GPL-3.0-or-later
// The node that is highlighted is the one that is acted on: in every pane, menu and question.
#include "tests/ui/window/WindowFixture.h"

#include "ui/common/chart/QuorumRing.h"
#include "ui/common/table/FilterBar.h"
#include "ui/common/table/TableView.h"

#include <QAction>

namespace quorate::ui {
namespace {

QString text(const char* latin1) { return QString::fromLatin1(latin1); }

class NodeChoiceTest : public WindowFixture {
protected:
    TableView& table(const char* name) { return *find<TableView>(name); }
    void show(const char* pane)
    {
        find<QAction>((QByteArray(pane) + "Action").constData())->trigger();
        test::drainEvents();
    }
    /// What "Shut down" in the menu bar asks about; the answer is no.
    QString askedAbout()
    {
        dialogs.confirmations.clear();
        dialogs.confirmAnswers = {false};
        find<QAction>("shutdownAction")->trigger();
        test::drainEvents();
        dialogs.confirmAnswers.clear();
        return dialogs.confirmations.empty() ? QString() : dialogs.confirmations[0].typedName;
    }
    void expectChosen(const char* node)
    {
        EXPECT_EQ(window->nodeActions().node(), text(node));
        EXPECT_EQ(askedAbout(), text(node));
        EXPECT_EQ(find<QAction>("nodeHeading")->text(),
                  *node != '\0' ? text(node) : text("No node selected"));
    }
    void dropNode(const char* node)
    {
        auto status = *clusters->at(0).status();
        auto snapshot = std::make_shared<ClusterSnapshot>(*status.snapshot);
        std::erase_if(snapshot->nodes,
                      [&](const NodeRecord& each) { return each.name == text(node); });
        status.snapshot = snapshot;
        clusters->at(0).setStatus(status);
        test::drainEvents();
    }
};

TEST_F(NodeChoiceTest, OneChoiceIsSharedByEveryPane)
{
    open(fixtures::gatewayProd());
    table("overviewNodeTable").selectId(text("node-3"));
    show("nodesPane");
    EXPECT_EQ(table("nodeTable").selectedIds(), QStringList{text("node-3")});
    expectChosen("node-3");
    show("overviewPane");
    EXPECT_EQ(table("overviewNodeTable").selectedIds(), QStringList{text("node-3")});
    expectChosen("node-3");
    show("nodesPane");
    table("nodeTable").selectId(text("node-2"));
    show("activityPane");
    expectChosen("node-2");
    show("overviewPane");
    EXPECT_EQ(table("overviewNodeTable").selectedIds(), QStringList{text("node-2")});
    Q_EMIT find<QuorumRing>("quorumRing")->nodeChosen(text("node-1"));
    expectChosen("node-1");
}

TEST_F(NodeChoiceTest, APaneThatNobodyHasSeenChoosesNothing)
{
    open(fixtures::gatewayProd());
    test::drainEvents();
    expectChosen("");
}

TEST_F(NodeChoiceTest, ANodeThatLeavesIsNotReplacedByTheNextOne)
{
    open(fixtures::gatewayProd());
    for (const char* pane : {"overviewPane", "nodesPane"}) {
        SCOPED_TRACE(pane);
        clusters->at(0).setStatus(fixtures::gatewayProd());
        show(pane);
        window->nodeActions().setNode(text("node-2"));
        dropNode("node-2");
        expectChosen("");
        clusters->at(0).setStatus(fixtures::gatewayProd()); // it is back
        show("nodesPane");
        expectChosen("");
        EXPECT_TRUE(table("nodeTable").selectedIds().isEmpty());
    }
}

TEST_F(NodeChoiceTest, ANodeThatTheFilterHidesIsNotActedOn)
{
    open(fixtures::gatewayProd());
    show("nodesPane");
    table("nodeTable").selectId(text("node-3"));
    find<Pane>("nodesPane")->findChild<FilterBar*>()->setText(text("node-1"));
    test::drainEvents();
    EXPECT_TRUE(table("nodeTable").selectedIds().isEmpty());
    expectChosen("");
    window->nodeActions().setNode(text("node-3")); // elsewhere
    clusters->at(0).setStatus(*clusters->at(0).status());
    expectChosen("");
}

TEST_F(NodeChoiceTest, SortingMovesTheRowAndNotTheChoice)
{
    open(fixtures::gatewayProd());
    show("nodesPane");
    table("nodeTable").selectId(text("node-3"));
    for (const auto order : {Qt::DescendingOrder, Qt::AscendingOrder}) {
        table("nodeTable").sortByColumn(0, order);
        clusters->at(0).setStatus(*clusters->at(0).status());
        EXPECT_EQ(table("nodeTable").selectedIds(), QStringList{text("node-3")});
        expectChosen("node-3");
    }
}

TEST_F(NodeChoiceTest, OfSeveralSelectedRowsNoneIsActedOn)
{
    open(fixtures::gatewayProd());
    show("nodesPane");
    table("nodeTable").selectId(text("node-1"));
    table("nodeTable").selectAll();
    EXPECT_EQ(table("nodeTable").selectedIds().size(), 3);
    expectChosen("");
    clusters->at(0).setStatus(*clusters->at(0).status());
    EXPECT_EQ(table("nodeTable").selectedIds().size(), 3) << "they can still be copied";
}

TEST_F(NodeChoiceTest, EachClusterHasItsOwn)
{
    openUnpainted(fixtures::gatewayProd(), {fixtures::keysEmea()});
    show("nodesPane");
    const ClusterId first = clusters->clusters()[0];
    const ClusterId second = clusters->clusters()[1];
    table("nodeTable").selectId(text("node-3"));
    window->showCluster(second);
    EXPECT_EQ(window->nodeActions().node(), text("cm-1"))
        << "the first, which is seen to be chosen";
    table("nodeTable").selectId(text("cm-2"));
    window->showCluster(first);
    EXPECT_EQ(table("nodeTable").selectedIds(), QStringList{text("node-3")});
    expectChosen("node-3");
    show("overviewPane");
    window->showCluster(second);
    EXPECT_EQ(table("overviewNodeTable").selectedIds(), QStringList{text("cm-2")});
    EXPECT_EQ(window->nodeActions().node(), text("cm-2"));
}

} // namespace
} // namespace quorate::ui
