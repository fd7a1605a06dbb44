// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/UpdateWatch.h"

#include "core/service/alert/AlertNews.h"
#include "core/service/plan/HostReadings.h"
#include "tests/fixtures/UnpatchedEtcd.h"
#include "tests/support/Test.h"

#include <QCoreApplication>

namespace quorate::service {
namespace {

using Activity = UpdateWatch::Activity;

class WatchedUpdates : public testing::Test {
protected:
    WatchedUpdates()
    {
        for (const int at : {0, 1}) {
            upgrades.survey.clear();
            fixtures::offerUpdates(clusters.at(at), upgrades);
        }
        upgrades.survey.front().pendingSince[u"ssl"_s] = {clock.now(), clock.now()};
    }
    static ClusterStatus named(const QString& name, Environment environment)
    {
        ClusterStatus status = fixtures::runningEtcd();
        status.identity.id = ClusterId{name};
        status.identity.name = name;
        status.identity.environment = environment;
        return status;
    }
    void poll(int at, ConnectionState connection = ConnectionState::Connected)
    {
        ClusterStatus status = *clusters.at(at).status();
        status.connection = connection;
        clusters.at(at).setStatus(status);
        QCoreApplication::sendPostedEvents(&watch);
    }
    [[nodiscard]] bool comesToRest(const ClusterId& id) const
    {
        return test::waitUntil([&] { return watch.activityOf(id) == Activity::Idle; });
    }

