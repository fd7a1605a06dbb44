// SPDX-License-Identifier: GPL-3.0-or-later
// Procedures that run the actions of a system definition, from the loader to the plan's text.
#include "core/procedure/load/Loader.h"
#include "core/procedure/plan/Planner.h"
#include "tests/support/Test.h"
#include "tests/unit/procedure/Samples.h"

namespace quorate::test {
namespace {

constexpr auto kActionsProcedure = R"(format: 1
id: db-upgrade
title: Upgrade
system: db
source: {document: Manual, section: Upgrades}
versions: [{from: ">=14.0 <15", to: ">=14.0 <15"}]
users: {cut-off: false, impact: None.}
needs-package: true
stabilisation: $calm
undo: Never.
parameters:
  - {id: calm, type: duration, title: Calm, default: 30 s}
  - {id: pinned-version, type: text, title: Version}
checks: []
steps:
  - each:
      steps:
        - {do: gate, title: Gate, limit: 2 min}
        - {do: run, action: switch, when: leader, title: Switch, limit: 2 min}
        - {do: run, action: install, title: Install, limit: 5 min}
        - {do: wait-back, title: Wait, limit: 5 min}
)";

using Edits = std::vector<std::pair<const char*, const char*>>;

procedure::SystemActions dbActions()
{
    procedure::SystemActions db{.runningVersion = key("^([0-9.]+)"), .sha256 = QByteArray(32, 'd')};
    db.actions[key("switch")] = {.action = key("switch"),
                                 .run = {key("POST https://$node/switch\n{}"), true},
                                 .takesNodeAway = false,
                                 .handsOver = true};
    db.actions[key("install")] = {.action = key("install"),
                                  .run = {key("dpkg -i \"$package\"")},
                                  .installs = true,
                                  .restarts = act::Command::Restarts::Service};
    db.actions[key("apt")] = {.action = key("apt"),
                              .run = {key("apt-get install \"db=$pinned_version\"")},
                              .installs = true};
    db.actions[key("dump")] = {.action = key("dump"),
                               .run = {key("dump >\"$backup\"")},
                               .takesNodeAway = false,
                               .backup = key("db.dump")};
    return db;
}

Result<procedure::Procedure> dbProcedure(const Edits& edits,
                                         const procedure::SystemActions& db = dbActions())
{
    QByteArray text = kActionsProcedure;
    for (const auto& [before, after] : edits) {
        EXPECT_TRUE(text.contains(before)) << before;
        text.replace(before, after);
    }
    return procedure::parseProcedure(
        text, key("db.yaml"), [&db](const QString& id) { return id == key("db") ? &db : nullptr; });
}

ClusterSnapshot dbSnapshot()
{
    ClusterSnapshot snapshot =
        sampleSnapshot(SystemKind{key("db")}, 3, *Version::parseVendor(key("14.10")));
    snapshot.identity.rules = {*AvailabilityRule::parse(key("at-least 1 front end"))};
    snapshot.identity.definitionSha256 = dbActions().sha256;
    snapshot.nodes[1].last->self.roles = QStringList{key("front end"), key("not counted")};
    return snapshot;
}

Result<procedure::Plan> dbPlan(const procedure::Procedure& of, const Variables& parameters = {},
                               const ClusterSnapshot& snapshot = dbSnapshot())
{
    Package package =
        samplePackage(of.system, {}, *Version::parseVendor(key("1:14.11.0-4+deb12u1")));
    package.files = {{key("db_14.11.deb"), key("/in/db_14.11.deb"), 7, QByteArray(32, 'a')},
                     {key("lib: #1.deb"), key("/in/lib.deb"), 9, QByteArray(32, 'b')}};
    procedure::PlanOptions options = sampleOptions();
    options.parameters = parameters;
    return procedure::makePlan(of, snapshot,
                               of.needsPackage ? std::optional(package) : std::nullopt, options);
}

TEST(SystemActions, TheLoaderNamesEachMistake)
{
    const std::vector<std::pair<Edits, const char*>> mistakes{
        {{{"action: install", "action: instal"}}, "db.yaml:20:29: steps[0].each.steps[2].action"},
        {{{"action: install, ", ""}}, "action"},
        {{{"do: gate,", "do: gate, action: switch,"}}, "steps[0].action"},
        {{{"do: run, action: install", "do: reboot"}}, "must be \"run\""},
        {{{"system: db", "system: generic"}}, "requires a system with a system definition"},
        {{{"do: gate,", "do: checks,"}}, "needs a quorum check"},
        {{{"do: wait-back,", "do: checks,"}}, "without waiting for it"},
        {{{"needs-package: true", "needs-package: false"}}, "requires a package, but"},
        {{{"needs-package: true", "needs-package: false"}, {"action: install", "action: apt"}},
         "needs a package or a target"},
        {{{"action: switch", "action: dump"}}, "wants-backup must be true"},
        {{{"undo:", "target: $pinned-version\nundo:"}}, "needs-package must be false"},
        {{{"needs-package: true", "needs-package: false\ntarget: 14.2.0"}},
         "must name a parameter"},
        {{{"needs-package: true", "needs-package: false\ntarget: $calm"}}, "of type text"},
        {{{"$calm", "$pinned-version"}}, "of type duration"},
        {{{"$calm", "$unknown"}}, "db.yaml:9:16: stabilisation"}};
    for (const auto& [edits, expected] : mistakes) {
        const auto read = dbProcedure(edits);
        ASSERT_FALSE(read) << expected;
        EXPECT_TRUE(read.error().message.english().contains(key(expected)))
            << read.error().message.english().toStdString();
    }
}

TEST(SystemActions, APlanSurvivesItsTextWhateverTheScript)
{
    for (const char* script :
         {"one \"$package\"", "if true; then\n  a # b\n\n\n  c: d\nfi", "ends with a line break\n",
          "  indented\nless", "blank \nat the end", "tab\there\r\n", "grüß \x1b[1m",
          "# comment\n---\n- x\n...", "true"}) {
        procedure::SystemActions db = dbActions();
        db.actions[key("install")].run.text = key(script);
        db.actions[key("install")].check.text = key(script);
        const auto plan = dbProcedure({}, db).and_then([](const auto& of) { return dbPlan(of); });
        ASSERT_TRUE(plan) << describe(plan.error()).english().toStdString();
        const auto read = procedure::planFromYaml(procedure::toYaml(*plan), key("plan.yaml"));
        ASSERT_TRUE(read) << script << describe(read.error()).english().toStdString();
        EXPECT_TRUE(*read == *plan) << script;
    }
}

TEST(SystemActions, TheHashCoversCommandsAndFilesButNoLocalPath)
{
    const auto plan = dbPlan(dbProcedure({}).value());
    ASSERT_TRUE(plan) << describe(plan.error()).english().toStdString();
    EXPECT_EQ(plan->roles,
              (std::map<NodeId, QStringList>{{NodeId{key("node-2")}, {key("front end")}}}));
    EXPECT_EQ(commandIn(plan->steps[2].act)->variables,
              (Variables{{key("package"), key("packages/5a5a5a5a5a5a5a5a/db_14.11.deb")}}));
    const auto readWith = [&](const char* before, const char* after) {
        const auto read = procedure::planFromYaml(procedure::toYaml(*plan).replace(before, after),
                                                  key("plan.yaml"));
        return read ? QString() : read.error().code;
    };
    EXPECT_EQ(readWith("/in/", "/elsewhere/"), QString());
    for (const auto& [before, after] : Edits{{"dpkg -i", "dpkg -r"},
                                             {"6262", "6363"},
                                             {"6464", "6565"},
                                             {"at-least 1", "at-least 2"},
                                             {"job takes-node-away", "job"}}) {
        EXPECT_EQ(readWith(before, after), key("plan-hash-mismatch")) << before;
    }
}

TEST(SystemActions, AParameterPinsTheTarget)
{
    const auto apt =
        dbProcedure({{"needs-package: true", "needs-package: false\ntarget: $pinned-version"},
                     {"action: install", "action: apt"}});
    ASSERT_TRUE(apt) << describe(apt.error()).english().toStdString();
    const auto plan = dbPlan(*apt, {{key("pinned-version"), key("14.11.2-4")}});
    ASSERT_TRUE(plan) << describe(plan.error()).english().toStdString();
    EXPECT_TRUE(plan->installs());
    EXPECT_FALSE(plan->package);
    EXPECT_EQ(plan->targetVersion.toString(), key("14.11.2"));
    EXPECT_EQ(commandIn(plan->steps[2].act)->variables.at(key("pinned_version")), key("14.11.2-4"));
    for (const auto& [version, code] : Edits{{"", "bad-parameter"},
                                             {"14.11; reboot", "bad-parameter"},
                                             {"14.9", "package-not-newer"},
                                             {"15.0", "unsupported-path"}}) {
        const auto refused = dbPlan(*apt, {{key("pinned-version"), key(version)}});
        EXPECT_EQ(refused ? QString() : refused.error().code, key(code)) << version;
    }
}

TEST(SystemActions, AChosenStabilisationTimeFitsIntoTheWait)
{
    const procedure::Procedure upgrade = dbProcedure({}).value();
    const procedure::Plan plan = dbPlan(upgrade, {{key("calm"), key("30 min")}}).value();
    EXPECT_EQ(plan.stabilisation, std::chrono::minutes(30));
    EXPECT_EQ(plan.steps.back().limit, std::chrono::minutes(35));
}

TEST(SystemActions, OnlyTestAndPracticeClustersMayStabiliseForLessThanTenSeconds)
{
    const procedure::Procedure upgrade = dbProcedure({}).value();
    ClusterSnapshot snapshot = dbSnapshot();
    const auto planWith = [&](const char* time) {
        return dbPlan(upgrade, {{key("calm"), key(time)}}, snapshot);
    };
    for (const Environment environment :
         {Environment::Production, Environment::Staging, Environment::Untagged}) {
        snapshot.identity.environment = environment;
        EXPECT_FALSE(planWith("9 s"));
        EXPECT_TRUE(planWith("10 s"));
    }
    for (const Environment environment : {Environment::Test, Environment::Practice}) {
        snapshot.identity.environment = environment;
        EXPECT_FALSE(planWith("0 s"));
        const procedure::Plan plan = planWith("1 s").value();
        EXPECT_EQ(plan.stabilisation, Seconds(1));
        EXPECT_EQ(plan.greenInterval, Seconds(1));
        EXPECT_EQ(planWith("30 s").value().greenInterval, Seconds(10));
    }
}

TEST(SystemActions, AChangedDefinitionIsRefused)
{
    ClusterSnapshot snapshot = dbSnapshot();
    snapshot.identity.definitionSha256.fill('e');
    const auto plan = dbPlan(dbProcedure({}).value(), {}, snapshot);
    ASSERT_FALSE(plan);
    EXPECT_EQ(plan.error().code, key("system-changed"));
}

} // namespace
} // namespace quorate::test
