// SPDX-License-Identifier: GPL-3.0-or-later
// Every shipped procedure, by every way in which the services can be asked to start it. The
// commands that lead to these ways are in tests/integration/ctl/StartTest.cpp.
#include "tests/ui/window/WindowFixture.h"

#include "core/procedure/plan/Planner.h"
#include "core/service/certificate/HostExchange.h"
#include "core/service/plan/SavedPlan.h"
#include "core/service/recovery/Recovery.h"
#include "tests/sim/SimRuns.h"
#include "tests/support/Environment.h"
#include "ui/upgrade/wizard/UpgradeController.h"

#include <set>

namespace quorate::ui {
namespace {

using procedure::WorkKind;
using service::Channel;
using Demands = std::set<QString>; ///< the IDs of warnings, and kTypedName

constexpr QLatin1String kTypedName("(name)");
constexpr QLatin1String kLossCheck("writes-lost");

struct Shipped {
    procedure::Procedure procedure;
    procedure::Plan plan;
};

std::vector<Shipped> everyShippedPlan()
{
    std::vector<Shipped> all;
    test::systemPlansFor(std::nullopt, [&all](const auto& plan, const auto& procedure, auto&&...) {
        all.push_back({procedure, plan});
    });
    const std::vector<procedure::Procedure> builtIn = procedure::loadProcedures().value();
    for (const procedure::Procedure& each : builtIn) {
        const QString path = u"tests/golden/procedure/%1-3.plan.yaml"_s.arg(each.id.value);
        all.push_back({each, service::readPlan(test::sourcePath(path)).value()});
    }
    return all;
}

class EveryStart : public WindowFixture {
protected:
    using Attempt = std::function<Async<RunId>(const service::Answers&)>;

    void use(const Shipped& shipped, Environment environment, bool isDown)
    {
        service::ClusterStatus status = *clusters->at(0).status();
        status.identity.system = shipped.procedure.system;
        status.identity.environment = environment;
        status.assessment.service.state =
            isDown ? quorum::ServiceLevel::NotServing : quorum::ServiceLevel::Serving;
        clusters->at(0).setStatus(status);
        runs.isDown = isDown;
        upgrades.shipped = {shipped.procedure};
        for (const Shipped& other : all) {
            if (other.procedure.finish == shipped.procedure.id
                || other.procedure.rollback == shipped.procedure.id) {
                upgrades.shipped.push_back(other.procedure);
            }
        }
        plan = shipped.plan;
        plan.cluster = status.identity;
        plan.package.reset(); // staging has tests of its own
        upgrades.shipped.front().needsPackage = false;
        upgrades.nextPlan = plan;
        upgrades.nextChecks = runs.startChecks = {{.id = kLossCheck,
                                                   .severity = Severity::Warning,
                                                   .outcome = procedure::CheckOutcome::Failed,
                                                   .code = procedure::kNeedsAcceptance}};
    }

    /// Gives what each refusal asks for, until there is none about a consent.
    static Demands demandsOf(Channel channel, const Attempt& attempt)
    {
        Demands demands;
        service::Answers answers{.channel = channel, .consented = true};
        answers.onUnaccepted = [&](const std::vector<service::Consent>& lacking) {
            for (const service::Consent& each : lacking) {
                answers.acceptedWarnings.push_back(each.id);
                demands.insert(each.id);
            }
        };
        for (int round = 0; round < 4; ++round) {
            const Result<RunId> run = test::waitFor(attempt(answers));
            if (run) {
                return demands;
            }
            if (run.error().code == service::kNameNeeded) {
                answers.isNamed = true;
                demands.insert(kTypedName);
            } else if (run.error().code != u"warnings-not-accepted") {
                demands.insert(u"(%1)"_s.arg(run.error().code));
                return demands;
            }
        }
        return {u"(never starts)"_s};
    }

    Demands demandsOfOrder(Channel channel, service::WorkOrder order)
    {
        return demandsOf(channel, [&](const service::Answers& answers) {
            order.answers = answers;
            return service::startWork(clusters->at(0), upgrades, runs, order);
        });
    }

