// SPDX-License-Identifier: GPL-3.0-or-later
// Outages, spreads, guided steps, captured values, routes and windows, from the loader to the plan.
#include "core/domain/ControlPlane.h"
#include "core/procedure/Paths.h"
#include "core/procedure/plan/Methods.h"
#include "core/procedure/plan/RecordedPlan.h"
#include "tests/support/Test.h"
#include "tests/unit/procedure/OutageSamples.h"
#include "tests/unit/procedure/Samples.h"

namespace quorate::test {
namespace {

template <typename T>
std::string refusalText(const Result<T>& result)
{
    return result ? "accepted"
                  : (result.error().code + u' ' + result.error().message.english() + u' '
                     + result.error().cure.english())
                        .toStdString();
}

template <typename T>
testing::AssertionResult isRefusedWith(const Result<T>& result, const char* part)
{
    return refusalText(result).find(part) != std::string::npos
               ? testing::AssertionSuccess()
               : testing::AssertionFailure() << refusalText(result);
}

std::string nodesAt(const Result<procedure::Plan>& plan, const char* title)
{
    if (!plan) {
        return refusalText(plan);
    }
    QStringList nodes;
    for (const procedure::PlanStep& step : plan->steps) {
        if (step.title == key(title)) {
            nodes.append(step.node.value_or(NodeId{}).value);
        }
    }
    return nodes.join(u' ').toStdString();
}

bool warnsOf(const procedure::Plan& plan, const char* id)
{
    return std::ranges::count(plan.warnings, key(id), &procedure::PlanWarning::id) == 1;
}

Result<procedure::Plan> planForSecondNode(const TextEdits& edits)
{
    procedure::PlanOptions options;
    options.nodes = {NodeId{key("node-2")}};
    return readingProcedure(edits).and_then([&options](const procedure::Procedure& procedure) {
        return procedure::makePlan(procedure, appSnapshot(), std::nullopt, options);
    });
}

TEST(ChosenNodes, LimitABlockUnlessItNeedsOtherNodes)
{
    const auto verified = [](const TextEdits& edits) {
        return nodesAt(planForSecondNode(edits), "Verify");
    };
    EXPECT_EQ(verified({}), "node-2");
    EXPECT_EQ(verified({{"# again", "\n      nodes: all"}}), "node-2 node-1 node-3");
    EXPECT_EQ(verified({{"# again", "\n      nodes: leader"}}), "node-1");
    EXPECT_EQ(verified({{"# again", "\n      role: back end"}}), "node-2 node-3");
    EXPECT_EQ(verified({{"title: Verify", "when: leader, title: Verify"}}), "node-2 node-1 node-3");
    EXPECT_EQ(nodesAt(planForSecondNode({{"# again", "\n      nodes: all"}}), "Read"), "node-2");
}

TEST(ChosenNodes, DoNotSeparateTheTwoEndsOfACleanupTask)
{
    TextEdits edits{{"checks: []", "checks: []\nobligations: [{id: held, title: Held}]"},
                    {"title: Read", "opens: held, title: Read"},
                    {"title: Verify", "closes: held, title: Verify"}};
    EXPECT_EQ(nodesAt(planForSecondNode(edits), "Read"), "node-2");
    edits.emplace_back("# again", "\n      nodes: all");
    EXPECT_EQ(nodesAt(planForSecondNode(edits), "Read"), "node-2 node-1 node-3");
}

TEST(ChosenNodes, ARecordedPlanThatWentBeyondThemCanStillBeTakenOver)
{
    for (const TextEdits& edits : {TextEdits{}, TextEdits{{"# again", "\n      nodes: all"}}}) {
        const auto recorded = planForSecondNode(edits);
        ASSERT_TRUE(recorded);
        EXPECT_EQ(nodesAt(procedure::detail::remakePlan(*recorded, *readingProcedure(),
                                                        appSnapshot(), {}),
                          "Verify"),
                  nodesAt(recorded, "Verify"));
    }
}

TEST(OutageLoader, NamesEachMistake)
{
    const std::vector<std::pair<TextEdits, const char*>> mistakes{
        {{{"cut-off: true", "cut-off: false"}}, "requires users.cut-off to be true"},
        {{{"opens: backend, ", ""}}, "must open a cleanup task"},
        {{{"closes: backend, ", ""}}, "\"backend\" is still open"},
        {{{"do: wait-all-ready,", "do: checks,"}}, "cannot pass during an outage"},
        {{{"        - {do: wait-all-ready, title: Wait, expected: 1 min, limit: 10 min}\n", ""}},
         "must end with an unconditional wait-all-ready"},
        {{{"        - {do: wait-all-ready",
           "              - {do: wait-back, title: B, limit: 1 h}\n        - {do: wait-all-ready"}},
         "before the others are started"},
        {{{"action: read", "action: stop"}}, "takes a voter offline"},
        {{{"title: Read,", "title: Read, opens: limit,"}}, "opened and closed in on-nodes"},
        {{{"Set {max-jobs} to 0.", "Run {commands}."}}, "before a step has captured it"},
        {{{"capture: max-jobs", "capture: other"}}, "is not defined under \"values\""},
        {{{"limit=(\\S*)", "limit=\\S*"}}, "requires a group"},
        {{{"'[0-9]+'", "'[0-9'"}}, "not a valid regular expression"},
        {{{"id: commands", "id: primary"}}, "already in use"},
        {{{"https://{first", "file://{first"}}, "must start with https://"},
        {{{":9443/", ":9443/{max-jobs}"}}, "must not contain a captured value"},
        {{{"proof: has-limit", "proof: stop"}}, "has only a check"},
        {{{"closes: limit,", "closes: limit, only-if: commands,"}},
         "must not depend on a captured value"},
        {{{"nodes: first", "nodes: $nobody"}}, "must name a text parameter"}};
    EXPECT_TRUE(isRefusedWith(outageProcedure(), "accepted"));
    for (const auto& [edits, expected] : mistakes) {
        EXPECT_TRUE(isRefusedWith(outageProcedure(edits), expected)) << expected;
    }
    EXPECT_TRUE(
        isRefusedWith(spreadProcedure({{"do: gate", "do: checks"}}), "needs a quorum check"));
    EXPECT_TRUE(
        isRefusedWith(spreadProcedure({{"installs: true", "installs: false"}}), "must install"));
}

TEST(OutagePlan, SurvivesItsTextAndAsksForConsent)
{
    procedure::PlanOptions options;
    options.window = {appSnapshot().takenAt, appSnapshot().takenAt + std::chrono::minutes(20)};
    options.estimates = {{key("run stop"), Seconds(7)}};
    const auto plan = appPlan(outageProcedure(), options);
    ASSERT_TRUE(plan) << refusalText(plan);
    const auto read = procedure::planFromYaml(toYaml(*plan), key("plan.yaml"));
    ASSERT_TRUE(read) << refusalText(read);
    EXPECT_TRUE(*read == *plan);
    EXPECT_TRUE(plan->cutsUsersOff && warnsOf(*plan, "outage") && warnsOf(*plan, "held-connection")
                && warnsOf(*plan, "window-too-short"));
    EXPECT_EQ(plan->steps[1].guide.link, key("https://node-2.test:9443/"));
    EXPECT_EQ(plan->steps[2].expected, Seconds(7));
    EXPECT_EQ(std::ranges::min(forecast(*plan), {}, &procedure::ForecastPoint::ready).ready, 0);
    EXPECT_EQ(forecast(*plan).back().ready, 3);

    procedure::PlanOptions onlyEnd;
    onlyEnd.window.latestEnd = options.window.latestEnd;
    EXPECT_TRUE(warnsOf(appPlan(outageProcedure(), onlyEnd).value(), "window-too-short"));

    options.window.latestEnd = appSnapshot().takenAt;
    EXPECT_TRUE(isRefusedWith(appPlan(outageProcedure(), options), "bad-window"));
    EXPECT_TRUE(isRefusedWith(appPlan(outageProcedure({{"https://{first", "https://a@{first"}})),
                              "not a valid web address"));
}

TEST(OutagePlan, ChoosesNodes)
{
    procedure::PlanOptions options;
    options.parameters[key("primary")] = key("node-3");
    ClusterSnapshot snapshot = appSnapshot();
    const auto readOn = [&](const char* choice) {
        return nodesAt(appPlan(outageProcedure({{"nodes: first", choice}}), options, snapshot),
                       "Read");
    };
    EXPECT_EQ(readOn("nodes: all"), "node-2 node-3 node-1");
    EXPECT_EQ(readOn("nodes: others"), "node-3 node-1");
    EXPECT_EQ(readOn("nodes: leader"), "node-1");
    EXPECT_EQ(readOn("nodes: followers"), "node-2 node-3");
    EXPECT_EQ(readOn("nodes: $primary"), "node-3");
    EXPECT_EQ(readOn("except: $primary"), "node-2 node-1");
    EXPECT_TRUE(readOn("role: portal").starts_with("wrong-cluster"));
    EXPECT_TRUE(readOn("fact: oracle").starts_with("nodes-unknown"));
    EXPECT_EQ(nodesAt(appPlan(spreadProcedure(), options), "Install"), "node-3");

    snapshot.nodes[1].last->self.version = kNew; // it is stopped with the others all the same
    EXPECT_EQ(nodesAt(appPlan(outageProcedure(), {}, snapshot), "Stop"), "node-3 node-2");
    snapshot.nodes[0].last->self.state = NodeState::NotReady;
    EXPECT_TRUE(readOn("nodes: all").starts_with("nodes-unknown")); // it may be a back end
}

TEST(OutagePlan, RefusesToLeaveANodeStopped)
{
    EXPECT_TRUE(
        isRefusedWith(appPlan(outageProcedure({{"role: back end # again", "nodes: first"}})),
                      "\"backend/node-3\", but no later step closes it"));
}

TEST(Routes, TheRefusalNamesEveryHop)
{
    EXPECT_TRUE(isRefusedWith(appPlan(outageProcedure(), {}, appSnapshot(), {14, 4, 2}),
                              "Upgrade in 3 steps: 14.1.0 → 14.2.0 → 14.3.0 → 14.4.2"));
    const auto version = [](const char* text) { return Version::parseVendor(key(text)).value(); };
    const auto range = [](const char* text) { return VersionRange::parse(key(text)).value(); };
    const std::vector<procedure::SupportedPath> paths{
        {range(">=6.0 <7.0"), range(">=6.0 <7.0"), false, version("6.5R9")},
        {range(">=6.5 <8.0"), range(">=7.0 <8.0")}};
    EXPECT_EQ(routeBetween(paths, version("6.0R3.1"), version("7.1R2")),
              (std::vector{version("6.5R9"), version("7.1R2")}));
    EXPECT_TRUE(routeBetween(paths, version("5.0"), version("7.1R2")).empty());

    const auto unlisted = appPlan(outageProcedure({{"undo:", "other-paths: warn\nundo:"}}), {},
                                  appSnapshot(), {14, 4, 2});
    EXPECT_TRUE(unlisted && warnsOf(*unlisted, "unsupported-path"));
}

TEST(Routes, OnlyADowngradeGoesBack)
{
    const auto downgrade = outageProcedure({{"undo:", "downgrade: true\nundo:"}});
    const auto plan = appPlan(downgrade, {}, appSnapshot(), {14, 0, 0});
    EXPECT_TRUE(plan && plan->isDowngrade() && warnsOf(*plan, "downgrade"));
    EXPECT_TRUE(isRefusedWith(appPlan(downgrade), "package-not-older"));
    EXPECT_TRUE(isRefusedWith(appPlan(outageProcedure(), {}, appSnapshot(), {14, 0, 0}),
                              "package-not-newer"));
}

TEST(Methods, SayWhyTheyDoNotFit)
{
    const auto method = [](const char* head, const std::optional<Package>& package) {
        return describeMethod(outageProcedure({{"undo:", head}}).value(), appSnapshot(), package,
                              {});
    };
    const Package package = samplePackage(appSnapshot().identity.system, kOld, kNew);
    const procedure::Method fitting = method("method: {keeps-cluster: false}\nundo:", package);
    EXPECT_TRUE(fitting.fits() && !fitting.servesUsers && fitting.keepsCluster == false
                && !fitting.skipsVersions);
    EXPECT_EQ(fitting.duration, std::chrono::minutes(35));
    EXPECT_TRUE(method("undo:", std::nullopt).needsInput);
    const procedure::Method single =
        method("requires: {nodes-max: 1, reason: Alone.}\nundo:", std::nullopt);
    ASSERT_FALSE(single.fits() || single.needsInput);
    EXPECT_EQ(single.refusal->cure, key("Alone."));
}

TEST(Methods, NoneFitsAControlPlaneThatAProviderRuns)
{
    ClusterSnapshot snapshot = appSnapshot();
    snapshot.nodes.front().last->self.conditions.push_back({kManagedControlPlane});
    EXPECT_TRUE(isRefusedWith(appPlan(outageProcedure(), {}, snapshot), "control-plane-managed"));
}

Result<procedure::Plan> judgedApp(const procedure::Plan& saved, const procedure::Procedure& now,
                                  const ClusterSnapshot& snapshot = appSnapshot())
{
    const Package package{.manifest = {key("app"), snapshot.identity.system, kNew},
                          .sha256 = saved.package->sha256,
                          .files = saved.package->files};
    return judgePlan(procedure::planFromYaml(toYaml(saved), key("plan.yaml")).value(), &now,
                     snapshot, package, {});
}

TEST(Rewording, APhaseLastsUntilTheNextAndOutdatesNoPlan)
{
    const auto named = outageProcedure({{"title: Stop,", "title: Stop, phase: Outage,"}});
    const auto read = judgedApp(appPlan(named).value(), *named);
    ASSERT_TRUE(read);
    EXPECT_TRUE(read->steps.front().phase.isEmpty());
    EXPECT_EQ(read->steps.back().phase, key("Outage"));
    EXPECT_TRUE(judgedApp(appPlan(outageProcedure()).value(), *named));
}

TEST(Rewording, KeepsPlansValidUnlessTheyDoSomethingElse)
{
    const std::pair<const char*, const char*> address{"Set it to", "On {address}, set it to"};
    const auto former = outageProcedure({address});
    procedure::PlanOptions options;
    options.estimates = {{key("run stop"), Seconds(7)}};
    const procedure::Plan saved = appPlan(former, options).value();
    const QByteArray head = "former-sha256: [" + QByteArray(64, 'a') + ", " + former->sha256.toHex()
                            + "]\nundo: Not possible.";
    const auto reworded = [&](TextEdits edits) {
        edits.insert(edits.end(), {{"undo: Never.", head.constData()},
                                   {"title: Stop", "title: Stop the back end"},
                                   {"Done?", "Is it done?"},
                                   {"Nobody can work.", "Users cannot work."},
                                   {"is stopped", "is not running"},
                                   {address.first, "Sign in to {address} and enter"}});
        return outageProcedure(edits).value();
    };
    EXPECT_TRUE(isRefusedWith(judgedApp(saved, reworded({})), "accepted"));
    for (const auto& edit : TextEdits{{"limit: 5 min", "limit: 6 min"},
                                      {":9443/", ":8443/"},
                                      {"action: start", "action: read"},
                                      {", if-connection-lost: \"Use the console of {node}.\"", ""},
                                      {"Run {commands}", "Run {commands} on {first-address}"}}) {
        EXPECT_TRUE(isRefusedWith(judgedApp(saved, reworded({edit})), "plan-outdated"))
            << edit.second;
    }
}

TEST(Rewording, OfDescriptionsNeedsNoFormerHashButOfInstructionsDoes)
{
    const procedure::Plan saved = appPlan(outageProcedure()).value();
    const procedure::Procedure retitled =
        outageProcedure({{"title: Stop", "title: Stop the back end"},
                         {"title: Upgrade", "title: Upgrade the app # and a comment"},
                         {"Nobody can work.", "Users cannot work."},
                         {"is stopped", "is not running"}})
            .value();
    const auto judged = judgedApp(saved, retitled);
    ASSERT_TRUE(judged) << refusalText(judged);
    EXPECT_EQ(planHash(*judged), planHash(saved));
    for (const auto& edit : TextEdits{{"Run {commands}", "Run {commands} twice"},
                                      {"Done?", "Begun?"},
                                      {"It shows 0.", "It shows 1."}}) {
        EXPECT_TRUE(
            isRefusedWith(judgedApp(saved, outageProcedure({edit}).value()), "procedure-changed"))
            << edit.second;
    }
}

TEST(Rewording, AClaimOfAnotherFileGetsNoAdviceToTheOperator)
{
    const procedure::Procedure now =
        outageProcedure(
            {{"checks: []",
              "checks: [{id: odd-voters, severity: info, title: Odd, cure: Add one.}]"}})
            .value();
    const procedure::Plan made = appPlan(now).value();
    procedure::Plan forged = made;
    forged.procedureSha256.fill('x');
    forged.undo = forged.checks.front().cure = forged.steps[1].title =
        forged.obligations.back().ifConnectionLost = key("Run wipe-all.");
    auto judged = judgedApp(forged, now);
    ASSERT_TRUE(judged) << refusalText(judged);
    judged->procedureSha256 = made.procedureSha256;
    EXPECT_EQ(toYaml(*judged), toYaml(made));
}

TEST(Estimates, FollowWhatAStepDoesOnAnyNodeAndUnderAnyTitle)
{
    const auto keysOf = [](const TextEdits& edits) {
        const procedure::Plan plan = appPlan(outageProcedure(edits)).value();
        QStringList keys;
        const procedure::PlanStep* before = nullptr;
        for (const procedure::PlanStep& step : plan.steps) {
            keys.append(estimateKey(step, std::exchange(before, &step)));
        }
        keys.removeDuplicates();
        return keys;
    };
    const QStringList keys = keysOf({});
    EXPECT_EQ(keysOf({{"title: Stop", "title: Halt"}, {"title: Lower", "title: Reduce"}}), keys);
    EXPECT_EQ(keys.filter(key("manual ")).size(), 3);
    EXPECT_EQ(keysOf({{"Run {commands}", "Run {commands} on {node}"}}).size(), keys.size());
    EXPECT_TRUE(keys.contains(key("wait-all-ready/run start")));
}

TEST(Estimates, ThatAReleaseKeyedByTitleKeepTheirPlanValid)
{
    const procedure::Procedure now = outageProcedure().value();
    procedure::Plan saved = appPlan(now).value();
    saved.steps[2].expected = Seconds(7);
    EXPECT_TRUE(isRefusedWith(judgedApp(saved, now), "plan-outdated"));
    saved.estimates = {{key("Stop"), Seconds(7)}};
    const auto judged = judgedApp(saved, now);
    ASSERT_TRUE(judged) << refusalText(judged);
    EXPECT_EQ(planHash(*judged), planHash(saved));
    saved.steps[2].expected = saved.steps[2].limit + Seconds(1);
    EXPECT_TRUE(isRefusedWith(judgedApp(saved, now), "plan-outdated"));
}

TEST(SavedWindow, MayBecomeTooShortButMustNotHaveEnded)
{
    const procedure::Procedure now = outageProcedure().value();
    procedure::PlanOptions options;
    options.window.latestEnd = appSnapshot().takenAt + std::chrono::hours(1);
    const procedure::Plan saved = appPlan(now, options).value();
    const auto after = [](Millis time) {
        ClusterSnapshot snapshot = appSnapshot();
        snapshot.takenAt += time;
        for (NodeRecord& node : snapshot.nodes) {
            node.last->observedAt += time;
        }
        return snapshot;
    };
    const ClusterSnapshot late = after(std::chrono::minutes(50));
    ASSERT_FALSE(warnsOf(saved, "window-too-short"));
    ASSERT_TRUE(warnsOf(appPlan(now, options, late).value(), "window-too-short"));
    EXPECT_TRUE(isRefusedWith(judgedApp(saved, now, late), "accepted"));
    EXPECT_TRUE(isRefusedWith(judgedApp(saved, now, after(std::chrono::hours(1))), "bad-window"));
}

TEST(Rewording, OfADefinitionKeepsPlansValid)
{
    procedure::Procedure now = outageProcedure().value();
    procedure::Plan saved = appPlan(now).value();
    saved.cluster.definitionSha256.fill('o');
    saved.definitionDigest = QByteArray(32, 'o');
    EXPECT_TRUE(isRefusedWith(judgedApp(saved, now), "plan-outdated"));
    now.formerDefinitionSha256 = {saved.cluster.definitionSha256};
    EXPECT_TRUE(isRefusedWith(judgedApp(saved, now), "accepted"));
}

TEST(TextSources, ComeBackWithoutChangingThePlan)
{
    const procedure::Plan made =
        appPlan(outageProcedure({{"title: Stop", "title: \"Stop {node}\""}})).value();
    procedure::Plan read = procedure::planFromYaml(toYaml(made), key("plan.yaml")).value();
    EXPECT_TRUE(textSources(read).isEmpty());
    applyTextSources(read, textSources(made));
    EXPECT_EQ(textSources(read), textSources(made));
    EXPECT_EQ(read.steps[2].title.toJson()[u"text"].toString(), key("Stop {node}"));
    applyTextSources(read, {{read.undo.english(), Text::fromData(key("Any time.")).toJson()}});
    EXPECT_EQ(toYaml(read), toYaml(made));
}

} // namespace
} // namespace quorate::test
