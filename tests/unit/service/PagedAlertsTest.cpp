// SPDX-License-Identifier: GPL-3.0-or-later
// When an incident opens and closes at a pager.
#include "tests/unit/service/AlertsFixture.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace quorate::service {
namespace {

class PagedAlerts : public AlertsTest {
protected:
    void SetUp() override
    {
        AlertsTest::SetUp();
        server.onRequest([this](const test::FakeRequest&, QSslSocket* socket) {
            test::FakeServer::answer(socket, status, {});
        });
        ASSERT_TRUE(alerts->setSettings({.command = keeper(),
                                         .webhook = server.url(text("/v2/enqueue")).toString(),
                                         .format = WebhookFormat::PagerDuty,
                                         .routingKey = QString(32, u'k')}));
        test::drainEvents();
    }
    [[nodiscard]] QStringList sent(const char* field) const
    {
        QStringList values;
        for (const test::FakeRequest& request : server.requests()) {
            values.append(QJsonDocument::fromJson(request.body)[text(field)].toString());
        }
        return values;
    }
    [[nodiscard]] QString actions() const { return sent("event_action").join(u' '); }

    test::FakeServer server{authority.issue()};
    int status = 202;
};

TEST_F(PagedAlerts, AnIncidentClosesOnlyWhenTheClusterIsSeenToServe)
{
    loseMajority();
    followUpFor(Seconds(5));
    clusters.at(0).setStatus(fixtures::gatewayProd());
    followUpFor(Seconds(10));
    loseMajority();
    followUpFor(Seconds(5));
    EXPECT_EQ(actions(), u"trigger") << "a moment of service ends nothing";
    ClusterStatus unseen = fixtures::gatewayProdCutOff();
    unseen.identity.environment = Environment::Test;
    clusters.at(0).setStatus(unseen);
    followUpFor(Seconds(120));
    EXPECT_EQ(actions(), u"trigger") << "nor does the loss of sight";

    clusters.at(0).setStatus(fixtures::gatewayProd());
    followUpFor(Seconds(20));
    ASSERT_EQ(actions(), u"trigger resolve");
    EXPECT_EQ(sent("dedup_key").at(1), sent("dedup_key").at(0));
    EXPECT_TRUE(folder.read(text("done")).contains(R"("kind":"majority-lost")"))
        << "a released script is not told";

    loseMajority();
    followUpFor(Seconds(5));
    EXPECT_EQ(actions(), u"trigger resolve trigger");
    alerts->reportResolved();
    clusters.at(0).setStatus(fixtures::gatewayProd());
    followUpFor(Seconds(20));
    const QJsonObject facts = QJsonDocument::fromJson(folder.read(text("done"))).object();
    EXPECT_EQ(facts[u"kind"], text("resolved"));
    EXPECT_EQ(facts[u"resolved"], QJsonValue(true));
    EXPECT_EQ(facts[u"resolves"], text("majority-lost"));
    EXPECT_TRUE(folder.read(text("environment")).contains("QUORATE_ALERT_RESOLVED=true\n"));
}

TEST_F(PagedAlerts, CertificatesPoolsAndRunsAreResolvedButNotByTheirNextThreshold)
{
    const ClusterId id = fixtures::gatewayProd().identity.id;
    const auto present = std::make_shared<std::vector<Need>>();
    attention.addSource(
        [present](const ClusterId& of) { return of.isEmpty() ? std::vector<Need>() : *present; });
    const auto resolvedWith = [&](const std::map<QString, Need::Kind>& needs) {
        present->clear();
        for (const auto& [key, kind] : needs) {
            present->push_back({.id = id.value + key, .kind = kind, .cluster = id, .title = key});
        }
        attention.look();
        followUpFor(Seconds(25));
        return sent("event_action").count(text("resolve"));
    };
    using enum Need::Kind;
    EXPECT_EQ(resolvedWith({{text("/certificate/ab/30"), Certificate},
                            {text("/pool/a"), Pool},
                            {text("/run/1"), Run}}),
              0);
    EXPECT_EQ(
        resolvedWith({{text("/certificate/ab/7"), Certificate}, {text("/pool/a/full"), Pool}}), 1);
    EXPECT_EQ(resolvedWith({}), 5);
}

TEST_F(PagedAlerts, TheNextProcessNeitherRepeatsNorForgetsAnIncident)
{
    loseMajority();
    followUpFor(Seconds(600));
    make();
    test::drainEvents();
    followUpFor(Seconds(5));
    EXPECT_EQ(actions(), u"trigger");
    clusters.at(0).setStatus(fixtures::gatewayProd());
    make();
    followUpFor(Seconds(20));
    ASSERT_EQ(actions(), u"trigger resolve");
    EXPECT_EQ(sent("dedup_key").at(1), sent("dedup_key").at(0));
}

TEST_F(PagedAlerts, AfterAnHourWithoutAWatcherTheSameTroubleIsNews)
{
    loseMajority();
    followUpFor(Seconds(5));
    alerts.reset();
    clusters.at(0).setStatus(fixtures::gatewayProd());
    alertClock->advance(std::chrono::hours(1));
    clock.advance(Seconds(1));
    loseMajority();
    make();
    test::drainEvents();
    followUpFor(Seconds(5));
    ASSERT_EQ(actions(), u"trigger trigger");
    EXPECT_NE(sent("dedup_key").at(1), sent("dedup_key").at(0));
}

TEST_F(PagedAlerts, SettingsThatAnotherProcessSavesApplyAtOnce)
{
    Alerts window(nullptr, *store, folder.path(), keychain, alertClock);
    ASSERT_TRUE(window.setSettings(
        {.webhook = server.url(text("/chat")).toString(), .format = WebhookFormat::Slack}));
    test::drainEvents();
    followUpFor(Seconds(5));
    loseMajority();
    followUpFor(Seconds(5));
    clusters.at(0).setStatus(fixtures::gatewayProd());
    followUpFor(Seconds(20));
    ASSERT_EQ(server.requests().size(), 2U);
    EXPECT_TRUE(
        sent("text").at(1).contains(text(": Resolved: Quorum lost. The alert was open for")));
    EXPECT_FALSE(QFile::exists(folder.path(text("done"))));
}

TEST_F(PagedAlerts, WhatTheWebhookRefusedIsPostedAgain)
{
    status = 400;
    loseMajority();
    followUpFor(Seconds(5));
    EXPECT_NE(problem(), nullptr) << "although the command has got it";
    EXPECT_EQ(alerts->state(), (DeliveryState{.owed = 1, .isFailing = true}));
    status = 202;
    followUpFor(Seconds(60));
    followUpFor(Seconds(120));
    EXPECT_EQ(actions(), u"trigger trigger");
    EXPECT_EQ(problem(), nullptr);

    status = 429;
    clusters.at(0).setStatus(fixtures::gatewayProd());
    followUpFor(Seconds(20));
    make();
    status = 202;
    test::drainEvents();
    followUpFor(Seconds(60));
    EXPECT_EQ(actions(), u"trigger trigger resolve resolve") << "also by the next process";
    EXPECT_EQ(sent("dedup_key").count(sent("dedup_key").first()), 4);
    EXPECT_EQ(alerts->state(), DeliveryState{});
}

TEST_F(PagedAlerts, TheOutboxHasNoAddressOrRoutingKeyOfAVariable)
{
    status = 503;
    ASSERT_TRUE(alerts->useSettings({.command = text("false hush-word"),
                                     .webhook = server.url(text("/hush-path")).toString(),
                                     .format = WebhookFormat::PagerDuty,
                                     .routingKey = text("hush-key").repeated(4)}));
    loseMajority();
    followUpFor(Seconds(5));
    EXPECT_EQ(alerts->state().owed, 2);
    EXPECT_TRUE(isOnDisk("Quorum lost"));
    EXPECT_FALSE(isOnDisk("hush-"));
}

TEST_F(PagedAlerts, AStoreThatCannotBeWrittenStopsNoAlert)
{
    test::ValueSpy failed(alerts.get(), &Alerts::failed);
    ASSERT_TRUE(QFile::rename(folder.path(text("quorate.db")), folder.path(text("moved.db"))));
    loseMajority();
    followUpFor(Seconds(120));
    clusters.at(0).setStatus(fixtures::gatewayProd());
    followUpFor(Seconds(120));
    EXPECT_EQ(actions(), u"trigger resolve");
    ASSERT_EQ(failed.count(), 1);
    EXPECT_EQ(failed.last().code, u"store-gone");
}

TEST_F(PagedAlerts, ASignInThatNobodyAnswersForAMinuteIsAnAlert)
{
    const auto askFor = [this](Millis time) {
        ClusterStatus locked = fixtures::gatewayProdCutOff();
        locked.connection = ConnectionState::NeedsPassword;
        clock.set(alertClock->now());
        clusters.at(0).setStatus(locked);
        followUpFor(time);
        clock.set(fixtures::sceneTime());
        clusters.at(0).setStatus(fixtures::gatewayProd());
        followUpFor(Seconds(20));
    };
    askFor(Seconds(55));
    EXPECT_EQ(actions(), u"");
    askFor(Seconds(60));
    EXPECT_EQ(actions(), u"trigger resolve");
    EXPECT_TRUE(folder.read(text("done")).contains(R"("kind":"access")"));
    alerts->alertOnAccessTo([](const ClusterId&) { return false; });
    askFor(Seconds(120));
    EXPECT_EQ(actions(), u"trigger resolve") << "only for a production cluster";
}

TEST_F(PagedAlerts, AWebhookKeepsWhatItIsOwedWhileTheKeychainIsLocked)
{
    ASSERT_TRUE(store->setSetting(text("alerts/webhook-channel"), text("as-0.5-left-it")));
    keychain.isLocked = true;
    make();
    loseMajority();
    followUpFor(Seconds(5));
    clusters.at(0).setStatus(fixtures::gatewayProd());
    followUpFor(Seconds(60));
    keychain.isLocked = false;
    followUpFor(Seconds(120));
    EXPECT_EQ(actions(), u"trigger resolve");
    EXPECT_EQ(alerts->state(), DeliveryState{});
}

TEST_F(PagedAlerts, TheTimeThatAPromptHasWaitedCountsTowardsItsMinute)
{
    alertClock->advance(Seconds(61));
    clock.set(alertClock->now());
    ClusterStatus stuck = fixtures::gatewayProdCutOff();
    stuck.connection = ConnectionState::NeedsPassword;
    stuck.unseenSince = clock.now() - Seconds(61);
    clusters.at(0).setStatus(stuck);
    followUpFor(Seconds(5));
    EXPECT_EQ(actions(), u"trigger");
}

TEST_F(PagedAlerts, TheLastHostToRecoverIsAnAlertOnlyIfItStaysAway)
{
    const ClusterId id = fixtures::gatewayProd().identity.id;
    const auto present = std::make_shared<std::vector<Need>>();
    attention.addSource(
        [present](const ClusterId& of) { return of.isEmpty() ? std::vector<Need>() : *present; });
    const auto alertsIfLateBy = [&](Millis time, Need::Kind kind) {
        loseMajority();
        followUpFor(Seconds(120));
        const auto before = sent("event_action").count(text("trigger"));
        *present = {{.id = id.value + text("/down/node-3"),
                     .kind = kind,
                     .cluster = id,
                     .target = text("edit-connection")}};
        clusters.at(0).setStatus(fixtures::gatewayProd());
        followUpFor(time);
        present->clear();
        attention.look();
        followUpFor(Seconds(20));
        return sent("event_action").count(text("trigger")) - before;
    };
    for (const Need::Kind kind : {Need::Kind::Node, Need::Kind::Access}) {
        EXPECT_EQ(alertsIfLateBy(Seconds(55), kind), 0);
        EXPECT_EQ(alertsIfLateBy(Seconds(60), kind), 1);
    }
}

TEST_F(PagedAlerts, TheWindowSaysWithinAMinuteThatAMonitorHasStoppedWorking)
{
    fixtures::FixtureRegistry own{{fixtures::gatewayProd()}};
    Attention watched(own, runs, clock);
    auto monitor = std::make_unique<Alerts>(&watched, *store, folder.path(), keychain, alertClock);
    ASSERT_TRUE(monitor->useSettings({.command = text("true")}));
    for (int round = 0; round < 30; ++round) {
        monitor->followUp([](const Need&) { return false; });
        followUpFor(Seconds(5));
        ASSERT_EQ(problem(), nullptr) << round;
    }
    followUpFor(Seconds(45));
    ASSERT_NE(problem(), nullptr);
    EXPECT_EQ(problem()->id, u"alert-unserved");
    alertClock->sleep(std::chrono::hours(1));
    followUpFor(Seconds(5));
    EXPECT_EQ(problem(), nullptr) << "it may have slept too";
    monitor.reset();
    followUpFor(Seconds(120));
    EXPECT_EQ(problem(), nullptr) << "it was stopped on purpose";
}

} // namespace
} // namespace quorate::service