    Demands demandsOfWizard(const std::optional<procedure::Plan>& saved)
    {
        UpgradeController wizard(*context, clusters->at(0), nullptr);
        wizard.preset({.procedure = plan.procedure, .parameters = plan.parameters, .saved = saved});
        if (!saved) {
            wizard.goOn();
        }
        EXPECT_TRUE(test::waitUntil([&] { return wizard.simulation() || wizard.problem(); }));
        Demands demands;
        for (const service::Consent& each : wizard.warnings()) {
            wizard.accept(each.id, true);
            demands.insert(each.id);
        }
        if (!wizard.hasConsent()) {
            wizard.typeConsent(wizard.consentWord());
            demands.insert(kTypedName);
        }
        const std::size_t before = runs.started.size();
        wizard.goOn();
        EXPECT_EQ(runs.started.size(), before + 1) << wizard.whyNot().toStdString();
        return demands;
    }

    /// Nullopt if `recover` and the recovery dialog do not take the procedure as it is.
    std::optional<Demands> demandsOfRecovery(Channel channel)
    {
        const service::Recovery recovery{clusters->at(0), upgrades, runs};
        if (!recovery.preview({.procedure = plan.procedure}, clock.now())) {
            return std::nullopt;
        }
        ++recoveries;
        return demandsOf(channel, [&](const service::Answers& answers) {
            return recovery.start({.procedure = plan.procedure, .answers = answers}, clock.now());
        });
    }

    /// These hosts take no files, so it ends at the upload, before the checks.
    Demands demandsOfCertificates(Channel channel)
    {
        ++replacements;
        const service::ExchangePreview preview{
            .candidate = std::make_shared<certificate::Bundle>(),
            .onHosts = std::make_shared<service::HostExchange>(service::HostExchange{{}, plan})};
        Demands demands = demandsOf(channel, [&](const service::Answers& answers) {
            return service::HostExchanges{clusters->at(0), upgrades, runs}.start(preview, answers);
        });
        EXPECT_EQ(demands.erase(u"(not-offered)"_s), 1U);
        demands.insert(kLossCheck);
        return demands;
    }

    /// Returns what they all demand.
    Demands expectSameByEveryWay(Channel channel)
    {
        Demands demands = demandsOfOrder(channel, {.request = {.procedure = plan.procedure}});
        EXPECT_EQ(demandsOfOrder(channel, {.plan = plan}), demands) << "a saved plan";
        EXPECT_EQ(demandsOfRecovery(channel).value_or(demands), demands) << "a recovery";
        if (workOf(plan).kind == WorkKind::ReplaceCertificates) {
            EXPECT_EQ(demandsOfCertificates(channel), demands) << "a replacement";
        }
        if (channel == Channel::Window) {
            EXPECT_EQ(demandsOfWizard(std::nullopt), demands) << "the wizard";
            EXPECT_EQ(demandsOfWizard(plan), demands) << "a saved plan in the wizard";
        }
        return demands;
    }

    void expectSafe(const Demands& demands, Environment environment, bool isDown) const
    {
        const procedure::Procedure& procedure = upgrades.shipped.front();
        const bool isNamed = demands.contains(kTypedName);
        EXPECT_TRUE(demands.contains(kLossCheck));
        if (procedure.cutsUsersOff
            && !(isDown && procedure.purpose == procedure::Purpose::Recovery)) {
            EXPECT_TRUE(isNamed || demands.contains(u"users-cut-off"_s));
        }
        if (procedure.purpose == procedure::Purpose::Restore
            || (!procedure.releasedFrom.isEmpty() && environment != Environment::Test)) {
            EXPECT_TRUE(isNamed);
        }
    }

    const std::vector<Shipped> all = everyShippedPlan();
    procedure::Plan plan;
    int recoveries = 0;
    int replacements = 0;
};

TEST_F(EveryStart, NeedsTheSameConsents)
{
    openUnpainted(fixtures::proxyPair());
    window.reset();
    for (const Shipped& shipped : all) {
        for (const auto& [environment, isDown] :
             {std::pair(Environment::Test, false), std::pair(Environment::Untagged, false),
              std::pair(Environment::Production, true)}) {
            SCOPED_TRACE(shipped.procedure.id.value.toStdString() + " in "
                         + toString(environment).toStdString());
            use(shipped, environment, isDown);
            const Demands script = expectSameByEveryWay(Channel::Script);
            Demands inWindow = expectSameByEveryWay(Channel::Window);
            expectSafe(script, environment, isDown);
            expectSafe(inWindow, environment, isDown);
            if (inWindow.contains(kTypedName)) {
                inWindow.insert(u"users-cut-off"_s);
            }
            EXPECT_THAT(script, testing::IsSubsetOf(inWindow));
        }
    }
    EXPECT_GT(all.size(), 90U);
    EXPECT_GT(recoveries, 100);
    EXPECT_GT(replacements, 30);
}

} // namespace
} // namespace quorate::ui
