// SPDX-License-Identifier: GPL-3.0-or-later
// Two coordinators on one model cluster. The epoch's majority is tested on hosts, not here.
#include "core/domain/RunRecord.h"
#include "core/run/Checkpoint.h"
#include "core/run/Queries.h"
#include "tests/sim/SimRuns.h"
#include "tests/support/Test.h"

namespace quorate::simulate {

/// The first coordinator falls silent, the second takes over, and the first wakes up beside it.
class TwoCoordinators {
public:
    enum class Silence {
        Frozen,        ///< it does not notice the gap
        BeforeSending, ///< killed between the record and its effects
        AfterSending
    };
    struct Script {
        int silentAt = 1; ///< a record of the first's journal
        Silence silence = Silence::Frozen;
        bool recordLags =
            false; ///< the hosts have only the record written ahead of the last action
        Millis wait = Seconds(180);
        int wakesAt = 1; ///< a record of the second's journal
        Scenario scenario{};
        bool cancels = false; ///< the second does, as soon as it can
        bool fences = true;
    };
    struct Outcomes {
        Outcome first;
        Outcome second;
    };

    TwoCoordinators(const procedure::Plan& plan, Script script)
        : m_script(std::move(script))
        , m_first(plan, test::kAll, m_script.scenario)
        , m_second(plan, test::kAll, m_script.scenario, &m_first.m_cluster)
    {}

    /// Nullopt if the first has finished before it could fall silent.
    std::optional<Outcomes> run()
    {
        runFirst();
        if (run::isEnded(m_first.m_state.phase)) {
            return std::nullopt;
        }
        takeOver();
        while (m_second.m_recorded < m_script.wakesAt && advance(m_second)) {
        }
        wakeFirst();
        while (advance(isFirstDue() ? m_first : m_second)) {
        }
        return Outcomes{m_first.outcome(), m_second.outcome()};
    }

private:
    void runFirst()
    {
        if (m_script.silence != Silence::Frozen) {
            m_first.m_scenario.faults.push_back(
                {.kind = FaultKind::CoordinatorKilled,
                 .record = m_script.silentAt,
                 .afterEffects = m_script.silence == Silence::AfterSending});
        }
        m_first.start();
        run::RunState published = m_first.m_state;
        while (m_first.m_recorded < m_script.silentAt && advance(m_first)) {
            if (std::ranges::any_of(run::turnsOf(m_first.m_state), [](const run::Turn* turn) {
                    return turn->stage == run::Stage::Sent || turn->stage == run::Stage::Ask;
                })) {
                published = m_first.m_state;
            }
        }
        const run::RunState& state = m_script.recordLags ? published : m_first.m_state;
        m_inherited = {.lineage = {.origin = state.id, .epoch = 2, .previous = state.id},
                       .checkpoint = run::checkpointOf(m_first.m_plan, state),
                       .values = state.values};
    }

    void takeOver()
    {
        m_second.m_state.id = RunId{QStringLiteral("second")};
        if (m_script.fences) {
            m_first.m_refusal = makeError(ErrorKind::Conflict, kTakenOver, {});
            m_first.m_refusal->requestId = m_second.m_state.id.value;
        }
        std::erase_if(m_second.m_scenario.faults, [this](const Fault& fault) {
            return fault.step <= m_first.m_lastSteps.back();
        });
        m_first.m_scenario.faults.clear();
        m_second.m_workedOn =
            m_first.m_workedOn; // colleagues tell each other what they did by hand
        m_second.m_now = m_first.m_now + m_script.wait;
        m_second.m_cluster.advance(m_second.m_now);
        m_second.start(m_inherited);
        if (m_script.cancels) {
            m_second.push(m_second.m_now + Seconds(1), Driver::Work::Cancel);
        }
    }

    void wakeFirst()
    {
        m_first.m_now = m_first.m_pollNext = m_second.m_now;
        if (m_first.waits() && !m_first.m_away) { // its operator resumes it
            m_first.feed(run::event::Resumed{});
        }
    }

    bool isFirstDue()
    {
        return !m_first.isOver() && (m_second.isOver() || m_first.nextDue() < m_second.nextDue());
    }

    static bool advance(Driver& driver) { return !driver.isOver() && driver.carryOn(); }

