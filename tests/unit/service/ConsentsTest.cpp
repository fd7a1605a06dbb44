// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/service/WorkFixture.h"

#include "core/service/plan/ProductionHosts.h"
#include "tests/fixtures/FixtureServices.h"

namespace quorate::service {
namespace {

using procedure::Purpose;
using procedure::WorkKind;

class StartConsents : public WorkFixture {
protected:
    /// Those of the warnings that must be accepted, and "name".
    static std::string needed(const procedure::Plan& plan, const Circumstances& now)
    {
        Admission admission;
        for (const char* id :
             {"users-cut-off", "outage", "manual-steps", "single-node", "writes-lost"}) {
            admission.consents.push_back({Consent::Kind::Warning, test::text(id)});
        }
        admission.consents.push_back({Consent::Kind::Check, u"odd-voters"_s});
        const Consents consents = consentsFor(plan, admission, now);
        QStringList words;
        std::ranges::transform(consents.warnings, std::back_inserter(words), &Consent::id);
        EXPECT_EQ(consents.warnings.size() + consents.covered.size(),
                  now.channel == Channel::Window ? 6U : 5U);
        return words.join(u' ').toStdString() + (consents.whyNamed.isEmpty() ? "" : " name");
    }
    static procedure::Plan planOf(Purpose purpose, const std::optional<procedure::Work>& work = {})
    {
        procedure::Plan plan;
        plan.purpose = purpose;
        plan.work = work;
        plan.cutsUsersOff = true;
        return plan;
    }
    static constexpr const char* kAll = "users-cut-off outage manual-steps single-node writes-lost";
};

TEST_F(StartConsents, TheTable)
{
    const Circumstances script{Channel::Script, Environment::Test};
    const Circumstances down{Channel::Script, Environment::Test, true};
    EXPECT_EQ(needed(planOf(Purpose::Maintenance), script), kAll);
    EXPECT_EQ(needed(planOf(Purpose::Maintenance), down), kAll);
    EXPECT_EQ(needed(planOf(Purpose::Rollback), down), kAll);
    EXPECT_EQ(needed(planOf(Purpose::Maintenance), {Channel::Window, Environment::Test}),
              "outage manual-steps single-node writes-lost odd-voters name");
    EXPECT_EQ(needed(planOf(Purpose::Restore), script), "single-node writes-lost name");
    EXPECT_EQ(needed(planOf(Purpose::Recovery), script),
              "users-cut-off outage single-node writes-lost");
    EXPECT_EQ(needed(planOf(Purpose::Recovery), down), "single-node writes-lost");
    EXPECT_EQ(needed(planOf(Purpose::Maintenance, {{WorkKind::ReplaceCertificates}}), script),
              "users-cut-off outage single-node writes-lost");
}

TEST_F(StartConsents, ARollbackInheritsNoConsentToALossOrAnOutage)
{
    procedure::Plan back = planOf(Purpose::Rollback);
    back.rollsBack = addRun("upgrade");
    change(back.rollsBack, [](run::RunView& view) {
        view.acceptedWarnings = {u"users-cut-off"_s, u"outage"_s, u"manual-steps"_s,
                                 u"writes-lost"_s};
    });
    EXPECT_EQ(needed(back, circumstancesOf(Channel::Script, back, *cluster.status(), runs)),
              "users-cut-off outage writes-lost");
}

TEST_F(StartConsents, TheNameIsNeededWhereAClusterCountsAsProduction)
{
    for (const Environment environment :
         {Environment::Production, Environment::Untagged, Environment::Staging}) {
        const auto isNamed = [environment](Channel channel, const procedure::Work& work) {
            return !whyNamed(channel, environment, work, false).isEmpty();
        };
        const bool isProduction = environment != Environment::Staging;
        EXPECT_EQ(isNamed(Channel::Script, shipped("major-rollback").work), isProduction);
        EXPECT_EQ(isNamed(Channel::Script, shipped("major-finish").work), isProduction);
        EXPECT_EQ(isNamed(Channel::Window, shipped("restart").work), isProduction);
        EXPECT_FALSE(isNamed(Channel::Script, shipped("major-upgrade").work));
    }
}

TEST_F(StartConsents, APlanThatReachesHostsOfProductionCountsAsProduction)
{
    ClusterStatus status;
    status.identity.environment = Environment::Test;
    procedure::Plan plan;
    const fixtures::FixtureRunService none;
    EXPECT_EQ(circumstancesOf(Channel::Window, plan, status, none).environment, Environment::Test);
    plan.warnings.push_back({kProductionHosts, Severity::Info, u"It is shared"_s});
    EXPECT_EQ(circumstancesOf(Channel::Window, plan, status, none).environment,
              Environment::Production);
}

TEST_F(StartConsents, TheStartRefusesUntilEachIsGiven)
{
    const procedure::Plan plan = planOf(Purpose::Rollback, shipped("major-rollback").work);
    Admission admission{.blockers = {makeError(ErrorKind::Precondition, u"checks-failed"_s, {})},
                        .consents = {{Consent::Kind::Warning, u"outage"_s},
                                     {Consent::Kind::Warning, u"writes-lost"_s},
                                     {Consent::Kind::Outage}}};
    Answers answers;
    const auto refusal = [&] {
        const auto judged = judgeStart(plan, admission, answers, *cluster.status(), runs);
        return judged ? Error{} : judged.error();
    };
    EXPECT_EQ(refusal().code, u"checks-failed");
    admission.blockers.clear();
    EXPECT_EQ(refusal().code, kNameNeeded);
    answers.isNamed = true;
    EXPECT_THAT(refusal().message.english().toStdString(),
                testing::AllOf(testing::HasSubstr("outage"), testing::HasSubstr("writes-lost")));
    answers.acceptedWarnings = {u"outage"_s, u"writes-lost"_s};
    EXPECT_EQ(refusal().code, u"no-consent");
    answers.consented = true;
    EXPECT_EQ(refusal().code, u"");
}

} // namespace
} // namespace quorate::service
