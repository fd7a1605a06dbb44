// SPDX-License-Identifier: GPL-3.0-or-later
// What a cluster is for is asked when it is connected, can be said later, and counts as production
// until then.
#include "tests/ui/window/WindowFixture.h"

#include "ui/common/widget/Labels.h"
#include "ui/connect/ConnectDialog.h"

#include <QAction>
#include <QListWidget>
#include <QPointer>
#include <QRadioButton>

namespace quorate::ui {
namespace {

using State = ConnectController::State;

class EnvironmentTest : public WindowFixture {
protected:
    void openAs(Environment environment)
    {
        auto status = fixtures::gatewayProd();
        status.identity.environment = environment;
        open(std::move(status));
    }
    Environment environment() { return clusters->at(0).status()->identity.environment; }
    QAction* choice(const char* name) { return find<QAction>(name); }
    /// Up to the question; null when there was none.
    ConnectDialog* connectAgain()
    {
        service::ConnectOutcome outcome;
        outcome.cluster = clusters->clusters().front();
        clusters->nextOutcome = outcome;
        window->openConnectDialog();
        const QPointer dialog = window->findChild<ConnectDialog*>(); // it goes when it is done
        dialog->controller().useAddress(QStringLiteral("127.0.0.1"));
        test::waitUntil([&] {
            return !dialog || dialog->controller().state() == State::Environment
                   || dialog->controller().state() == State::Connected;
        });
        return dialog && dialog->controller().state() == State::Environment ? dialog.data()
                                                                            : nullptr;
    }
};

TEST_F(EnvironmentTest, ItIsAskedWhenNobodyHasSaidIt)
{
    openAs(Environment::Untagged);
    EXPECT_TRUE(find<TagLabel>("environmentTag")->isVisible());
    auto* dialog = connectAgain();
    ASSERT_NE(dialog, nullptr);
    auto* next = dialog->findChild<QAbstractButton*>(QStringLiteral("nextButton"));
    EXPECT_FALSE(next->isEnabled()) << "nothing is proposed";
    test::ValueSpy<ClusterId> connected(dialog, &ConnectDialog::connected);
    dialog->findChild<QRadioButton*>(QStringLiteral("connect-test"))->click();
    next->click();
    EXPECT_EQ(environment(), Environment::Test);
    EXPECT_TRUE(connected.waitForCount(1));
}

TEST_F(EnvironmentTest, ItCanBeSaidLater)
{
    openAs(Environment::Untagged);
    auto* dialog = connectAgain();
    ASSERT_NE(dialog, nullptr);
    test::ValueSpy<ClusterId> connected(dialog, &ConnectDialog::connected);
    dialog->findChild<QAbstractButton*>(QStringLiteral("cancelButton"))->click();
    EXPECT_TRUE(connected.waitForCount(1)) << "it is connected all the same";
    EXPECT_EQ(environment(), Environment::Untagged);
    window->nodeActions().setNode(QStringLiteral("node-2"));
    dialogs.confirmAnswers = {false};
    window->nodeActions().trigger(act::Shutdown{});
    EXPECT_EQ(dialogs.confirmations[0].typedName, QStringLiteral("node-2"));
    choice("environment-staging")->trigger();
    EXPECT_EQ(environment(), Environment::Staging);
    EXPECT_TRUE(choice("environment-staging")->isChecked());
}

TEST_F(EnvironmentTest, WhatIsKnownIsNotAskedAgain)
{
    openAs(Environment::Test);
    EXPECT_EQ(connectAgain(), nullptr);
}

TEST_F(EnvironmentTest, ProductionEndsOnlyAfterItsNameIsTyped)
{
    openAs(Environment::Production);
    dialogs.confirmAnswers = {false, true};
    choice("environment-test")->trigger();
    EXPECT_EQ(environment(), Environment::Production);
    EXPECT_TRUE(choice("environment-production")->isChecked());
    EXPECT_FALSE(choice("environment-test")->isChecked());
    choice("environment-test")->trigger();
    EXPECT_EQ(environment(), Environment::Test);
    EXPECT_EQ(dialogs.confirmations[1].typedName, QStringLiteral("gateway-prod"));
    choice("environment-production")->trigger();
    EXPECT_EQ(environment(), Environment::Production);
    EXPECT_EQ(dialogs.confirmations.size(), 2U);
}

TEST_F(EnvironmentTest, TwoClustersOfOneNameAreToldApartInTheList)
{
    auto twin = fixtures::gatewayProd();
    twin.identity.id = ClusterId{QStringLiteral("twin")};
    twin.identity.address = QStringLiteral("gateway.example.net");
    openUnpainted(fixtures::gatewayProd(), {twin, fixtures::keysEmea()});
    const auto* list = find<QListWidget>("clusterList");
    EXPECT_TRUE(list->item(1)->text().contains(QStringLiteral("gateway.example.com")));
    EXPECT_TRUE(list->item(2)->text().contains(QStringLiteral("gateway.example.net")));
    EXPECT_EQ(list->findItems(QStringLiteral("keys-emea"), Qt::MatchExactly).size(), 1);
}

} // namespace
} // namespace quorate::ui