    const ClusterId live{u"live"_s};
    const ClusterId trial{u"trial"_s};
    std::vector<ClusterId> neighbours;
    ManualClock clock;
    fixtures::FixtureRegistry clusters{
        {named(live.value, Environment::Untagged), named(trial.value, Environment::Test)}};
    fixtures::FixtureUpgradeService upgrades;
    fixtures::FixtureRunService runs;
    UpdateWatch watch{clusters, upgrades, runs,
                      clock,    {},       [this](ClusterService&) { return neighbours; }};
};

TEST_F(WatchedUpdates, AnOldFixInProductionIsAnIssueButNoAlertUntilItIsInstalled)
{
    watch.note(live, upgrades.survey);
    watch.note(trial, upgrades.survey);
    EXPECT_TRUE(watch.overdueNeeds(live).empty());
    clock.advance(product::kSecurityFixAgeMax);
    ASSERT_EQ(watch.overdueNeeds(live).size(), 1U);
    EXPECT_FALSE(isAlert(watch.overdueNeeds(live).front()));
    EXPECT_TRUE(watch.overdueNeeds(trial).empty());

    upgrades.refreshOutcome = ready<UpdateSurvey>(fail(cancelledError()));
    watch.refreshAll();
    ASSERT_TRUE(comesToRest(live));
    EXPECT_FALSE(watch.knows(live));
    EXPECT_EQ(watch.overdueNeeds(live).size(), 1U);

    upgrades.survey.front().pendingSince.clear();
    watch.note(live, upgrades.survey);
    EXPECT_TRUE(watch.overdueNeeds(live).empty());
}

TEST_F(WatchedUpdates, ASilentRefreshDelaysNoOtherCluster)
{
    const Resolver<UpdateSurvey> silent;
    upgrades.refreshOutcome = silent.future();
    ASSERT_TRUE(clusters.at(1).setReadOnly(true));
    watch.refreshAll();
    watch.refreshAll();
    ASSERT_TRUE(comesToRest(trial));
    EXPECT_FALSE(watch.of(trial).empty());
    EXPECT_EQ(watch.activityOf(live), Activity::Refreshing);
    EXPECT_EQ(upgrades.indexRefreshes, 1);
    silent.resolve(upgrades.survey);
    ASSERT_TRUE(comesToRest(live));
    EXPECT_EQ(watch.refreshingCount(), 0);
}

TEST_F(WatchedUpdates, ClustersThatShareAHostAreAskedTogether)
{
    neighbours = {trial};
    poll(0);
    EXPECT_EQ(watch.activityOf(trial), Activity::Asking);
    ASSERT_TRUE(comesToRest(live) && comesToRest(trial));
    const auto estate = watch.estate();
    poll(0);
    EXPECT_EQ(watch.activityOf(live), Activity::Idle);
    EXPECT_EQ(watch.estate(), estate) << "a poll computes nothing again";
}

TEST_F(WatchedUpdates, AHostThatStaysAwayDoesNotHideTheOthers)
{
    poll(0, ConnectionState::Partly);
    EXPECT_EQ(watch.activityOf(live), Activity::Idle);
    clock.advance(std::chrono::minutes(1));
    poll(0, ConnectionState::Partly);
    EXPECT_EQ(watch.activityOf(live), Activity::Asking);
}

TEST_F(WatchedUpdates, AClusterWithoutItsDefinitionIsUnknownAndNoAppliance)
{
    clusters.at(0).offline().able.staging = false;
    EXPECT_EQ(watch.whyNotCovered(live).english(),
              u"live is an appliance, and has its own upgrade.");
    clusters.at(0).offline().able.definition = nullptr;
    ClusterStatus status = *clusters.at(0).status();
    status.connectionError = cancelledError();
    clusters.at(0).setStatus(status);
    EXPECT_TRUE(watch.estate()->notCovered.empty());
    EXPECT_EQ(watch.estate()->verdict, product::EstateUpdates::Verdict::Unknown);
    status.practice = true;
    status.connectionError.reset();
    clusters.at(0).setStatus(status);
    EXPECT_TRUE(watch.whyNotCovered(live).english().contains(u"is a practice cluster"));
}

TEST_F(WatchedUpdates, AHostThatFallsSilentIsUnknownAtOnce)
{
    watch.note(live, upgrades.survey);
    watch.note(trial, upgrades.survey);
    poll(0);
    ASSERT_TRUE(comesToRest(live));
    const auto before = watch.estate()->unknownHosts.size();
    ClusterStatus status = *clusters.at(0).status();
    auto snapshot = std::make_shared<ClusterSnapshot>(*status.snapshot);
    snapshot->nodes.front().error = cancelledError();
    status.snapshot = snapshot;
    clusters.at(0).setStatus(status);
    poll(0, ConnectionState::Partly);
    EXPECT_EQ(watch.estate()->unknownHosts.size(), before + 1);
}

TEST_F(WatchedUpdates, AFailedReadingKeepsTheFixesThatWereKnown)
{
    watch.note(live, upgrades.survey);
    const qsizetype fixes = watch.estate()->securityFixes;
    ASSERT_GT(fixes, 0);
    UpdateSurvey failed;
    for (const HostUpdates& host : upgrades.survey) {
        failed.push_back({.node = host.node, .problem = u"No route"_s});
    }
    watch.note(live, failed);
    EXPECT_EQ(watch.estate()->securityFixes, fixes);
    EXPECT_FALSE(watch.knows(live));
}

TEST(SharedListsOfUpdates, NoRequestGetsAListThatIsOlderOrLacksItsRefresh)
{
    HostReadings readings;
    const QString host = u"machine"_s;
    const HostReadings::Request early = readings.newRequest();
    std::optional<Resolver<HostReadings::Answers>> answers(std::in_place);
    const auto own = readings.lend(host, false, answers->future());
    EXPECT_FALSE(readings.borrow(host, readings.newRequest(), false));
    EXPECT_FALSE(readings.borrow(host, early, true));
    EXPECT_FALSE(readings.borrow(u"other"_s, early, false));
    const Async<HostUpdates> borrowed =
        readings.borrow(host, early, false).value_or(Async<HostUpdates>());
    answers.reset(); // the lender is removed
    ASSERT_TRUE(own.isFinished() && borrowed.resultCount() == 1);
    EXPECT_FALSE(borrowed.result().value().problem.isEmpty());
}

} // namespace
} // namespace quorate::service
