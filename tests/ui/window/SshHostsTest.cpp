// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/window/WindowFixture.h"

#include "core/service/Services.h"
#include "core/service/cluster/Systems.h"
#include "core/system/Folders.h"
#include "tests/support/TempDir.h"
#include "tests/transport/FakeServer.h"
#include "ui/cluster/NodeTable.h"
#include "ui/cluster/OverviewFacts.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Notices.h"
#include "ui/connect/ConnectDialog.h"
#include "ui/connect/HostsPage.h"
#include "ui/connect/PromptDialog.h"
#include "ui/shell/Links.h"
#include "ui/upgrade/UpgradePane.h"
#include "ui/upgrade/wizard/UpgradeWizard.h"

#include <QAction>
#include <QComboBox>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QTest>

namespace quorate::ui {
namespace {

/// The window with real system definitions, and an ssh that notes each call and denies the login.
class SshHosts : public WindowFixture {
protected:
    void SetUp() override
    {
        const QString ssh = home.write(
            QStringLiteral("ssh"),
            "#!/bin/sh\n: >\"$0.called\"\necho 'Permission denied (publickey).' >&2\nexit 255\n");
        QFile::setPermissions(ssh, QFile::ReadOwner | QFile::ExeOwner);
        qputenv("PATH", home.path().toLocal8Bit() + ':' + path);
        services = service::Services::open({.home = home.path(), .useKeychain = false}).value();
        open(fixtures::proxyPair(true));
        context->systems = &services->systems();
        clusters->at(0).offline().able.acts = {actName(act::Command{}), actName(act::Reboot{})};
        clusters->nextOutcome = service::ConnectOutcome{.cluster = clusters->clusters().front()};
    }
    void TearDown() override
    {
        WindowFixture::TearDown();
        qputenv("PATH", path);
    }
    /// Replaces the shipped definition with one that has not been accepted.
    void define(const QByteArray& command)
    {

        home.write(QStringLiteral("systems/keepalived/system.yaml"),
                   "format: 1\nid: keepalived\ntitle: Mine\nsettings:\n  - {id: port, title: Port, "
                   "default: \"80\"}\n"
                   "poll:\n  answers:\n    up: {run: "
                       + command
                       + "}\n  jq: '{ready: false}'\nrules:\n  - exactly-one: owner\n"
                         "actions:\n  reboot: {run: reboot}\n");
    }
    void enterHosts(const char* hosts)
    {
        window->openConnectDialog({});
        ASSERT_TRUE(press("hostsButton"));
        auto* system = find<QComboBox>("systemCombo");
        system->setCurrentIndex(system->findData(QStringLiteral("keepalived")));
        find<QPlainTextEdit>("hostsEdit")->setPlainText(QString::fromLatin1(hosts));
    }
    QString textOf(const char* name) { return find<QPlainTextEdit>(name)->toPlainText(); }
    [[nodiscard]] bool wasSshCalled() const
    {
        return QFile::exists(home.path() + QLatin1String("/ssh.called"));
    }
    static QDialog* prompt() { return qobject_cast<QDialog*>(QApplication::activeModalWidget()); }

