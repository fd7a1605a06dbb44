// SPDX-License-Identifier: GPL-3.0-or-later
// A saved plan is identified by what it executes, not by the bytes of its procedure and definition.
#include "core/procedure/plan/Planner.h"
#include "core/system/Folders.h"
#include "core/system/StandardProcedures.h"
#include "tests/support/Environment.h"
#include "tests/support/Test.h"

#include <QFile>

#include <gmock/gmock.h>

#include <functional>

namespace quorate::systems {
namespace {

using procedure::Plan;

QByteArray sourceBytes(const char* path)
{
    QFile file(test::sourcePath(QLatin1String(path)));
    EXPECT_TRUE(file.open(QIODevice::ReadOnly)) << path;
    return file.readAll();
}

/// The etcd upgrade of 0.3.3, in format 1, on the cluster for which that release wrote `released`.
class SavedPlan : public testing::Test {
protected:
    void SetUp() override
    {
        snapshot.identity = released.cluster;
        snapshot.takenAt = released.plannedAt;
        ClusterView view;
        for (const NodeId& node : released.order) {
            view.members.push_back({.id = node, .voter = true});
        }
        for (const NodeId& node : released.order) {
            const NodeSelf self{.state = NodeState::Ready,
                                .version = released.sourceVersions.at(node),
                                .voter = true,
                                .leader = node == released.order.back()};
            snapshot.nodes.push_back({.id = node,
                                      .name = node.value,
                                      .last = Observation{node, snapshot.takenAt, self, view},
                                      .attemptedAt = snapshot.takenAt});
        }
        const procedure::PlanPackage planned = released.package.value();
        package.manifest = {planned.name, released.cluster.system, planned.version};
        package.sizeBytes = planned.sizeBytes;
        package.sha256 = planned.sha256;
        package.signedBy = planned.signedBy;
        package.files = planned.files;
        options.backupFolder = released.backupFolder;
        openCluster();
        const auto made = makePlan(readProcedure(), snapshot, package, options);
        ASSERT_TRUE(made) << describe(made.error()).english().toStdString();
        current = *made;
    }

    void openCluster()
    {
        const Definition definition = parseDefinition(system, u"system.yaml"_s).value();
        snapshot.identity.rules = definition.rules;
        snapshot.identity.definitionSha256 = definition.sha256;
        options.definitionDigest = definition.digest;
        options.variables = settingVariables(definition, {}).value();
    }

    [[nodiscard]] procedure::Procedure readProcedure() const
    {
        const Definition definition = parseDefinition(system, u"system.yaml"_s).value();
        return procedure::parseProcedure(upgrade, u"upgrade.yaml"_s,
                                         [&definition](const QString&) { return &definition; })
            .value();
    }

    /// The error with its code, or "accepted" if the plan runs under its own hash.
    [[nodiscard]] std::string verdictOn(const Plan& saved) const
    {
        const procedure::Procedure now = readProcedure();
        const auto judged = judgePlan(procedure::planFromYaml(toYaml(saved), {}).value(), &now,
                                      snapshot, package, options);
        if (!judged) {
            return (judged.error().code + u' ' + judged.error().message.english()).toStdString();
        }
        return planHash(*judged) == planHash(saved) ? "accepted" : "rewritten";
    }

    /// Judges the plan after an edit of one file, with the cluster opened again.
    void expectAfter(QByteArray& file, const char* before, const char* after, const char* verdict)
    {
        const QByteArray original = file;
        ASSERT_NE(file.replace(before, after), original) << before;
        openCluster();
        EXPECT_THAT(verdictOn(current), testing::StartsWith(verdict)) << after;
        file = original;
    }

