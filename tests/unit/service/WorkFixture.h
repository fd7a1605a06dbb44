// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Machine.h"
#include "core/service/work/WorkDriver.h"
#include "tests/fixtures/FailedUpgrade.h"
#include "tests/support/Test.h"
#include "tests/support/Wait.h"

namespace quorate::service {

/// A Patroni cluster in production, with the shipped procedures and a plan of its upgrade.
class WorkFixture : public testing::Test {
protected:
    [[nodiscard]] const procedure::Procedure& shipped(const char* name) const
    {
        return *std::ranges::find(upgrades.shipped, ProcedureId{u"patroni-"_s + test::text(name)},
                                  &procedure::Procedure::id);
    }
    /// Adds a run of that procedure, all of whose steps are done.
    RunId addRun(const char* name, run::RunPhase phase = run::RunPhase::Succeeded)
    {
        RunId id{u"run-%1"_s.arg(runs.runs().size())};
        run::RunView view = run::viewOf(night.plan, run::initialState(night.plan, id), {});
        view.phase = phase;
        view.method = shipped(name).id;
        view.work = shipped(name).work;
        view.work.from = workOf(night.plan).from;
        for (run::StepView& step : view.steps) {
            step.state = run::StepState::Done;
            step.isPointOfNoReturn =
                view.work.isMajor && view.work.kind != procedure::WorkKind::Rehearse;
        }
        runs.plans[id] = night.plan;
        runs.plans[id].procedure = view.method;
        runs.add(view);
        return id;
    }
    void change(const RunId& id, const std::function<void(run::RunView&)>& edit)
    {
        run::RunView view = *runs.view(id);
        edit(view);
        runs.update(view);
    }

    fixtures::FixtureUpgradeService upgrades;
    fixtures::FixtureRunService runs;
    fixtures::FailedUpgrade night{upgrades, u"patroni"_s, u"4.0.4"_s, u"4.0.7"_s};
    fixtures::FixtureClusterService cluster{night.status()};
};

} // namespace quorate::service
