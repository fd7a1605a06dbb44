// SPDX-License-Identifier: GPL-3.0-or-later
// Plans, results and reports name the component that changes, and its versions.
#include "core/procedure/plan/PlanSummary.h"
#include "core/procedure/plan/Planner.h"
#include "core/report/ChangeRequest.h"
#include "core/report/Report.h"
#include "core/run/Machine.h"
#include "tests/fixtures/PostgresCluster.h"
#include "tests/support/Test.h"

namespace quorate::service {
namespace {

class WorkVersions : public testing::Test {
protected:
    [[nodiscard]] QString titleOf(const QString& name, const QString& version = {}) const
    {
        return summarise(cluster.planOf(name, version)).title.english();
    }
    /// The run has succeeded, and last saw the cluster as it is now.
    [[nodiscard]] run::RunView succeeded(const procedure::Plan& plan) const
    {
        run::RunState state = run::initialState(plan, RunId{u"a"_s});
        state.phase = run::RunPhase::Succeeded;
        state.live.snapshot = cluster.status().snapshot;
        return run::viewOf(plan, state, fixtures::sceneTime());
    }
    template <typename Block>
    [[nodiscard]] static Block firstOf(const report::doc::Document& document)
    {
        return std::get<Block>(*std::ranges::find_if(
            document.blocks, [](const auto& each) { return std::holds_alternative<Block>(each); }));
    }
    [[nodiscard]] static QStringList remarksOf(const report::doc::Document& document)
    {
        QStringList lines;
        for (const auto& remark : firstOf<report::doc::Banner>(document).remarks) {
            lines.append(remark.name + u": "_s + remark.value);
        }
        return lines;
    }
    /// The first three cells of the first table, which is that of the versions.
    [[nodiscard]] static QStringList versionsOf(const report::doc::Document& document)
    {
        QStringList lines;
        for (const auto& row : firstOf<report::doc::Table>(document).rows) {
            lines.append(row.cells.first(3).join(u'|'));
        }
        return lines;
    }

    fixtures::FixtureUpgradeService upgrades;
    fixtures::PostgresCluster cluster{upgrades};
};

TEST_F(WorkVersions, AreInTheTitleOfAPlan)
{
    EXPECT_EQ(titleOf(u"update-postgresql"_s, u"15.21"_s),
              u"Upgrade PostgreSQL from version 15.20 to 15.21");
    EXPECT_EQ(titleOf(u"update-postgresql"_s), u"Upgrade PostgreSQL from version 15.20");
    EXPECT_EQ(titleOf(u"major-rehearsal"_s, u"17"_s),
              u"Rehearse the upgrade of PostgreSQL from version 15.20 to 17");
    EXPECT_EQ(titleOf(u"major-upgrade"_s, u"17"_s), u"Upgrade PostgreSQL from version 15.20 to 17");
    cluster.upgrade();
    EXPECT_EQ(titleOf(u"major-finish"_s),
              u"Finish the upgrade of PostgreSQL from version 15 to 17.12");
    EXPECT_EQ(titleOf(u"major-rollback"_s), u"Roll back to PostgreSQL 15 from 17.12");
    cluster.nodes[1].facts.clear();
    cluster.nodes[2].facts.clear();
    EXPECT_EQ(titleOf(u"major-rollback"_s), u"Roll back to PostgreSQL 15");
}

TEST_F(WorkVersions, AreStoredWithThePlanAndInItsChangeRequest)
{
    const procedure::Plan plan = cluster.planOf(u"major-upgrade"_s, u"17"_s);
    const procedure::Plan stored = procedure::planFromYaml(toYaml(plan), {}).value();
    EXPECT_EQ(summarise(stored).title.english(), u"Upgrade PostgreSQL from version 15.20 to 17");
    EXPECT_TRUE(toHtml(report::changeRequest(plan, fixtures::sceneTime()))
                    .contains(u"Upgrade PostgreSQL from version 15.20 to 17"));
}

TEST_F(WorkVersions, AreInTheTitleAndTheResultOfARun)
{
    const auto resultOf = [this](const procedure::Plan& plan) {
        return succeeded(plan).sentence.english().section(u". "_s, 0, 1);
    };
    const procedure::Plan minor = cluster.planOf(u"update-postgresql"_s, u"15.21"_s);
    const procedure::Plan major = cluster.planOf(u"major-upgrade"_s, u"17"_s);
    cluster.runVersion(u"15.21"_s);
    EXPECT_EQ(resultOf(minor), u"Finished. PostgreSQL 15.20 before, 15.21 after"_s);
    cluster.upgrade();
    EXPECT_EQ(resultOf(major), u"Finished. PostgreSQL 15.20 before, 17.12 after"_s);
    EXPECT_EQ(run::shortTitle(succeeded(major).title).english(),
              u"Upgrade PostgreSQL from version 15.20 to 17"_s);
    const procedure::Plan finish = cluster.planOf(u"major-finish"_s);
    const procedure::Plan rollback = cluster.planOf(u"major-rollback"_s);
    cluster.nodes.front().facts.clear();
    EXPECT_EQ(resultOf(finish), u"Finished. PostgreSQL 15 before, 17.12 after"_s);
    cluster.runVersion(u"15.20"_s);
    EXPECT_EQ(resultOf(rollback), u"Finished. PostgreSQL 17.12 before, 15.20 after"_s);
}

TEST_F(WorkVersions, AReportBeginsWithThemAndWithTheOverriddenChecks)
{
    const procedure::Plan plan = cluster.planOf(u"major-upgrade"_s, u"17"_s);
    cluster.upgrade();
    cluster.nodes[1].facts.clear(); // its database is down
    run::RunView view = succeeded(plan);
    view.overrides = {{.check = u"archiver"_s, .node = NodeId{u"kv-3"_s}, .by = u"anna"_s}};
    const auto document = report::runDocument(view, plan, {}, {.seen = cluster.status().snapshot});
    EXPECT_THAT(remarksOf(document),
                testing::IsSupersetOf({u"Versions: PostgreSQL 15.20 before, 17.12 after"_s,
                                       u"Overridden checks: archiver on kv-3 (anna)"_s}));
    EXPECT_THAT(versionsOf(document),
                testing::ElementsAre(u"kv-1|PostgreSQL 15.20|PostgreSQL 15 (kept)"_s,
                                     u"kv-2|PostgreSQL 15.20|Not observed"_s,
                                     u"kv-3|PostgreSQL 15.20|PostgreSQL 17.12"_s));
}

TEST_F(WorkVersions, AReportHasEachNodesOwnFormerVersion)
{
    cluster.upgrade();
    procedure::Plan plan = cluster.planOf(u"major-rollback"_s);
    plan.work.value().from.clear(); // as in a run of release 0.6
    const SnapshotPtr before = cluster.status().snapshot;
    cluster.nodes.front().facts.clear();
    cluster.runVersion(u"15.20"_s);
    const auto document = report::runDocument(
        succeeded(plan), plan, {}, {.seen = cluster.status().snapshot, .firstSeen = before});
    EXPECT_THAT(remarksOf(document),
                testing::Contains(u"Versions: PostgreSQL 17.12 before, 15.20 after"_s));
    EXPECT_THAT(versionsOf(document),
                testing::ElementsAre(u"kv-1|PostgreSQL 15 (kept)|PostgreSQL 15.20"_s,
                                     u"kv-2|PostgreSQL 17.12|PostgreSQL 15.20"_s,
                                     u"kv-3|PostgreSQL 17.12|PostgreSQL 15.20"_s));
}

} // namespace
} // namespace quorate::service