    QByteArray system = sourceBytes("tests/golden/released-etcd/system.yaml");
    QByteArray upgrade = sourceBytes("tests/golden/released-etcd/etcd-upgrade.yaml");
    Plan released = procedure::planFromYaml(
                        sourceBytes("tests/golden/procedure/released/etcd-upgrade-3.plan.yaml"), {})
                        .value();
    Plan current;
    ClusterSnapshot snapshot;
    Package package;
    procedure::PlanOptions options;
};

TEST_F(SavedPlan, SurvivesCommentsAndNewTitles)
{
    expectAfter(upgrade, "format: 1", "# reviewed\nformat: 1", "accepted");
    expectAfter(upgrade, "title: ", "title: Now ", "accepted");
    expectAfter(system, "format: 1", "# reviewed\nformat: 1", "accepted");
    expectAfter(system, "title: ", "title: Our ", "accepted");
    expectAfter(system, "sudo: true", "{sudo: true}", "accepted");
}

TEST_F(SavedPlan, IsRefusedIfTheDefinitionExecutesSomethingElse)
{
    const char* const refused = "plan-outdated The definition of";
    expectAfter(system, "ctl snapshot save", "ctl snapshot restore", refused);
    expectAfter(system, "/v3/maintenance/status", "/v3/maintenance/defragment", refused);
    expectAfter(system, "> 1000", "> 9000", refused);
    expectAfter(system, "majority: voters", "at-least: 1", refused);
    expectAfter(system, "sudo: true", "sudo: false", refused);
}

TEST_F(SavedPlan, IsRefusedIfTheProcedureExecutesSomethingElse)
{
    expectAfter(upgrade, "limit: 30 min", "limit: 31 min", "procedure-changed");
    expectAfter(upgrade, "severity: warning", "severity: info", "procedure-changed");
    expectAfter(upgrade, "action: cluster-version-raised", "action: same-version-on-disk",
                "procedure-changed");
}

TEST_F(SavedPlan, CannotBringItsOwnCommandWhateverItClaims)
{
    const std::vector<std::function<void(Plan&)>> claims{
        [](Plan&) {},
        [](Plan& plan) { plan.procedureSha256.fill('x'); },
        [](Plan& plan) { plan.cluster.definitionSha256.fill('x'); },
    };
    for (const auto& claim : claims) {
        Plan forged = current;
        claim(forged);
        forged.package = current.package; // its local path would be the first line that differs
        ASSERT_EQ(verdictOn(forged), "accepted");
        std::get<act::Command>(forged.steps.front().act.value()).run.text = u"reboot"_s;
        EXPECT_THAT(verdictOn(forged), testing::HasSubstr("has \"reboot\", but a new plan"));
    }
}

TEST_F(SavedPlan, OnAChangedClusterIsOutOfDateAlthoughItsFileWasReworded)
{
    snapshot.identity.name = u"other"_s;
    expectAfter(upgrade, "title: ", "title: Now ", "plan-outdated");
}

TEST_F(SavedPlan, AnOpenClusterNeedsReconnectingOnlyForARealChange)
{
    system += "# reviewed\n";
    EXPECT_EQ(verdictOn(current), "accepted");
    system.replace("> 1000", "> 9000");
    EXPECT_THAT(verdictOn(current), testing::StartsWith("system-changed"));
}

TEST_F(SavedPlan, AFormerHashVouchesForARewordedScript)
{
    const QByteArray former = "former-sha256: [" + current.cluster.definitionSha256.toHex() + ", "
                              + released.cluster.definitionSha256.toHex() + "]\n";
    system.replace("former-sha256:", former + '#');
    expectAfter(system, "is still catching up", "is behind", "accepted");
    openCluster();
    EXPECT_EQ(verdictOn(released), "accepted");
}

TEST_F(SavedPlan, OfTheReleaseIsOutOfDateWithTheShippedDefinition)
{
    const DefinitionPtr shipped = readDefinition(u":/quorate/systems/etcd"_s).value();
    snapshot.identity.definitionSha256 = shipped->sha256;
    options.definitionDigest = shipped->digest;
    const procedure::Procedure now = standardProcedures(*shipped).at(released.procedure).value();
    const auto judged = judgePlan(released, &now, snapshot, package, options);
    ASSERT_FALSE(judged);
    EXPECT_EQ(judged.error().code, u"plan-outdated"_s);
    EXPECT_THAT(judged.error().cure.english().toStdString(),
                testing::StartsWith("Create a new plan"));
}

} // namespace
} // namespace quorate::systems
