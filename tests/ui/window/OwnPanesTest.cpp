// SPDX-License-Identifier: GPL-3.0-or-later
// No page keeps the state of another cluster.
#include "tests/ui/window/WindowFixture.h"

#include "tests/fixtures/FixtureCertificates.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Notices.h"
#include "ui/upgrade/UpgradePane.h"
#include "ui/upgrade/wizard/UpgradeWizard.h"

#include <QPointer>

namespace quorate::ui {
namespace {

class OwnPanes : public WindowFixture {
protected:
    /// They have the same nodes, so that a selection would fit each of them.
    void openTwins(int count)
    {
        std::vector<service::ClusterStatus> twins(static_cast<size_t>(count - 1),
                                                  fixtures::gatewayProd());
        for (int number = 0; service::ClusterStatus & twin : twins) {
            twin.identity.id.value = twin.identity.name = u"twin-%1"_s.arg(++number);
        }
        openUnpainted(fixtures::gatewayProd(), twins);
        context->certificates = &certificates;
        context->exchanges = &exchanges;
        window = std::make_unique<MainWindow>(*context);
        window->show();
    }
    Pane& visit(int cluster, const QString& pane)
    {
        window->showCluster(clusters->clusters().at(static_cast<size_t>(cluster)));
        window->showPane(pane);
        test::drainEvents();
        return *window->shownPane();
    }
    /// What a user or a late reply can leave on a pane, also on its hidden pages.
    static void scribbleOn(const Pane& pane)
    {
        for (TableView* table : pane.findChildren<TableView*>()) {
            table->selectRow(1);
        }
        for (QLineEdit* field : pane.findChildren<QLineEdit*>()) {
            field->setText(u"node"_s);
        }
        for (NoticeBar* notice : pane.findChildren<NoticeBar*>()) {
            notice->setNotice(Glyph::Check, Tone::Ok, u"Add node-4: done"_s);
        }
    }
    static std::string stateOf(const Pane& pane)
    {
        QStringList state;
        for (const TableView* table : pane.findChildren<TableView*>()) {
            state << table->objectName() + u'=' + table->selectedIds().join(u',');
        }
        for (const QLineEdit* field : pane.findChildren<QLineEdit*>()) {
            state << field->objectName() + u'=' + field->text();
        }
        for (const NoticeBar* notice : pane.findChildren<NoticeBar*>()) {
            state << notice->objectName() + u'=' + notice->text();
        }
        return state.join(u'\n').toStdString();
    }

    fixtures::FixtureCertificateService certificates;
    fixtures::FixtureExchangeService exchanges;
};

TEST_F(OwnPanes, WhatIsLeftOnAnyPaneStaysWithItsCluster)
{
    openTwins(2);
    const auto* stack = window->findChild<PaneStack*>();
    for (int index = 0; index < stack->count(); ++index) {
        const QString name = stack->entry(index).name;
        SCOPED_TRACE(name.toStdString());
        const std::string untouched = stateOf(visit(1, name));
        const Pane& first = visit(0, name);
        const std::string before = stateOf(first);
        scribbleOn(first);
        ASSERT_NE(stateOf(first), before);
        const auto fields = first.findChildren<QLineEdit*>();

        EXPECT_EQ(stateOf(visit(1, name)), untouched);
        EXPECT_EQ(&visit(0, name), &first);
        for (const QLineEdit* field : fields) {
            EXPECT_EQ(field->text(), u"node");
        }
    }
}

TEST_F(OwnPanes, ALateLinkLeadsIntoItsOwnCluster)
{
    openTwins(2);
    Pane& first = visit(0, u"overviewPane"_s);
    visit(1, u"overviewPane"_s);
    Q_EMIT first.linkChosen(u"upgrade"_s);
    EXPECT_EQ(window->currentCluster(), clusters->clusters().front());
    EXPECT_TRUE(window->upgradePane().isVisible());
}

TEST_F(OwnPanes, ADraftOutlastsAWalkThroughManyClustersButNotItsCluster)
{
    constexpr int kMany = 16;
    prepareUpgrade();
    openTwins(kMany);
    visit(0, u"upgradePane"_s);
    window->upgradePane().startWizard();
    const QPointer draft = window->upgradePane().wizard();
    const QPointer idle = &visit(1, u"activityPane"_s);
    for (int cluster = 2; cluster < kMany; ++cluster) {
        visit(cluster, u"activityPane"_s);
    }
    EXPECT_TRUE(idle.isNull());
    visit(0, u"upgradePane"_s);
    ASSERT_FALSE(draft.isNull());
    EXPECT_TRUE(draft->isVisible());
    ASSERT_TRUE(clusters->remove(clusters->clusters().front()));
    EXPECT_TRUE(draft.isNull());
}

TEST_F(OwnPanes, TheRunOfARemovedClusterIsNotShownUnderAnotherName)
{
    auto ended = fixtures::runSucceeded();
    ended.cluster = fixtures::keysEmea().identity;
    runs.add(ended);
    openTwins(2);
    visit(0, u"overviewPane"_s);
    window->showRun(ended.id);
    EXPECT_EQ(window->currentCluster(), std::nullopt);
    EXPECT_TRUE(find<QWidget>("runPage")->isVisible());
}

} // namespace
} // namespace quorate::ui
