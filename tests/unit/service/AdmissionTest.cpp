// SPDX-License-Identifier: GPL-3.0-or-later
// What blocks a run and what needs consent, for the window and the command line.
#include "core/service/plan/Admission.h"

#include "core/service/work/Consents.h"
#include "tests/support/Test.h"
#include "tests/unit/run/RunPlans.h"

namespace quorate::service {
namespace {

QString refusalOf(const Admission& admission, const std::vector<QString>& accepted = {},
                  bool isConfirmed = true)
{
    if (!admission.blockers.empty()) {
        return admission.blockers.front().code;
    }
    const Result<void> allowed =
        consentsFor({}, admission, {})
            .judge({.acceptedWarnings = accepted, .consented = isConfirmed});
    return allowed ? QString() : allowed.error().code;
}

TEST(Admission, ATickCoversOnlyTheFindingsThatWereShown)
{
    procedure::Plan plan = test::cmPlan(3);
    plan.warnings = {{u"lost"_s, Severity::Warning, {}}};
    const auto found = [](const char* host, const char* text) {
        procedure::CheckResult result;
        result.id = u"lost"_s;
        result.severity = Severity::Warning;
        result.outcome = procedure::CheckOutcome::Failed;
        result.code = procedure::kNeedsAcceptance;
        result.node = NodeId{test::text(host)};
        result.text = Text(test::text(text));
        return result;
    };
    const std::vector shown{found("host-1", "/a has 5 MB")};
    EXPECT_TRUE(checkNoFurtherLoss(plan, shown, {found("host-1", "/a has 6.5 MB")}));
    EXPECT_FALSE(checkNoFurtherLoss(plan, shown, {found("host-2", "/a has 5 MB")}));
    EXPECT_FALSE(checkNoFurtherLoss(plan, shown, {found("host-1", "/a /b has 5 MB")}));
}

TEST(Admission, APlanWarningAndAnOutageNeedConsent)
{
    procedure::Plan plan = test::cmPlan(3);
    plan.cutsUsersOff = true;
    plan.warnings = {{u"note"_s, Severity::Info, {}}, {u"risk"_s, Severity::Warning, {}}};
    const Admission admission = admissionOf(plan);
    EXPECT_EQ(refusalOf(admission), u"warnings-not-accepted"_s);
    EXPECT_EQ(refusalOf(admission, {u"risk"_s}, false), u"no-consent"_s);
    EXPECT_EQ(refusalOf(admission, {u"risk"_s}), QString());
}

TEST(Admission, AnAcceptedOutageCoversASingleNodeButNotTheReverse)
{
    procedure::Plan plan = test::cmPlan(1);
    plan.warnings = {{u"single-node"_s, Severity::Warning, {}}};
    EXPECT_EQ(refusalOf(admissionOf(plan), {u"outage"_s}), QString());
    plan.warnings.front().id = u"outage"_s;
    EXPECT_EQ(refusalOf(admissionOf(plan), {u"single-node"_s}), u"warnings-not-accepted"_s);
}

TEST(Admission, AFailedWarningCheckIsListedOnceAndStopsNoScript)
{
    procedure::CheckResult first;
    first.id = u"clock"_s;
    first.severity = Severity::Warning;
    first.outcome = procedure::CheckOutcome::Failed;
    first.text = u"node-1 is slow"_s;
    procedure::CheckResult second = first;
    second.text = u"node-2 is fast"_s;
    procedure::Plan plan = test::cmPlan(3);
    plan.cutsUsersOff = false;
    const Admission admission = admissionOf(plan, {first, second});
    ASSERT_EQ(admission.consents.size(), 1U);
    EXPECT_TRUE(admission.consents.front().text.english().contains(u"node-1 is slow"_s));
    EXPECT_TRUE(admission.consents.front().text.english().contains(u"node-2 is fast"_s));
    EXPECT_EQ(refusalOf(admission), QString());
    second.severity = Severity::Error;
    EXPECT_EQ(refusalOf(admissionOf(plan, {first, second})), u"checks-failed"_s);
}

TEST(Admission, APlanThatInstallsOnlyOnSomeOfItsNodesIsBlocked)
{
    procedure::Plan plan = test::cmPlan(3);
    const auto dropInstall = [&plan](const NodeId& node) {
        std::erase_if(plan.steps, [&node](const procedure::PlanStep& step) {
            return step.node == node && step.act
                   && std::holds_alternative<act::InstallPackage>(*step.act);
        });
    };
    EXPECT_EQ(refusalOf(admit(plan, {}, {}).value()), QString());
    dropInstall(plan.order.front());
    const Admission partial = admit(plan, {}, {}).value();
    ASSERT_EQ(refusalOf(partial), u"no-install-step"_s);
    EXPECT_TRUE(partial.blockers.front().message.english().contains(plan.order.front().value));
    std::ranges::for_each(plan.order, dropInstall);
    EXPECT_EQ(refusalOf(admissionOf(plan)), u"no-install-step"_s);
}

TEST(Admission, AViolationInTheSimulationBlocks)
{
    procedure::Plan plan = test::cmPlan(3);
    procedure::PlanStep cordon = plan.steps[1];
    cordon.id = StepId{u"9999"_s};
    cordon.act = act::Cordon{};
    cordon.when = procedure::When::Always;
    cordon.takesVoterAway = false;
    plan.steps.push_back(cordon);
    EXPECT_EQ(refusalOf(admit(plan, {}, {}).value()), u"plan-unsafe"_s);
}

} // namespace
} // namespace quorate::service
