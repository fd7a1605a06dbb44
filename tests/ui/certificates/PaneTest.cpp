// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/certificates/PaneFixture.h"

#include "tests/fixtures/GuidedMss.h"
#include "ui/certificates/JudgeDialog.h"
#include "ui/certificates/TrustPage.h"
#include "ui/common/widget/Notices.h"

namespace quorate::ui {
namespace {

using test::text;

TEST_F(CertificatesPaneTest, TheTabHasOneRowForEachCertificateOfItsOwnCluster)
{
    certificates.show(fixtures::errorBoard());
    ASSERT_EQ(find<TableView>("boardTable")->proxy()->rowCount(), 3) << "on five endpoints";
    EXPECT_EQ(headline().verdict, text("The certificate ldap.example.com expires in 19 days"));
    EXPECT_EQ(headline().details,
              text("1 certificate expires soon. 3 certificates were checked on 5 endpoints."));
    EXPECT_EQ(cell(1, 2), text("Differs"));
    EXPECT_EQ(cell(2, 0), text("gateway.example.com"));
    EXPECT_EQ(cell(2, 3), QString()) << "the header names the cluster";
    EXPECT_EQ(cell(2, 4), text("Example Issuing CA 3"));
    EXPECT_EQ(find<QPushButton>("exchangeButton")->property("kind"), text("primary"));
    const auto& facts = find<KeyValueList>("certificateFacts")->items();
    const auto chain = std::ranges::find(facts, text("Chain"), &KeyValueItem::key);
    ASSERT_NE(chain, facts.end()) << "the most urgent one is selected";
    EXPECT_EQ(chain->value, QStringLiteral("Example Root CA (not at hand)\n└ Example Issuing CA 3\n"
                                           "    └ ldap.example.com"));
}

TEST_F(CertificatesPaneTest, WithoutAClusterTheBoardSaysWhatEndsFirstAnywhere)
{
    pane->setCluster(nullptr);
    certificates.show(fixtures::errorBoard());
    ASSERT_EQ(find<TableView>("boardTable")->proxy()->rowCount(), 8);
    EXPECT_EQ(cell(0, 1), text("Expired"));
    EXPECT_EQ(cell(0, 3), text("shop-prod"));
    EXPECT_EQ(cell(1, 1), text("in 6 days"));
    EXPECT_EQ(headline().details,
              text("1 certificate has expired. 2 certificates expire soon. 7 certificates were "
                   "checked on 9 endpoints. 1 item was not checked: 10.30.0.7:6443."));
}

TEST_F(CertificatesPaneTest, TheBoardIsNotGreenWhileOneIsNotTrusted)
{
    auto board = fixtures::goodBoard();
    board.rows.back().problems = {{.code = text("unknown-authority"), .isError = true}};
    certificates.show(board);
    EXPECT_EQ(headline().tone, Tone::Bad);
    EXPECT_EQ(headline().verdict,
              text("This computer does not trust the certificate gateway.example.com"));
}

TEST_F(CertificatesPaneTest, AnUntrustedRootHasItsOwnStatusAndRemedy)
{
    auto board = fixtures::goodBoard();
    certificate::BoardRow& row = board.rows.back();
    row.problems = {{.code = text("unknown-authority"), .isError = true}};
    row.root = certificate::readBundle(fixtures::rootPem()).certificates.at(0);
    certificates.show(board);
    EXPECT_EQ(cell(0, 1), text("in 212 days"));
    EXPECT_EQ(cell(0, 2), text("Untrusted root"));
    EXPECT_FALSE(find<TableView>("boardTable")->isColumnHidden(0));
    dialogs.confirmAnswers = {true};
    press("trustRootButton");
    EXPECT_EQ(certificates.trusted, std::vector{*row.root});
    dialogs.chooseAnswers = {0};
    press("removeAuthorityButton");
    EXPECT_TRUE(certificates.trusted.empty());
}

TEST_F(CertificatesPaneTest, AnEndpointThatWasNotCheckedIsNoAllClear)
{
    auto board = fixtures::goodBoard();
    board.rows.push_back(certificate::uncheckedRow(board.rows.back().place, text("Timed out")));
    certificates.show(board);
    EXPECT_EQ(headline().tone, Tone::Unknown);
    EXPECT_EQ(cell(0, 2), text("Not checked"));
    EXPECT_EQ(find<AttentionList>("certificateProblems")->items().at(0).text, text("Timed out."));
    EXPECT_EQ(find<QPushButton>("lookButton")->property("kind"), text("primary"));
}

TEST_F(CertificatesPaneTest, AnEmptyBoardIsNoAllClear)
{
    certificates.show({.takenAt = clock.now()});
    EXPECT_EQ(headline().tone, Tone::Unknown);
    EXPECT_EQ(headline().verdict, text("The certificates have not been checked yet"));
}

TEST_F(CertificatesPaneTest, AClusterWithoutTlsHasAnEmptyState)
{
    const certificate::Place place{.clusterId = clusters.clusters().front().value,
                                   .hasNoTls = true};
    certificates.show({{certificate::uncheckedRow(place, text("None"))}, clock.now()});
    EXPECT_EQ(headline().verdict, text("No TLS certificates were found"));
    EXPECT_FALSE(find<TableView>("boardTable")->isVisible());
    EXPECT_TRUE(find<EmptyState>("boardEmpty")->isVisible());
}

TEST_F(CertificatesPaneTest, AnExportHasOnlyTheClustersOwnCertificates)
{
    const test::TempDir folder;
    certificates.show(fixtures::goodBoard());
    dialogs.fileAnswers = {folder.path(text("list.csv"))};
    press("exportCsvButton");
    EXPECT_TRUE(folder.read(text("list.csv")).contains("gateway.example.com"));
    EXPECT_FALSE(folder.read(text("list.csv")).contains("keys-1"));
}

TEST_F(CertificatesPaneTest, ReplacingActsOnTheClusterOfTheSelectedRowAndDoesNotSwitchTheWindow)
{
    const ClusterId other = clusters.at(1).status()->identity.id;
    auto board = fixtures::goodBoard();
    board.rows[0].place.clusterId.clear();
    board.rows[1].place.clusterId = other.value;
    pane->setCluster(nullptr);
    certificates.show(board);
    QObject::connect(pane.get(), &Pane::linkChosen, pane.get(),
                     [](const QString& target) { ADD_FAILURE() << target.toStdString(); });
    EXPECT_FALSE(isOffered("exchangeButton")) << "it belongs to no cluster";
    find<TableView>("boardTable")->selectRow(1);
    press("exchangeButton");
    EXPECT_EQ(find<ExchangeDialog>("exchangeDialog")->windowTitle(),
              text("Replace the certificate of host-access"));
    choose(false);
    EXPECT_EQ(exchanges.rehearsed.cluster, other);
}

TEST_F(CertificatesPaneTest, OnKubeadmTheRenewalTakesThePlaceOfTheImport)
{
    service::ClusterStatus status = fixtures::guidedMss();
    status.identity.id = clusters.clusters().back();
    status.identity.system = SystemKind{text("kubeadm")};
    clusters.at(1).setStatus(status);
    fixtures::equipMss(clusters.at(1), upgrades);
    pane->setCluster(&clusters.at(1));
    certificates.show(fixtures::warningBoard());
    settle();
    QStringList links;
    QObject::connect(pane.get(), &Pane::linkChosen, pane.get(),
                     [&links](const QString& link) { links.append(link); });
    EXPECT_FALSE(isOffered("exchangeButton"));
    EXPECT_EQ(find<QPushButton>("task-certificate-renew")->property("kind"), text("primary"));
    press("task-certificate-renew");
    EXPECT_EQ(links, QStringList(text("task:certificate-renew:")));
}

TEST_F(CertificatesPaneTest, AnOwnCaIsAddedAfterConfirmation)
{
    const test::TempDir folder;
    dialogs.fileAnswers = {folder.write(text("ca"), fixtures::serverPem() + fixtures::rootPem())};
    dialogs.confirmAnswers = {true};
    press("addAuthorityButton");
    EXPECT_TRUE(
        dialogs.confirmations.at(0).table.rows.at(1).at(0).startsWith(text("Example Root CA")));
    EXPECT_FALSE(dialogs.confirmations.at(0).table.rows.at(1).at(1).contains(u' ')) << "SHA-256";
    EXPECT_EQ(certificates.trusted.size(), 2U) << "the CAs, but not the server";
}

TEST_F(CertificatesPaneTest, WhoTrustsWhomIsAMatrixAndWhatIsMissingHasItsSteps)
{
    const test::TempDir folder;
    certificates.servers = fixtures::replicaServers();
    pane->trust().look();
    test::drainEvents();
    auto* table = find<TableView>("trustTable");
    const auto cell = [table](int row, int column) {
        return table->model()->index(row, column).data().toString();
    };
    ASSERT_EQ(table->model()->columnCount(), 4);
    EXPECT_EQ(cell(0, 1), text("–"));
    EXPECT_EQ(cell(0, 2), text("Until 2026-05-29"));
    EXPECT_EQ(cell(1, 1), text("Not trusted"));
    EXPECT_EQ(cell(2, 1), text("Unknown"));
    EXPECT_EQ(find<NoticeBar>("trustNotice")->text(),
              text("Trust is missing for 1 of 6 server pairs."));
    const auto& work = find<AttentionList>("trustWork")->items();
    ASSERT_EQ(work.size(), 2U);
    EXPECT_TRUE(
        work[0].text.startsWith(text("On slave-1.example.com, copy master.example.com.crt")))
        << work[0].text.toStdString();

    // A person says whom the last one trusts.
    const auto made = certificate::makeRequest({.commonName = text("any")});
    const QByteArray nobody = certificate::openKeyPem(made->key).reveal();
    dialogs.fileAnswers = {folder.write(text("list.pem"), nobody)};
    Q_EMIT find<AttentionList>("trustWork")->actionChosen(text("slave-2.example.com"));
    EXPECT_EQ(find<NoticeBar>("trustNotice")->text(),
              text("Trust is missing for 3 of 6 server pairs."));
}

TEST_F(CertificatesPaneTest, AFolderOfCertificatesIsAskedAboutBeforeAnythingIsReplaced)
{
    const test::TempDir folder;
    certificates.servers = {{.name = text("master"),
                             .shown = certificate::readBundle(fixtures::serverPem()).certificates}};
    pane->trust().look();
    test::drainEvents();
    folder.write(text("master.crt"), "mine");
    dialogs.fileAnswers = {folder.path(), folder.path()};
    dialogs.confirmAnswers = {false, true};
    find<QPushButton>("saveTrustButton")->click();
    EXPECT_EQ(folder.read(text("master.crt")), "mine");
    find<QPushButton>("saveTrustButton")->click();
    EXPECT_TRUE(folder.read(text("master.crt")).startsWith("-----BEGIN CERTIFICATE"));
}

TEST_F(CertificatesPaneTest, AnyFileIsJudgedForAHostAnAuthorityAndATime)
{
    const test::TempDir folder;
    pane->setCluster(nullptr);
    press("judgeButton");
    auto* notice = find<NoticeBar>("judgeNotice");
    EXPECT_EQ(notice->text(), QString());
    dialogs.fileAnswers = {folder.write(text("some"), fixtures::serverPem()),
                           folder.write(text("other"), fixtures::rootPem())};
    find<QPushButton>("judgeFilesButton")->click();
    EXPECT_EQ(notice->text(), text("Not trusted as a TLS server."));
    find<QPushButton>("judgeAuthorityButton")->click();
    EXPECT_EQ(notice->text(), text("Trusted as a TLS server."));

    auto* host = find<QLineEdit>("judgeHostEdit");
    host->setText(text("node-3.example.com"));
    EXPECT_TRUE(notice->text().startsWith(text("Not trusted"))) << "another name";
    host->setText(text("node-2.example.com"));
    EXPECT_EQ(notice->text(), text("Trusted as a TLS server for node-2.example.com."));
    auto* time = find<QLineEdit>("judgeTimeEdit");
    time->setText(text("2027-02-01"));
    EXPECT_TRUE(notice->text().startsWith(text("Not trusted"))) << "expired by then";
    const auto& facts = find<KeyValueList>("judgeFacts")->items();
    ASSERT_FALSE(facts.empty());
    EXPECT_EQ(facts.front().key, text("Error"));
    time->setText(text("2027-02-3"));
    EXPECT_FALSE(notice->text().contains(text("TLS server"))) << "no time yet";
    time->clear();
    EXPECT_TRUE(notice->text().startsWith(text("Trusted")));
    find<QPushButton>("judgeSystemButton")->click();
    EXPECT_TRUE(notice->text().startsWith(text("Not trusted")));
    EXPECT_EQ(dialogs.unexpected, 0);
}

TEST_F(CertificatesPaneTest, WhatAnEndpointServesIsJudged)
{
    JudgeDialog dialog(*context, nullptr);
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    certificates.servers = {{.name = text("gateway.example.com"),
                             .shown = certificate::readBundle(fixtures::serverPem()).certificates}};
    dialog.controller().judgeText("gateway.example.com:443");
    EXPECT_TRUE(dialog.controller().isWorking());
    test::drainEvents();
    ASSERT_TRUE(dialog.controller().verdict());
    EXPECT_EQ(dialog.controller().verdict()->chain.size(), 2U);
    dialog.controller().judgeText("no certificate at all");
    EXPECT_FALSE(dialog.controller().verdict());
    EXPECT_TRUE(dialog.controller().error());
}

} // namespace
} // namespace quorate::ui
