// SPDX-License-Identifier: GPL-3.0-or-later
// Whatever waits for a person is the first thing seen, and nothing ends because somebody looked
// elsewhere.
#include "tests/ui/window/WindowFixture.h"

#include "tests/fixtures/FixtureCertificates.h"
#include "tests/support/Environment.h"
#include "tests/support/TempDir.h"
#include "ui/common/Format.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Notices.h"
#include "ui/home/HomeFacts.h"
#include "ui/home/HomePage.h"
#include "ui/shell/FileKind.h"
#include "ui/shell/GuideWindow.h"
#include "ui/upgrade/UpgradePane.h"
#include "ui/upgrade/wizard/UpgradeWizard.h"

#include <QAction>
#include <QDir>
#include <QDropEvent>
#include <QLineEdit>
#include <QListWidget>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollBar>
#include <QTest>
#include <QTextBrowser>

namespace quorate::ui {
namespace {

class Home : public WindowFixture {
protected:
    /// One that was cut short before the program was started, on the second cluster.
    static run::RunView interrupted()
    {
        auto view = fixtures::runPausedWrongVersion();
        view.cluster = fixtures::keysEmea().identity;
        view.attention->code = QStringLiteral("interrupted");
        return view;
    }
    void openTwo() { openUnpainted(fixtures::gatewayProd(), {fixtures::keysEmea()}); }
    [[nodiscard]] ClusterId first() const { return fixtures::gatewayProd().identity.id; }
    [[nodiscard]] ClusterId second() const { return fixtures::keysEmea().identity.id; }
};

TEST_F(Home, IsWhereTheProgramOpensOnSeveralClustersWithWhatWaitsFirst)
{
    runs.add(interrupted());
    atHome = true;
    openTwo();
    const auto* home = find<HomePage>("homePage");
    ASSERT_TRUE(home->isVisible());
    EXPECT_EQ(find<TableView>("clusterTable")->model()->rowCount(), 2);
    const auto& needs = attention->needs();
    ASSERT_FALSE(needs.empty());
    EXPECT_EQ(needs.front().cluster, second());
    ASSERT_TRUE(press(("need-" + needs.front().id.toStdString()).c_str()));
    EXPECT_EQ(window->currentCluster(), second());
    EXPECT_TRUE(window->upgradePane().isRunShown());
}

TEST_F(Home, SaysThatACertificateIsMarkedForItsErrorsAndNotItsExpiry)
{
    auto board = fixtures::goodBoard();
    board.rows.front().problems = {{.code = test::text("unknown-authority"), .isError = true}};
    const ClusterId cluster{board.rows.front().place.clusterId};
    EXPECT_TRUE(
        certificatesEnd(board, cluster, fixtures::sceneTime()).text.endsWith(u"has errors"));
}

TEST_F(Home, ListsARunningChangeAsWork)
{
    openTwo();
    const auto work = [this] {
        return clusterRow(service::DistinctNames(*clusters), clusters->at(0), runs,
                          fixtures::sceneTime())
            .work;
    };
    Q_EMIT clusters->at(0).changeProgressed({.title = test::text("Replace node-3"), .steps = 2});
    EXPECT_EQ(work(), u"Replace node-3");
    Q_EMIT clusters->at(0).changeProgressed({.steps = 2, .ended = true});
    EXPECT_EQ(work(), u"");
}

/// From the page of all clusters, with the usual question.
TEST_F(Home, ANodeThatAnEndedRunLeftOutIsResumedFromThere)
{
    auto view = fixtures::runPausedWrongVersion();
    view.phase = run::RunPhase::Failed;
    view.attention.reset();
    view.offers.clear();
    view.nodeOut = NodeId{QStringLiteral("node-2")};
    runs.add(view);
    atHome = true;
    openUnpainted(
        fixtures::makeStatus(view.cluster, {{.name = QStringLiteral("node-1"), .leader = true},
                                            {.name = QStringLiteral("node-2"),
                                             .state = NodeState::Drained,
                                             .seenByPeers = PeerState::Busy},
                                            {.name = QStringLiteral("node-3")}}),
        {fixtures::keysEmea()});
    dialogs.confirmAnswers = {true};
    ASSERT_TRUE(
        press("needsFold")
        && press((view.cluster.id.value.toStdString() + "/left/node-2AttentionButton").c_str()));
    ASSERT_EQ(clusters->at(0).sent.size(), 1U);
    EXPECT_EQ(clusters->at(0).sent.front().first, view.nodeOut);
    EXPECT_EQ(clusters->at(0).sent.front().second, actName(act::Resume{}));
}

/// Also what a run that is under way has open, and where nothing needs a person.
TEST_F(Home, ObligationsLeadToTheRunThatHasThemOpen)
{
    auto view = fixtures::runAtNodeTwo();
    view.obligations = {{.id = QStringLiteral("ssh"),
                         .title = QStringLiteral("SSH is running"),
                         .openedAt = clock.now()}};
    runs.add(view);
    auto other = fixtures::runAtNodeTwo(); // several are under way
    other.id = RunId{QStringLiteral("other")};
    other.cluster = fixtures::keysEmea().identity;
    other.obligations.clear();
    runs.add(other);
    openTwo();
    window->showHome();
    window->links().followLink(QStringLiteral("obligations"));
    EXPECT_EQ(window->currentCluster(), first());
    ASSERT_TRUE(window->upgradePane().isRunShown());
    EXPECT_TRUE(find<QWidget>("runDetails")->isVisible());
    EXPECT_TRUE(valuesOf("runDetails").contains(u"SSH is running"));
}

TEST_F(Home, SaysWhenCertificatesEndAndWhenTheLastBackupWasTaken)
{
    fixtures::FixtureCertificateService certificates;
    openTwo();
    context->certificates = &certificates;
    const TimePoint now = clock.now();
    clusters->at(0).offline().kept = {
        {.node = NodeId{QStringLiteral("node-1")}, .createdAt = now - std::chrono::hours(9 * 24)}};
    certificate::BoardRow row;
    row.place.clusterId = first().value;
    row.chain.emplace_back();
    row.endsAt = now + std::chrono::hours(6 * 24 + 1);
    certificate::BoardRow later = row;
    later.endsAt += std::chrono::hours(24);
    certificates.show({.rows = {later, row}, .takenAt = now});
    window->showHome();
    const auto* model = find<TableView>("clusterTable")->model();
    const auto cell = [model](const QString& title, int role = Qt::DisplayRole) {
        for (int column = 0; column < model->columnCount(); ++column) {
            if (model->headerData(column, Qt::Horizontal).toString() == title) {
                return model->index(0, column).data(role);
            }
        }
        return QVariant();
    };
    EXPECT_EQ(cell(QStringLiteral("Certificates expire")).toString(), QStringLiteral("in 6 days"));
    EXPECT_EQ(cell(QStringLiteral("Certificates expire"), ToneRole).toInt(), int(Tone::Warn));
    ASSERT_TRUE(test::waitUntil([&] {
        return cell(QStringLiteral("Last backup")).toString() == QStringLiteral("9 days ago");
    }));
    EXPECT_EQ(cell(QStringLiteral("Last backup"), ToneRole).toInt(), int(Tone::Warn));
    context->certificates = nullptr;
}

TEST_F(Home, TheLogsOfANodeAreOneClickAway)
{
    openUnpainted(fixtures::gatewayProd());
    auto& cluster = clusters->at(0);
    cluster.offline().sets.emplace_back();
    cluster.offline().log = {{clock.now(), QStringLiteral("sshd"), QStringLiteral("hello")}};
    window->nodeActions().setNode(QStringLiteral("node-2"));
    EXPECT_FALSE(find<QAction>("logsAction")->isVisible()) << "nobody has signed in yet";
    cluster.offline().able = fixtures::applianceCapabilities();
    cluster.setStatus(*cluster.status());
    for (const char* door : {"consoleAction", "sshAction", "logsAction"}) {
        EXPECT_TRUE(find<QAction>(door)->isVisible()) << door;
    }
    find<QAction>("logsAction")->trigger();
    const auto* dialog = find<QDialog>("logDialog");
    ASSERT_NE(dialog, nullptr);
    EXPECT_TRUE(dialog->windowTitle().contains(QStringLiteral("node-2")));
    const auto* lines = dialog->findChild<QPlainTextEdit*>();
    EXPECT_TRUE(test::waitUntil(
        [lines] { return lines->toPlainText().contains(QStringLiteral("sshd  hello")); }));
}

TEST_F(Home, WhatWaitsElsewhereIsSaidOnEveryPageUntilItIsShown)
{
    runs.add(interrupted());
    openTwo();
    const auto* bar = find<NoticeBar>("needBar");
    for (const char* pane : {"overviewPane", "nodesPane", "upgradePane", "activityPane"}) {
        window->showPane(QString::fromLatin1(pane));
        EXPECT_TRUE(bar->isVisible()) << pane;
        EXPECT_TRUE(bar->text().contains(fixtures::keysEmea().identity.name)) << pane;
    }
    bar->findChild<QAbstractButton*>()->click();
    EXPECT_EQ(window->currentCluster(), second());
    EXPECT_FALSE(bar->isVisible()) << "it is what is looked at";
    window->showPane(QStringLiteral("nodesPane"));
    EXPECT_TRUE(bar->isVisible());
}

TEST_F(Home, TheWizardItsConsentsAndItsStagingStayWhenAnotherClusterIsLookedAt)
{
    prepareUpgrade();
    openTwo();
    window->showPane(QStringLiteral("upgradePane"));
    window->upgradePane().startWizard();
    auto* wizard = window->upgradePane().wizard();
    auto& controller = wizard->controller();
    controller.choosePackage(QStringLiteral("/nowhere/p.qpkg"));
    using Page = UpgradeController::Page;
    while (controller.page() != Page::Staging) {
        ASSERT_TRUE(test::waitUntil([&] { return !controller.isBusy(); }));
        if (controller.page() == Page::Plan) {
            ASSERT_TRUE(test::waitUntil([&] { return controller.simulation().has_value(); }));
            for (const auto& warning : controller.warnings()) {
                controller.accept(warning.id, true);
            }
            find<QLineEdit>("consentEdit")->setText(controller.consentWord());
        }
        ASSERT_TRUE(controller.canGoOn()) << controller.whyNot().toStdString();
        controller.goOn();
    }
    upgrades.holdStaging = true;
    controller.startStaging();
    window->showCluster(second());
    EXPECT_EQ(window->upgradePane().wizard(), nullptr);
    EXPECT_TRUE(window->work().isAnythingUnderWay())
        << "closing the window would not end it either";
    window->showHome();
    window->showCluster(first());
    EXPECT_EQ(window->upgradePane().wizard(), wizard);
    EXPECT_TRUE(wizard->isVisible());
    EXPECT_TRUE(controller.staging().isStaging());
    EXPECT_TRUE(controller.hasConsent());
}

TEST_F(Home, APackageForAnotherSystemIsRefusedAtOnceWithTheReason)
{
    prepareUpgrade();
    openUnpainted(fixtures::gatewayProd());
    window->showPane(QStringLiteral("upgradePane"));
    window->upgradePane().startWizard();
    upgrades.nextPackage->manifest.system = SystemKind::Cm;
    auto& controller = window->upgradePane().wizard()->controller();
    controller.choosePackage(QStringLiteral("/nowhere/p.qpkg"));
    ASSERT_TRUE(test::waitUntil([&] { return controller.problem().has_value(); }));
    EXPECT_FALSE(controller.package().has_value());
    EXPECT_FALSE(controller.canGoOn());
    const QString said = find<NoticeBar>("wizardNotice")->text();
    EXPECT_TRUE(said.startsWith(QStringLiteral("This package cannot be used")))
        << said.toStdString();
    EXPECT_TRUE(said.contains(displayName(SystemKind::Cm).english())) << said.toStdString();
}

TEST_F(Home, AFirstStartIsAWelcomeAndNothingIsEnabledThatDoesNothing)
{
    clusters = std::make_unique<fixtures::FixtureRegistry>(std::vector<service::ClusterStatus>{});
    attention = std::make_unique<service::Attention>(*clusters, runs, clock);
    timeline =
        std::make_unique<service::Timeline>(*clusters, runs, clock, service::Timeline::Keep{});
    context = std::make_unique<UiContext>(UiContext{.theme = theme,
                                                    .dialogs = dialogs,
                                                    .clock = clock,
                                                    .clusters = *clusters,
                                                    .upgrades = upgrades,
                                                    .runs = runs,
                                                    .activity = activity,
                                                    .attention = *attention,
                                                    .timeline = *timeline,
                                                    .evidence = {},
                                                    .userName = QStringLiteral("ops1")});
    window = std::make_unique<MainWindow>(*context);
    window->show();
    EXPECT_TRUE(find<QWidget>("welcomePage")->isVisible());
    EXPECT_FALSE(find<QAbstractButton>("welcomePracticeButton")->isVisible())
        << "there is no place for it";
    for (const char* action : {"refreshAction", "signInAction", "forgetAction", "upgradeAction",
                               "findClusterAction", "filterAction", "drainAction", "homeAction"}) {
        EXPECT_FALSE(find<QAction>(action)->isEnabled()) << action;
    }
    EXPECT_TRUE(find<QAction>("connectAction")->isEnabled());
    find<QAction>("meteringPaneAction")->trigger();
    EXPECT_TRUE(find<QWidget>("importUsageButton")->isVisible()) << "files need no cluster";
    window->showHome();
    EXPECT_TRUE(find<QWidget>("welcomePage")->isVisible());
    const test::TempDir folder;
    window->links().openFile(folder.write(QStringLiteral("c"), fixtures::serverPem()));
    EXPECT_TRUE(find<NoticeBar>("judgeNotice")->text().contains(QStringLiteral("as a TLS server")));
    window.reset();
    clusters.reset(); // the fixture would look at the first of them
}

TEST_F(Home, AFileIsTakenForWhatItHolds)
{
    const test::TempDir folder;
    EXPECT_EQ(fileKindOf(folder.write(QStringLiteral("a"), "{\"name\": \"c\"}")),
              FileKind::Cluster);
    EXPECT_EQ(fileKindOf(folder.write(QStringLiteral("config"), "apiVersion: v1\n")),
              FileKind::Cluster);
    EXPECT_EQ(fileKindOf(folder.write(QStringLiteral("b"), QByteArray("QPKG\0\1", 6))),
              FileKind::Package);
    EXPECT_EQ(fileKindOf(folder.path(QStringLiteral("none"))), FileKind::Cluster);
    const QByteArray pem = fixtures::serverPem();
    const QByteArray der =
        QByteArray::fromBase64(pem.mid(28, pem.indexOf("-----END") - 28)); // behind its head
    EXPECT_EQ(fileKindOf(folder.write(QStringLiteral("c"), "Bag Attributes\n" + pem)),
              FileKind::Certificate);
    EXPECT_EQ(fileKindOf(folder.write(QStringLiteral("d"), der)), FileKind::Certificate);
    EXPECT_EQ(
        fileKindOf(folder.write(QStringLiteral("e"), "{\"ca\": \"" + pem.simplified() + "\"}")),
        FileKind::Cluster)
        << "a cluster file has one in it";
}

TEST_F(Home, APackageThatIsDroppedOnAnyPageIsInTheWizard)
{
    prepareUpgrade();
    openUnpainted(fixtures::gatewayProd());
    const test::TempDir folder;
    const QString path = folder.write(QStringLiteral("p"), QByteArray("QPKG\0\1", 6));
    QMimeData data;
    data.setUrls({QUrl::fromLocalFile(path)});
    QDragEnterEvent enter({400, 300}, Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
    QApplication::sendEvent(window.get(), &enter);
    EXPECT_TRUE(enter.isAccepted());
    QDropEvent drop(QPointF(400, 300), Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
    QApplication::sendEvent(window.get(), &drop);
    EXPECT_TRUE(drop.isAccepted());
    ASSERT_TRUE(test::waitUntil([this] {
        return window->upgradePane().wizard() != nullptr
               && window->upgradePane().wizard()->controller().package().has_value();
    }));
    EXPECT_EQ(window->upgradePane().wizard()->controller().files().path(), path);
}

QStringList manualPages()
{
    QStringList pages;
    for (const QString& folder :
         {u"docs/"_s, u"docs/guide/"_s, u"docs/systems/"_s, u"docs/reference/"_s}) {
        for (const QString& name : QDir(test::sourcePath(folder)).entryList({u"*.md"_s})) {
            pages.append(u'/' + folder + name);
        }
    }
    return pages;
}

TEST_F(Home, TheGuideIsWholeAndFindsWhatIsAskedFor)
{
    openUnpainted(fixtures::gatewayProd());
    find<QAction>("guideAction")->trigger();
    auto* guide = find<GuideWindow>("guideWindow");
    const auto* pages = guide->findChild<QListWidget*>(QStringLiteral("guidePages"));
    const auto* text = guide->findChild<QTextBrowser*>(QStringLiteral("guideText"));
    const int all = pages->count();
    EXPECT_EQ(all, manualPages().size());
    guide->openPage(QStringLiteral("metering"));
    QTest::keyClick(guide->findChild<QLineEdit*>(), Qt::Key_PageDown);
    EXPECT_GT(text->verticalScrollBar()->value(), 0);
    guide->search(QStringLiteral("kubeconfig etcd"));
    EXPECT_GT(pages->count(), 0);
    EXPECT_LT(pages->count(), all);
    EXPECT_TRUE(text->toPlainText().contains(QStringLiteral("etcd")));
    guide->search(QStringLiteral("NOSPACE"));
    EXPECT_GT(text->verticalScrollBar()->value(), 0);
    EXPECT_LT(text->cursorRect().top(), text->viewport()->height() / 2);
    guide->search(QStringLiteral("xyzzy"));
    EXPECT_EQ(pages->count(), 0);
}

TEST_F(Home, KeepsTheFocusOnTheSameNeedAsTimePasses)
{
    runs.add(interrupted());
    atHome = true;
    openTwo();
    auto* button = find<ProblemCard>("firstNeed")->findChild<QPushButton*>();
    button->setFocus();
    clock.advance(std::chrono::minutes(5));
    find<HomePage>("homePage")->tick();
    EXPECT_EQ(window->focusWidget(), button);
}

TEST_F(Home, EveryLinkWithinTheGuideLeadsToItsSection)
{
    GuideWindow guide(theme, nullptr);
    const QRegularExpression link(uR"(\]\(([\w./-]+\.(?:md|json))?(#[^)]+)?\))"_s);
    std::set<QString> targets;
    for (const QString& path : manualPages()) {
        QFile page(u":/quorate/manual"_s + path);
        ASSERT_TRUE(page.open(QIODevice::ReadOnly)) << path.toStdString();
        for (const auto& match : link.globalMatch(QString::fromUtf8(page.readAll()))) {
            targets.insert(QUrl(path).resolved(QUrl(match.captured(1))).path() + match.captured(2));
        }
    }
    EXPECT_GT(targets.size(), 30U);
    for (const QString& target : targets) {
        EXPECT_TRUE(guide.followLink(QUrl(target))) << target.toStdString();
    }
    guide.show();
    const auto* text = guide.findChild<QTextBrowser*>();
    guide.openPage(u"etcd"_s);
    EXPECT_FALSE(text->toPlainText().startsWith(u"Reference"));
    ASSERT_TRUE(guide.followLink(QUrl(u"../quoratectl.schema.json"_s)));
    EXPECT_TRUE(text->toPlainText().contains(u"$schema"));
    ASSERT_TRUE(guide.followLink(QUrl(u"reference/etcd.md"_s)));
    EXPECT_TRUE(text->toPlainText().startsWith(u"Reference: etcd"));
    ASSERT_TRUE(guide.followLink(QUrl(u"#checks"_s)));
    EXPECT_GT(text->verticalScrollBar()->value(), 0);
    EXPECT_LT(text->cursorRect().top(), text->height() / 4);
    EXPECT_FALSE(guide.followLink(QUrl(u"#no-such-section"_s)));
}

TEST_F(Home, ALossOfQuorumIsDatedLikeItsEventAfterARestart)
{
    const TimePoint lostAt = clock.now() - std::chrono::minutes(7);
    incidents = {{.cluster = first(),
                  .at = lostAt,
                  .from = test::text("serving"),
                  .to = test::text("lost")}};
    atHome = true;
    openUnpainted(fixtures::gatewayProdLost(), {fixtures::keysEmea()});
    EXPECT_TRUE(find<ProblemCard>("firstNeed")
                    ->text()
                    .contains(test::text("Detected %1").arg(clockText(lostAt))));
}

TEST_F(Home, TheStripDoesNotCountAnOutageUpToTheNextMinute)
{
    fixtures::FixtureRegistry registry({fixtures::gatewayProd()});
    const service::Outage lost{.cluster = first(),
                               .start = std::chrono::floor<std::chrono::minutes>(clock.now()),
                               .state = test::text("lost")};
    const HappenedData data = happenedData(registry, {lost}, lost.start + Seconds(7));
    EXPECT_THAT(data.lanes.at(0).spans.back().label.toStdString(), testing::EndsWith("for 7 s"));
}

TEST_F(Home, AnOutageThatWasJustFoundHasNoDuration)
{
    const service::Outage lost{
        .start = clock.now(), .state = test::text("lost"), .hasKnownStart = false};
    EXPECT_THAT(service::textOf(lost, lost.start).english().toStdString(),
                testing::EndsWith("for an unknown time"));
    EXPECT_THAT(service::textOf(lost, lost.start + Seconds(1)).english().toStdString(),
                testing::EndsWith("for at least 1 s"));
}

TEST_F(Home, TheStripDoesNotCoverASleepJustAfterWaking)
{
    const service::ClusterStatus status = fixtures::gatewayProd();
    fixtures::FixtureRegistry registry({status});
    const HappenedData data = happenedData(registry, {}, status.assessedAt + std::chrono::hours(1));
    ASSERT_FALSE(data.lanes.at(0).spans.empty());
    EXPECT_LT(data.lanes.at(0).spans.back().end, status.assessedAt + Seconds(1));
}

TEST_F(Home, TheBannerGivesTheAgeOfTheOldestResponse)
{
    service::ClusterStatus status = fixtures::gatewayProd();
    auto snapshot = std::make_shared<ClusterSnapshot>(*status.snapshot);
    snapshot->nodes.at(1).last->observedAt = clock.now() - Seconds(9);
    status.snapshot = snapshot;
    fixtures::FixtureRegistry registry({status});
    EXPECT_EQ(homeBanner({}, registry, clock.now()).age, test::text("oldest status: 9 s"));
}

TEST_F(Home, AClusterAtRiskLeadsTheBanner)
{
    fixtures::FixtureRegistry registry({fixtures::keysEmea()});
    EXPECT_TRUE(homeBanner({}, registry, clock.now()).head.endsWith(u" is up, but at risk."));
}

TEST_F(Home, OnlyAnAllClearNamesWhatItDoesNotCover)
{
    const auto namesScope = [this](const service::ClusterStatus& status) {
        fixtures::FixtureRegistry registry({status});
        return homeBanner({}, registry, clock.now()).rest.contains(u"does not cover products");
    };
    EXPECT_TRUE(namesScope(fixtures::gatewayProd()));
    EXPECT_FALSE(namesScope(fixtures::gatewayProdLost()));
}

} // namespace
} // namespace quorate::ui
