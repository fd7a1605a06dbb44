// SPDX-License-Identifier: GPL-3.0-or-later
// Who does not look at the window is told all the same, as he has chosen.
#include "tests/ui/window/WindowFixture.h"

#include "app/quorate/Background.h"
#include "core/service/alert/Alerts.h"
#include "core/service/alert/CertificateNeeds.h"
#include "tests/fixtures/FixtureCertificates.h"
#include "tests/support/TempDir.h"
#include "ui/certificates/CertificatesPane.h"
#include "ui/common/widget/Notices.h"
#include "ui/shell/AlertsDialog.h"

#include <QCheckBox>
#include <QPushButton>

namespace quorate::ui {
namespace {

class AlertsTest : public WindowFixture {
protected:
    void SetUp() override
    {
        auto opened = store::Store::open(folder.path(QStringLiteral("quorate.db")), clock);
        ASSERT_TRUE(opened) << describe(opened.error()).english().toStdString();
        store = *std::move(opened);
        openUnpainted(fixtures::gatewayProd());
        alerts = std::make_unique<service::Alerts>(&*attention, *store, folder.path(), *keychain,
                                                   std::make_shared<SystemClock>());
        context->alerts = alerts.get();
        background = std::make_unique<app::Background>(*window, *context);
        notified.emplace(background.get(), &app::Background::notified);
    }
    void TearDown() override
    {
        notified.reset();
        background.reset();
        QApplication::setQuitOnLastWindowClosed(true);
        WindowFixture::TearDown();
        alerts.reset();
    }
    void loseMajority() { clusters->at(0).setStatus(fixtures::gatewayProdLost()); }

    test::TempDir folder;
    std::unique_ptr<store::Store> store;
    std::unique_ptr<secret::SecretStore> keychain = secret::makeMemoryStore();
    std::unique_ptr<service::Alerts> alerts;
    std::unique_ptr<app::Background> background;
    std::optional<test::ValueSpy<QString, QString>> notified;
};

TEST_F(AlertsTest, AHiddenWindowNotifiesOnce)
{
    window->hide();
    loseMajority();
    loseMajority();
    test::drainEvents();
    ASSERT_EQ(notified->count(), 1);
    EXPECT_TRUE(notified->last().contains(QStringLiteral("Quorum lost")));
}

TEST_F(AlertsTest, WhoWantsNoNotificationGetsNone)
{
    ASSERT_TRUE(alerts->setSettings({.notification = false}));
    window->hide();
    loseMajority();
    test::drainEvents();
    EXPECT_EQ(notified->count(), 0);
}

TEST_F(AlertsTest, WhatDidNotArriveIsSaidOnThePageAndLeadsToTheSettings)
{
    ASSERT_TRUE(alerts->setSettings({.command = QStringLiteral("/nowhere/pager")}));
    loseMajority();
    const auto* bar = find<NoticeBar>("needBar");
    ASSERT_TRUE(test::waitUntil(
        [bar] { return bar->text().contains(QStringLiteral("An alert could not be sent")); }));
    bar->findChild<QAbstractButton*>()->click();
    auto* dialog = find<AlertsDialog>("alertsDialog");
    ASSERT_NE(dialog, nullptr);
    auto* command = dialog->findChild<QLineEdit*>(QStringLiteral("alertCommandEdit"));
    EXPECT_EQ(command->text(), QStringLiteral("/nowhere/pager"));

    auto* notice = dialog->findChild<NoticeBar*>();
    const auto trial = [this, notice](const QString& says) {
        EXPECT_TRUE(press("alertTryButton"));
        EXPECT_TRUE(test::waitUntil([&] { return notice->text().contains(says); }))
            << notice->text().toStdString();
    };
    find<QPushButton>("alertTryButton")->setFocus();
    trial(QStringLiteral("/nowhere/pager"));
    EXPECT_FALSE(notice->text().contains(QStringLiteral("node"))) << notice->text().toStdString();
    for (const auto* button : dialog->findChildren<QPushButton*>()) {
        EXPECT_EQ(button->isDefault(), button->objectName() == QStringLiteral("alertSaveButton"))
            << button->text().toStdString();
    }
    command->setText(QStringLiteral("true"));
    EXPECT_TRUE(notice->text().isEmpty()) << "it was said of another command";
    trial(QStringLiteral("The command succeeded."));
    EXPECT_EQ(alerts->settings().command, QStringLiteral("/nowhere/pager")) << "not saved yet";
    dialog->findChild<QCheckBox*>(QStringLiteral("alertSoundCheck"))->setChecked(true);
    EXPECT_TRUE(press("alertSaveButton"));
    EXPECT_EQ(alerts->settings().command, QStringLiteral("true"));
    EXPECT_TRUE(alerts->settings().sound);
    EXPECT_FALSE(bar->text().contains(QStringLiteral("An alert could not be sent")));
}

TEST_F(AlertsTest, AKnownAddressChoosesItsWebhookFormat)
{
    auto* dialog = new AlertsDialog(*context, *alerts, window.get());
    dialog->show();
    auto* key = dialog->findChild<QLineEdit*>(QStringLiteral("alertRoutingKeyEdit"));
    EXPECT_TRUE(key->isHidden());
    dialog->findChild<QLineEdit*>(QStringLiteral("alertWebhookEdit"))
        ->setText(QStringLiteral("https://events.pagerduty.com/v2/enqueue"));
    EXPECT_FALSE(key->isHidden());
    key->setText(QString(32, u'k'));
    EXPECT_TRUE(press("alertSaveButton"));
    EXPECT_EQ(alerts->settings().format, service::WebhookFormat::PagerDuty);
}

class CertificateAlerts : public WindowFixture {
protected:
    fixtures::FixtureCertificateService certificates;
    fixtures::FixtureExchangeService exchanges;
};

TEST_F(CertificateAlerts, TheLinkLeadsToTheListWhereItIsNoLongerOffered)
{
    openUnpainted(fixtures::gatewayProd());
    context->certificates = &certificates;
    context->exchanges = &exchanges;
    window = std::make_unique<MainWindow>(*context);
    window->show();
    window->showPane(test::text("certificatesPane"));
    auto* pane = find<CertificatesPane>("certificatesPane");
    pane->trust();
    attention->addSource([this](const ClusterId& id) {
        return service::certificateNeeds(fixtures::warningBoard(), id, clock.now());
    });
    attention->look();
    auto* bar = find<NoticeBar>("needBar");
    ASSERT_TRUE(bar->isVisible());
    Q_EMIT bar->actionChosen();
    EXPECT_TRUE(pane->isListShown());
    EXPECT_TRUE(test::waitUntil([&] { return bar->isHidden(); }));
}

} // namespace
} // namespace quorate::ui
