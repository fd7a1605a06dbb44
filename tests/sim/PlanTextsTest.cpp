// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/Parameters.h"
#include "core/procedure/load/Loader.h"
#include "core/procedure/plan/Methods.h"
#include "core/procedure/plan/RecordedPlan.h"
#include "tests/sim/SimRuns.h"
#include "tests/support/Test.h"

namespace quorate::procedure {
namespace {

void expectNoPlaceholder(const QString& text, const ProcedureId& procedure)
{
    EXPECT_THAT(detail::placeholdersIn(text), testing::IsEmpty())
        << (procedure.value + u": "_s + text).toStdString();
}

/// Only a run knows a captured value. It fills it into manual steps and cleanup tasks.
void fillCapturedValues(Plan& plan)
{
    const auto fill = [&plan](Text& text) {
        QString english = text.english();
        for (const ValueSpec& value : plan.values) {
            english.replace(u"{%1}"_s.arg(value.id), u"captured"_s);
        }
        text = english;
    };
    for (ObligationSpec& task : plan.obligations) {
        fill(task.title);
    }
    for (PlanStep& step : plan.steps) {
        if (auto* manual = step.act ? std::get_if<act::Manual>(&*step.act) : nullptr) {
            fill(manual->instructions);
            fill(manual->question);
            fill(step.guide.lookFor);
        }
    }
}

void expectFilledPlan(Plan plan)
{
    fillCapturedValues(plan);
    for (const QString& text : textSources(plan).keys()) {
        expectNoPlaceholder(text, plan.procedure);
    }
    for (const PlanStep& step : plan.steps) {
        expectNoPlaceholder(step.guide.link, plan.procedure);
    }
}

void expectFilledDescription(const Procedure& each)
{
    for (const Text& text :
         {each.title, withParameters(each.userImpact, each), withParameters(each.undo, each),
          each.noReturn.text, each.requirements.reason}) {
        expectNoPlaceholder(text.english(), each.id);
    }
}

TEST(PlanTexts, NoShippedProcedureLeavesAPlaceholder)
{
    QStringList planned;
    test::systemPlansFor({}, [&planned](const Plan& plan, const Procedure& each,
                                        const ClusterSnapshot&, const PlanOptions&) {
        expectFilledPlan(plan);
        expectFilledDescription(each);
        planned.append(each.id.value);
    });
    EXPECT_THAT(planned, testing::Contains(u"patroni-major-rollback"_s));
    std::ranges::for_each(test::simulatedPlans(), expectFilledPlan);
    const auto builtIn = loadProcedures();
    std::ranges::for_each(builtIn.value(), expectFilledDescription);
}

TEST(PlanTexts, ARunWhosePlanHasAPlaceholderOfRelease06IsVerifiedForATakeOver)
{
    int unfilled = 0;
    test::systemPlansFor({}, [&unfilled](Plan plan, const Procedure& each,
                                         const ClusterSnapshot& snapshot,
                                         const PlanOptions& options) {
        if (each.id.value != u"patroni-major-rollback") {
            return;
        }
        plan.userImpact = each.userImpact;
        plan = recordedPlanFrom(toYaml(plan), {}).value();
        unfilled += int(plan.userImpact.english().count(u"{keep}"));
        EXPECT_THAT(differencesOf(plan, &each, snapshot, options).value(), testing::IsEmpty());
        plan.userImpact = u"None ({keep})."_s;
        EXPECT_EQ(differencesOf(plan, &each, snapshot, options).value().size(), 1U);
    });
    EXPECT_EQ(unfilled, 1);
}

} // namespace
} // namespace quorate::procedure
