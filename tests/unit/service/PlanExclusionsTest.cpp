// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/plan/PlanExclusions.h"

#include "core/domain/Exclusions.h"
#include "core/procedure/plan/PlannedUpdates.h"
#include "tests/fixtures/UnpatchedEtcd.h"

#include <gtest/gtest.h>

namespace quorate::service {
namespace {

using procedure::WorkKind;

class ExcludedInPlans : public testing::Test {
protected:
    ExcludedInPlans()
    {
        plan.order = {node};
        plan.work = {.kind = WorkKind::Upgrade};
        hosts[node].variables[u"packages"_s] = u"etcd-server etcd-client"_s;
    }
    act::Command& addStep(const QString& script)
    {
        procedure::PlanStep& step = plan.steps.emplace_back();
        step.node = node;
        act::Command command;
        command.run.text = script;
        return std::get<act::Command>(step.act.emplace(command));
    }
    [[nodiscard]] QString refusal(const QString& patterns, std::vector<NodeId> shared = {}) const
    {
        const auto allowed =
            checkExclusions({{u"db"_s, patterns.split(u' '), std::move(shared)}}, plan, hosts);
        return allowed ? QString() : allowed.error().message.english();
    }

    NodeId node{u"a"_s};
    procedure::Plan plan;
    HostProfiles hosts;
};

TEST(ExclusionPatterns, MatchWholeNamesOfEveryArchitecture)
{
    const QStringList patterns =
        checkedExclusions({u"linux-*, libc6"_s, u"g++ py[!2]?"_s, u"libc6"_s}).value();
    EXPECT_EQ(patterns.join(u' '), u"g++ libc6 linux-* py[!2]?");
    for (const QString& name : u"linux-image-6.1 libc6:i386 g++ py3x"_s.split(u' ')) {
        EXPECT_TRUE(isExcluded(name, patterns)) << name.toStdString();
    }
    for (const QString& name : u"util-linux-extra libc6-dev gg py2x Linux-x"_s.split(u' ')) {
        EXPECT_FALSE(isExcluded(name, patterns)) << name.toStdString();
    }
}

TEST_F(ExcludedInPlans, AnUpgradeFromFilesIsRefusedForTheProductOrAFile)
{
    plan.package.emplace().files = {{u"etcd-tools_3.6.1-1_amd64.deb"_s},
                                    {u"etcd-doc-3.6.1-1.el9.noarch.rpm"_s}};
    for (const QString& name : {u"etcd-client"_s, u"etcd-tools"_s, u"etcd-doc"_s}) {
        EXPECT_EQ(refusal(name), u"The plan would install %1, which db excludes"_s.arg(name));
    }
    EXPECT_EQ(refusal(u"etcd linux-*"_s), u"");
    EXPECT_EQ(refusal(u"etcd-*"_s, {NodeId{u"b"_s}}), u"") << "it shares another host";
    EXPECT_EQ(exclusionNotices({{u"db"_s, {u"curl"_s}}}, plan).size(), 1U);
}

TEST_F(ExcludedInPlans, ARollbackIgnoresThem)
{
    plan.package.emplace();
    plan.purpose = procedure::Purpose::Rollback;
    EXPECT_EQ(refusal(u"etcd-*"_s), u"");
    EXPECT_TRUE(exclusionNotices({{u"db"_s, {u"etcd-*"_s}}}, plan).empty());
}

TEST_F(ExcludedInPlans, AnUpgradeFromARepositoryIsRefusedForADependency)
{
    addStep(u"$planned_updates"_s).variables[kPlannedUpdates] = u"etcd-server 1 2\nlibnew - 1"_s;
    EXPECT_EQ(refusal(u"libn*"_s), u"The plan would install libnew, which db excludes");
}

TEST_F(ExcludedInPlans, AStepThatChoosesOnTheHostMustKnowThemAll)
{
    addStep(u"${q_excluded-}"_s).variables[procedure::kExcludedVariable] = u"curl linux-*"_s;
    EXPECT_EQ(refusal(u"linux-*"_s), u"");
    EXPECT_EQ(refusal(u"linux-* vim"_s), u"The plan does not know every package that db excludes");
}

TEST_F(ExcludedInPlans, AShippedPatchOutlastsAnExclusionThatItDoesNotTouch)
{
    fixtures::FixtureClusterService cluster(fixtures::runningEtcd());
    fixtures::FixtureUpgradeService upgrades;
    fixtures::offerUpdates(cluster, upgrades);
    plan = upgrades.nextPlan.value();
    EXPECT_EQ(refusal(u"curl etcd-*"_s), u"");
    EXPECT_EQ(refusal(u"tz*"_s), u"The plan would install tzdata, which db excludes");
}

TEST_F(ExcludedInPlans, APatchThatListsNoUpdatesIsRefused)
{
    plan.work->kind = WorkKind::Patch;
    addStep(u"apt-get upgrade"_s);
    EXPECT_TRUE(refusal(u"curl"_s).contains(u"cannot leave out"));
}

} // namespace
} // namespace quorate::service