    Script m_script;
    Driver m_first;
    Driver m_second;
    run::Inheritance m_inherited;
};

namespace {

using Script = TwoCoordinators::Script;

Script randomScript(std::mt19937_64& random, int silentAt)
{
    const auto silence = TwoCoordinators::Silence(random() % 3);
    const bool handsOver = silence != TwoCoordinators::Silence::Frozen && random() % 2 == 0;
    return {.silentAt = silentAt,
            .silence = silence,
            .recordLags = random() % 2 == 0,
            .wait = Seconds(handsOver ? 1 : 180),
            .wakesAt = 1 + int(random() % 20)};
}

std::string traceOfBoth(const procedure::Plan& plan, Script script)
{
    script.scenario.traced = true;
    const auto both = TwoCoordinators(plan, script).run().value();
    return QStringLiteral("%1, silent at %2, lags %3, cancels %4\nFirst:\n%5\nSecond:\n%6")
        .arg(plan.procedure.value)
        .arg(script.silentAt)
        .arg(int(script.recordLags))
        .arg(int(script.cancels))
        .arg(test::describeOutcome(both.first), test::describeOutcome(both.second))
        .toStdString();
}

/// At each record: once undisturbed, once with a cancel and once with a fault.
void expectSafeTakeOvers(int recordsMax,
                         const std::vector<procedure::Plan>& plans = test::systemPlans())
{
    int count = 0;
    for (const procedure::Plan& plan : plans) {
        const Outcome plain = Driver(plan, test::kAll, {}).run();
        const std::vector<Scenario> faults = singleFaults(plan, 1, 0);
        std::mt19937_64 random(plan.steps.size());
        for (int index = 0; index < 3 * std::min(recordsMax, plain.records); ++index) {
            Script script = randomScript(random, 1
                                                     + (recordsMax < plain.records
                                                            ? int(random() % quint64(plain.records))
                                                            : index / 3));
            script.cancels = index % 3 == 1;
            if (index % 3 == 2 && !faults.empty()) {
                script.scenario = faults[random() % faults.size()];
            }
            const auto both = TwoCoordinators(plan, script).run();
            if (!both) {
                continue;
            }
            ++count;
            const bool isSame =
                both->second.phase == plain.phase && both->second.essence == plain.essence;
            const bool gaveWay = both->first.phase == run::RunPhase::TakenOver
                                 || both->first.attention == u"lease-unreachable"
                                 || script.silence == TwoCoordinators::Silence::Frozen
                                 || index % 3 == 2;
            if (!both->second.violations.empty() || (index % 3 == 0 && !isSame) || !gaveWay) {
                ADD_FAILURE() << traceOfBoth(plan, script);
                break;
            }
        }
    }
    EXPECT_GT(count, std::ssize(plans));
    std::cout << count << " take-overs\n";
}

TEST(TakeOvers, NothingRunsTwiceAndNoRuleIsBroken) { expectSafeTakeOvers(4); }
TEST(TakeOvers, TheSameAtEveryRecord) { expectSafeTakeOvers(std::numeric_limits<int>::max()); }

TEST(TakeOvers, ABatchIsTakenOverWithAllItsTurns)
{
    expectSafeTakeOvers(12, test::batchPlans(4, QStringLiteral("3")));
}
TEST(TakeOvers, TheSameForABatchAtEveryRecord)
{
    expectSafeTakeOvers(std::numeric_limits<int>::max(), test::batchPlans(4, QStringLiteral("3")));
}

TEST(TakeOvers, WithoutTheEpochTheFirstUpgradesOnAfterTheSecondHasCancelled)
{
    const procedure::Plan& plan =
        *std::ranges::find(test::systemPlans(), ProcedureId{QStringLiteral("etcd-upgrade")},
                           &procedure::Plan::procedure);
    const Outcome plain = Driver(plan, test::kAll, {}).run();
    Script script{.silentAt = plain.records / 2,
                  .silence = TwoCoordinators::Silence::AfterSending,
                  .cancels = true};
    EXPECT_NE(TwoCoordinators(plan, script).run().value().second.essence, plain.essence);
    script.fences = false;
    EXPECT_EQ(TwoCoordinators(plan, script).run().value().second.essence, plain.essence);
}

} // namespace
} // namespace quorate::simulate