    QByteArray path = qgetenv("PATH");
    test::TempDir home;
    std::unique_ptr<service::Services> services;
};

TEST_F(SshHosts, PastedHostsAndSettingsAreConnectedWithoutAnAccount)
{
    enterHosts("lb-1, admin@lb-2:2222 # the standby\n\n\thttps://lb-3:8443/admin?a=b\n");
    find<QLineEdit>("setting-port")->setText(QStringLiteral("8080"));
    ASSERT_TRUE(press("nextButton"));
    ASSERT_EQ(clusters->requests.size(), 1U);
    const service::ConnectRequest& request = clusters->requests.front();
    ASSERT_EQ(request.file.nodes.size(), 3U);
    EXPECT_EQ(request.file.nodes[1].address, QUrl(QStringLiteral("ssh://admin@lb-2:2222")));
    EXPECT_EQ(request.file.nodes[2].address, QUrl(QStringLiteral("ssh://lb-3")));
    EXPECT_EQ(request.file.settings, (Variables{{QStringLiteral("port"), QStringLiteral("8080")}}));
    EXPECT_TRUE(request.user.isEmpty() && !request.password);
}

TEST_F(SshHosts, AnApplianceIsTestedWithTrustAndAnAccountThatConnectingReuses)
{
    test::FakeServer server(test::selfSigned());
    server.onRequest([](const test::FakeRequest&, QSslSocket* socket) {
        test::FakeServer::answer(socket, 200, "some answer");
    });
    home.write(QStringLiteral("systems/keepalived/system.yaml"),
               "format: 1\nid: keepalived\ntitle: Mine\ntested: stand-ins\nssh: {shell: none}\n"
               "settings: [{id: pin, title: PIN, secret: true}]\nrules: [{at-least: 1}]\n"
               "https: {sign-in: {request: {url: /auth}, token: .text}}\n"
               "poll: {answers: {up: {request: {url: /up}}}, jq: '{ready: false}'}\n");
    enterHosts(("127.0.0.1:" + QByteArray::number(server.port())).constData());
    EXPECT_TRUE(find<NoticeBar>("systemNotice")->text().contains(QLatin1String("simulation")));
    find<QLineEdit>("setting-pin")->setText(QStringLiteral("1234"));
    ASSERT_TRUE(press("testHostsButton") && press("reviewedCheck") && press("nextButton"));
    const ConnectController& steps = find<ConnectDialog>("connectDialog")->controller();
    const auto reaches = [&steps](ConnectController::State state) {
        return test::waitUntil([&] { return steps.state() == state; });
    };
    ASSERT_TRUE(reaches(ConnectController::State::Trust));
    ASSERT_TRUE(press("comparedCheck") && press("nextButton"));
    ASSERT_TRUE(reaches(ConnectController::State::Password));
    find<QLineEdit>("userEdit")->setText(QStringLiteral("ops"));
    find<QLineEdit>("passwordEdit")->setText(QStringLiteral("right"));
    ASSERT_TRUE(press("nextButton"));
    ASSERT_TRUE(test::waitUntil(
        [this] { return textOf("rawAnswers").contains(QLatin1String("some answer")); }));

    ASSERT_TRUE(press("nextButton"));
    ASSERT_EQ(clusters->requests.size(), 1U);
    const service::ConnectRequest& request = clusters->requests.front();
    EXPECT_TRUE(request.password && request.file.settings.empty());
    EXPECT_EQ(request.acceptFingerprints.size(), 1U);
    EXPECT_EQ(request.secrets.at(QStringLiteral("pin"))->reveal(), "1234");
}

TEST_F(SshHosts, ATestRunsNothingUntilTheCommandsAreAccepted)
{
    define("uptime");
    enterHosts("lb-1 lb-2");
    ASSERT_TRUE(press("testHostsButton"));
    EXPECT_TRUE(textOf("definitionCommands").contains(QLatin1String("uptime")));
    EXPECT_FALSE(press("nextButton"));
    EXPECT_FALSE(wasSshCalled());

    ASSERT_TRUE(press("reviewedCheck") && press("nextButton"));
    const auto& lines = find<KeyValueList>("hostTests")->items();
    ASSERT_TRUE(
        test::waitUntil([&lines] { return lines.size() == 2 && lines[1].tone == Tone::Bad; }));
    EXPECT_TRUE(lines[1].value.contains(QLatin1String("lb-2 denied")))
        << lines[1].value.toStdString();
    EXPECT_TRUE(wasSshCalled());
    EXPECT_TRUE(clusters->requests.empty());
}

TEST_F(SshHosts, AnInvalidDefinitionShowsItsErrorAndCannotBeUsed)
{
    define("[]");
    enterHosts("lb-1");
    EXPECT_TRUE(find<NoticeBar>("systemNotice")->text().contains(QLatin1String("system.yaml:")));
    EXPECT_FALSE(press("testHostsButton") || press("nextButton"));
}

TEST_F(SshHosts, ADefinitionThatChangesDuringItsReviewIsShownAgain)
{
    define("uptime");
    window->links().followLink(QStringLiteral("trust"));
    define("halt");
    ASSERT_TRUE(press("reviewedCheck") && press("nextButton"));
    EXPECT_TRUE(textOf("definitionCommands").contains(QLatin1String("halt")));
    EXPECT_FALSE(press("nextButton"));
    EXPECT_TRUE(clusters->requests.empty());

    ASSERT_TRUE(press("reviewedCheck") && press("nextButton"));
    ASSERT_EQ(clusters->requests.size(), 1U);
    EXPECT_EQ(clusters->requests.front().known, clusters->clusters().front());
}

TEST_F(SshHosts, ADeniedLoginIsShownAndRetriedWithoutAskingForAnAccount)
{
    const Error denied = makeError(ErrorKind::Unauthorized, QStringLiteral("ssh-denied"),
                                   QStringLiteral("lb-1 denied the SSH login"));
    clusters->nextOutcome = fail(denied);
    window->links().followLink(QStringLiteral("sign-in"));
    test::drainEvents();
    EXPECT_TRUE(find<NoticeBar>("connectNotice")->text().contains(denied.message.english()));
    EXPECT_FALSE(find<QLineEdit>("passwordEdit")->isVisible());
    ASSERT_TRUE(press("nextButton"));
    EXPECT_EQ(clusters->requests.size(), 2U);
}

TEST_F(SshHosts, EnterDeclinesAHostKeyAndSendsAPassword)
{
    const Prompter ask = makePrompter(theme, window.get());
    window->openConnectDialog({});
    auto key = ask({.kind = Prompt::Kind::Confirmation,
                    .host = QStringLiteral("lb-1"),
                    .text = QStringLiteral("SHA256:abc")});
    QTest::keyClick(prompt(), Qt::Key_Return);
    const auto declined = test::waitFor(key);
    ASSERT_FALSE(declined);
    EXPECT_EQ(declined.error().code, QLatin1String("prompt-declined"));

    auto password = ask({.host = QStringLiteral("lb-2"), .isRetry = true});
    EXPECT_TRUE(prompt()->windowTitle().contains(QLatin1String("lb-2")));
    EXPECT_TRUE(prompt()->accessibleDescription().contains(QLatin1String("rejected")));
    find<ConnectDialog>("connectDialog")->reject();
    test::drainEvents();
    prompt()->findChild<QLineEdit*>()->setText(QStringLiteral("secret"));
    QTest::keyClick(prompt(), Qt::Key_Return);
    EXPECT_EQ(test::waitFor(password).value()->reveal(), "secret");
}

TEST_F(SshHosts, ABackupPasswordIsTypedTwice)
{
    auto password = makePrompter(theme, window.get())({});
    const auto fields = prompt()->findChildren<QLineEdit*>();
    ASSERT_EQ(fields.size(), 2);
    fields[0]->setText(QStringLiteral("secret"));
    fields[1]->setText(QStringLiteral("secert"));
    QTest::keyClick(prompt(), Qt::Key_Return);
    ASSERT_FALSE(password.isFinished());
    fields[1]->setText(QStringLiteral("secret"));
    QTest::keyClick(prompt(), Qt::Key_Return);
    EXPECT_EQ(test::waitFor(password).value()->reveal(), "secret");
}

TEST_F(SshHosts, APackageNeverChoosesAmongMethods)
{
    for (const auto& read : systems::readProcedures(
             *services->systems().find(QStringLiteral("ciphertrust")).value())) {
        upgrades.shipped.push_back(read.value());
        upgrades.shipped.back().system = SystemKind{QStringLiteral("keepalived")};
    }
    clusters->at(0).setStatus(fixtures::proxyPair());
    window->showPane(QStringLiteral("upgradePane"));
    window->upgradePane().offerPackage(QStringLiteral("ks_upgrade_2.11.0.tar.gz.gpg"));
    const UpgradeController& wizard = window->upgradePane().wizard()->controller();
    EXPECT_EQ(wizard.method(), nullptr);
    EXPECT_EQ(wizard.page(), UpgradeController::Page::Method);
    EXPECT_TRUE(wizard.methods().back().isDowngrade);
}

TEST_F(SshHosts, TheWindowSpeaksOfTheRulesAndOffersOnlyWhatTheSystemHas)
{
    const auto status = clusters->at(0).status();
    clusters->at(0).setStatus(*status);
    const auto rows = nodeRows(*status, clock.now());
    EXPECT_EQ(rows[0].role, QLatin1String("owner"));
    EXPECT_FALSE(rows[0].versionDiffers || rows[1].versionDiffers || rows[0].diskLow);
    EXPECT_TRUE(ringOf(*status, {}).links.empty());
    window->nodeActions().setNode(QStringLiteral("lb-2"));
    for (const char* pane : {"overviewPane", "nodesPane", "upgradePane"}) {
        window->showPane(QLatin1String(pane));
        for (const QLabel* label : window->findChildren<QLabel*>()) {
            static const QRegularExpression wrong(
                QStringLiteral(R"([Vv]oter|majority|\b0\.0\.0\b(?!\.))"));
            EXPECT_FALSE(label->isVisible() && label->text().contains(wrong))
                << label->text().toStdString();
        }
    }
    EXPECT_TRUE(find<QAction>("rebootAction")->isVisible());
    EXPECT_FALSE(find<QAction>("drainAction")->isVisible());
    const int metering =
        window->findChild<PaneStack*>()->indexOfName(QStringLiteral("meteringPane"));
    EXPECT_EQ(metering, -1) << "it is in the sidebar";
    EXPECT_TRUE(find<QAction>("meteringPaneAction")->isVisible());
}

TEST_F(SshHosts, TheMethodComesFirstAndEditingAChecksumDiscardsTheVerification)
{
    for (const auto& read :
         systems::readProcedures(*services->systems().find(QStringLiteral("keepalived")).value())) {
        upgrades.shipped.push_back(read.value());
    }
    clusters->at(0).setStatus(fixtures::proxyPair());
    upgrades.nextPackage = Package{.manifest = {.name = QStringLiteral("haproxy"),
                                                .system = SystemKind{QStringLiteral("keepalived")},
                                                .version = Version{2, 6, 22, 0}},
                                   .files = {VendorFile{}}};
    window->showPane(QStringLiteral("upgradePane"));
    window->upgradePane().startWizard();
    const UpgradeController& wizard = window->upgradePane().wizard()->controller();
    ASSERT_TRUE(press("method-keepalived-restart"));
    EXPECT_EQ(wizard.nextPage(), UpgradeController::Page::Plan);
    ASSERT_TRUE(press("method-keepalived-upgrade") && press("wizardNextButton"));

    const QString sum(64, u'a');
    find<QPlainTextEdit>("packageFilesEdit")->setPlainText(QStringLiteral("a b.deb\nc.deb\n"));
    find<QPlainTextEdit>("packageSumsEdit")->setPlainText(sum + QLatin1String("  a b.deb"));
    ASSERT_TRUE(press("packageReadButton"));
    EXPECT_EQ(upgrades.inspected.at(0).paths,
              (QStringList{QStringLiteral("a b.deb"), QStringLiteral("c.deb")}));
    EXPECT_EQ(upgrades.inspected.at(0).sha256, QStringList{sum});
    EXPECT_TRUE(wizard.canGoOn()) << find<NoticeBar>("wizardNotice")->text().toStdString();
    find<QPlainTextEdit>("packageSumsEdit")->clear();
    EXPECT_FALSE(wizard.canGoOn());
}

TEST_F(SshHosts, AFailedStepShowsItsOutputAsPlainText)
{
    auto failed = fixtures::runWithFailedCommand();
    failed.steps[1].output = QStringLiteral("<b>one</b>\r\n\x1b[2Jtwo");
    auto running = failed;
    running.attention.reset();
    runs.add(running);
    window->showPane(QStringLiteral("upgradePane"));
    ASSERT_TRUE(press("runStepsFold"));
    find<TableView>("stepTable")->selectId(u"0001"_s);
    EXPECT_EQ(textOf("stepCommandText"), failed.steps[0].command);

    runs.update(failed);
    EXPECT_EQ(textOf("stepCommandText"), failed.steps[1].command);
    EXPECT_EQ(textOf("stepOutputText"), QLatin1String("<b>one</b>\n\\x1b[2Jtwo"));
}

TEST_F(SshHosts, ASystemWithoutSshDoesNotAskAboutIt)
{
    enterHosts("a b");
    auto* config = find<QLineEdit>("sshConfigEdit");
    EXPECT_TRUE(config->isVisible());
    config->setText(QStringLiteral("left-over"));
    auto* system = find<QComboBox>("systemCombo");
    system->setCurrentIndex(system->findData(QStringLiteral("pulse-secure")));
    EXPECT_FALSE(config->isVisible());
    test::drainEvents();
    const auto* name = find<QLineEdit>("clusterNameEdit");
    for (const auto* label :
         name->parentWidget()->findChildren<QLabel*>(Qt::FindDirectChildrenOnly)) {
        EXPECT_FALSE(label->isVisible() && label->geometry().intersects(name->geometry()))
            << label->text().toStdString();
    }
    EXPECT_FALSE(find<QPlainTextEdit>("hostsEdit")->placeholderText().contains(u'@'));
    EXPECT_TRUE(window->findChild<HostsPage*>()->hostList().sshConfig.isEmpty());
}

TEST_F(SshHosts, F1OpensTheGuideOverTheDialog)
{
    enterHosts("a b");
    auto* system = find<QComboBox>("systemCombo");
    for (const auto& [id, title] :
         {std::pair("etcd", u"etcd"),
          std::pair("pulse-secure", u"Pulse Secure (Ivanti Connect Secure)")}) {
        system->setCurrentIndex(system->findData(QLatin1String(id)));
        QTest::keyClick(find<QWidget>("hostsEdit"), Qt::Key_F1);
        const auto* pages =
            find<QWidget>("connectDialog")->findChild<QListWidget*>(QStringLiteral("guidePages"));
        ASSERT_NE(pages, nullptr);
        EXPECT_TRUE(pages->isVisible());
        EXPECT_EQ(pages->currentItem()->text(), title);
    }
}

TEST_F(SshHosts, EveryRowKeepsItsHeightWhenTheProductChanges)
{
    enterHosts("lb-1");
    auto* system = find<QComboBox>("systemCombo");
    const auto* name = find<QLineEdit>("clusterNameEdit");
    const auto* hosts = find<QPlainTextEdit>("hostsEdit");
    for (const char* title : {"Pulse", "etcd", "Pulse", "etcd"}) {
        const int index = system->findText(test::text(title), Qt::MatchContains);
        ASSERT_GE(index, 0) << title;
        system->setCurrentIndex(index);
        test::drainEvents();
        EXPECT_GT(name->y(), hosts->geometry().bottom()) << title;
        for (const auto* label :
             name->parentWidget()->findChildren<QLabel*>(Qt::FindDirectChildrenOnly)) {
            EXPECT_TRUE(label->isHidden() || label->height() >= label->fontMetrics().height())
                << title << ": " << label->text().toStdString();
            EXPECT_FALSE(label->isVisible() && label->geometry().intersects(name->geometry()))
                << title;
        }
    }
}

} // namespace
} // namespace quorate::ui
