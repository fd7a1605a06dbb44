// SPDX-License-Identifier: GPL-3.0-or-later
// From the output of polls to the verdict, the gate, the checks, the waits and the alerts.
#include "core/quorum/Service.h"

#include "core/procedure/check/Checks.h"
#include "core/run/SnapshotJson.h"
#include "core/service/alert/Attention.h"
#include "core/service/alert/Timeline.h"
#include "core/system/PollResult.h"
#include "tests/fixtures/FixtureServices.h"
#include "tests/support/Test.h"

#include <QJsonDocument>

namespace quorate::quorum {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr const char* kOwned = "exactly-one owner";
constexpr const char* kFull = "'serving': false, 'problems': [{'id': 'full', 'text': 'Writes are "
                              "refused.', 'effect': 'outage'}]";

class ServiceVerdicts : public testing::Test {
protected:
    static QJsonObject outputOf(const char* fields)
    {
        QJsonParseError error{};
        QJsonObject output =
            QJsonDocument::fromJson('{' + QByteArray(fields).replace('\'', '"') + '}', &error)
                .object();
        EXPECT_EQ(error.error, QJsonParseError::NoError) << fields;
        output[u"ready"] = output.value(u"ready").toBool(true);
        output[u"version"] = u"1.0"_s;
        return output;
    }
    /// The hosts a, b… give these outputs, or are silent (null). Returns "state: headline".
    std::string poll(const char* rule, const std::vector<const char*>& outputs)
    {
        std::vector<ClusterFileNode> hosts(outputs.size());
        for (std::size_t index = 0; index < hosts.size(); ++index) {
            hosts[index].name = hosts[index].id.value = QChar(char16_t(u'a' + index));
        }
        snapshot = {.identity = fixtures::proxyPair().identity};
        snapshot.identity.rules.clear();
        for (const QString& each : test::text(rule).split(u", "_s)) {
            snapshot.identity.rules.push_back(AvailabilityRule::parse(each).value());
        }
        for (const ClusterFileNode& host : hosts) {
            NodeRecord record{.id = host.id, .name = host.name, .address = host.name};
            if (const char* output = outputs[snapshot.nodes.size()]) {
                record.last =
                    systems::observationFrom(outputOf(output), {}, host.id, hosts).value();
                record.last->cluster.kinds = kinds;
            }
            snapshot.nodes.push_back(record);
        }
        EXPECT_TRUE(run::snapshotFromJson(run::toJson(snapshot)).value().nodes == snapshot.nodes);
        verdict = assess(snapshot, {});
        return u"%1: %2"_s.arg(toString(verdict.service.state), verdict.service.headline.english())
            .toStdString();
    }
    /// The nodes that the gate lets go.
    [[nodiscard]] std::string mayLeave() const
    {
        QString names;
        for (const NodeRecord& node : snapshot.nodes) {
            if (decideLeave(snapshot, {}, {.leaving = node.id}, policy).verdict == Verdict::Yes) {
                names += node.name;
            }
        }
        return names.toStdString();
    }
    [[nodiscard]] std::vector<procedure::CheckResult> check(const char* id) const
    {
        procedure::CheckSpec spec;
        spec.id = test::text(id);
        procedure::CheckContext context;
        context.policy = policy;
        return procedure::runChecks({spec}, snapshot, context);
    }
    [[nodiscard]] std::string blockers() const
    {
        QStringList ids;
        for (const char* id :
             {"all-nodes-ready", "quorum-margin", "no-disagreements", "node-conditions"}) {
            for (const procedure::CheckResult& result : check(id)) {
                if (result.blocks() && !ids.contains(result.id)) {
                    ids.append(result.id);
                }
            }
        }
        return ids.join(u' ').toStdString();
    }
    [[nodiscard]] bool isGreen(const char* node, bool mustServe = true) const
    {
        return readBack(*read(snapshot, {}, policy),
                        {.node = {test::text(node)}, .mustServe = mustServe})
            .green;
    }

    ClusterSnapshot snapshot;
    Assessment verdict;
    Policy policy;
    NodeKinds kinds;
};

TEST_F(ServiceVerdicts, ReadyNodesThatServeNobodyAreAnOutage)
{
    const char* refuses = "'serving': false, 'servingReason': 'HTTP 503.'";
    EXPECT_EQ(poll("majority", {refuses, refuses, refuses}),
              "not-serving: No node is serving clients (HTTP 503)");
    EXPECT_EQ(verdict.state, ClusterState::AtRisk);
    EXPECT_EQ(overallState(verdict), ClusterState::Lost);
    EXPECT_THAT(verdict.sentence.text().english().toStdString(), Not(HasSubstr("tolerates")));
    EXPECT_EQ(poll("majority", {refuses, refuses, nullptr}),
              "unknown: a is not serving clients (HTTP 503)");
    EXPECT_EQ(poll("majority", {"'serving': true", refuses, ""}),
              "degraded: b is not serving clients (HTTP 503)");
    EXPECT_EQ(mayLeave(), "b");
    EXPECT_EQ(blockers(), "not-serving");
    EXPECT_FALSE(isGreen("b"));
    EXPECT_TRUE(isGreen("b", false)) << "it is still drained";
}

TEST_F(ServiceVerdicts, HostsWithoutTheProductHaveNoQuorumToLose)
{
    const char* bare = "'ready': false, 'facts': {'installed': false}";
    EXPECT_EQ(poll("majority", {bare, bare, bare}),
              "not-serving: The product is not installed on any host");
    EXPECT_EQ(verdictWord(verdict).english(), u"Not installed");
    EXPECT_THAT(verdict.sentence.text().english().toStdString(), Not(HasSubstr("Quorum")));
    for (const char* third : std::vector<const char*>{"", "'ready': false", nullptr}) {
        poll("majority", {bare, bare, third});
        EXPECT_FALSE(isNotInstalled(verdict));
    }
}

TEST_F(ServiceVerdicts, TheOwnerDecides)
{
    EXPECT_EQ(poll(kOwned, {"'leader': true, 'ready': false, 'reason': 'stopped'", ""}),
              "not-serving: Clients are sent to a, which is not serving (stopped)");
    EXPECT_EQ(mayLeave(), "a");
    EXPECT_EQ(poll("exactly-one primary, at-least 1 replica",
                   {"'leader': true, 'serving': true", "'ready': false"}),
              "degraded: ");
    EXPECT_EQ(poll(kOwned, {"", ""}), "not-serving: No node holds the role \"owner\"");
    EXPECT_EQ(poll(kOwned, {"", nullptr}), "unknown: ");
    EXPECT_EQ(poll("at-least 1", {"'needsOwner': ['x', 'y'], 'owns': ['x']", ""}),
              "not-serving: No node holds y");
    EXPECT_EQ(mayLeave(), "");
    EXPECT_EQ(poll("at-least 1", {"'owns': ['x']", "'owns': ['x']"}),
              "not-serving: a and b each claim x");
    EXPECT_EQ(poll("majority", {"'leader': true", "'leader': true", ""}),
              "degraded: a and b each claim to be the leader");
}

TEST_F(ServiceVerdicts, AnOwnerStaysWithoutASuccessorWhateverIsOverridden)
{
    const char* unfit = "'canTakeOver': false, 'takeOverReason': 'nofailover'";
    EXPECT_EQ(poll(kOwned, {"'leader': true", unfit, ""}), "serving: ");
    EXPECT_EQ(mayLeave(), "abc");
    EXPECT_EQ(poll(kOwned, {"'leader': true", unfit}),
              "degraded: No node can take over from a (b: nofailover)");
    EXPECT_EQ(blockers(), "no-successor quorum-margin");
    policy = withOverrides({}, {kNoSuccessor, kNotServing});
    EXPECT_EQ(blockers(), "");
    EXPECT_EQ(mayLeave(), "b");
    poll("at-least 1", {"'owns': ['x']", "'serving': false", "'needsOwner': ['y'], 'owns': ['y']"});
    EXPECT_THAT(mayLeave(), Not(HasSubstr("a"))) << "c is no candidate for x";
}

TEST_F(ServiceVerdicts, APartitionIsBetweenReadyNodes)
{
    const char* misses = "'peers': {'7': false, 'gone': false}";
    EXPECT_EQ(poll("majority", {misses, misses, "'member': 7, 'ready': false"}), "degraded: ");
    EXPECT_EQ(poll("majority", {misses, misses, "'member': 7"}),
              "degraded: The cluster is partitioned: c is cut off from a and b");
    policy = withOverrides({}, {kPartition});
    EXPECT_EQ(mayLeave(), "c");
    EXPECT_EQ(poll("at-least 1", {"'peers': {'b': false}", ""}),
              "degraded: The cluster is partitioned: a cannot reach b");
    EXPECT_EQ(mayLeave(), "");
}

TEST_F(ServiceVerdicts, ALostStoreIsNoOutageWhileClientsAreServedButNoNodeMayLeave)
{
    const char* rules = "exactly-one owner, majority";
    const char* down = "'ready': false";
    const QByteArray owner = "'ready': false, 'leader': true, 'problems': [{'id': "
                             "'store-unreachable', 'text': 'No store.', 'effect': 'degraded'}], ";
    const QByteArray serving = owner + "'serving': true";
    const QByteArray refusing = owner + "'serving': false";
    for (const char* other : {down, ""}) {
        EXPECT_EQ(poll(rules, {serving.data(), other, other}), "degraded: No store");
        EXPECT_FALSE(hasLostQuorum(verdict));
        EXPECT_EQ(mayLeave(), "");
    }
    EXPECT_THAT(poll(rules, {refusing.data(), down, down}), HasSubstr("not-serving"));
    EXPECT_THAT(poll(rules, {serving.data(), "'leader': true", down}), HasSubstr("not-serving"));
}

TEST_F(ServiceVerdicts, TheCountShowsALostStoreBeforeTheOwnerDoes)
{
    const char* rules = "exactly-one owner, majority store";
    const char* down = "'ready': false";
    EXPECT_EQ(poll(rules, {"'ready': false, 'leader': true, 'serving': true", down, down}),
              "degraded: A majority is lost, so no node may go offline (store: 0 ready, 2 needed)");
    EXPECT_EQ(mayLeave(), "");
    EXPECT_EQ(poll(rules, {"'leader': true", down, down}), "not-serving: ") << "without proof";
}

TEST_F(ServiceVerdicts, ASystemsOwnQuorumDecidesWhetherItServes)
{
    const char* down = "'ready': false";
    const char* primary = "'facts': {'has-quorum': true}";
    const char* alone = "'facts': {'has-quorum': true}, 'peers': {'a': false, 'b': false}";
    EXPECT_EQ(poll("majority", {down, down, ""}), "not-serving: ");
    EXPECT_EQ(poll("majority", {down, down, alone}), "degraded: ");
    EXPECT_EQ(poll("majority", {primary, primary, alone}),
              "not-serving: The cluster is partitioned: c is cut off from a and b");
}

TEST_F(ServiceVerdicts, AConflictWithAHostThatHasMissedAPollIsDoubtedButStillBlocks)
{
    for (const char* second : {"'leader': true", "'peers': {'a': false}"}) {
        poll("majority", {"'leader': true", second, ""});
        const QString certain = verdict.service.headline.english();
        const auto headlineAfter = [this](Millis lag) {
            snapshot.nodes.front().last.value().observedAt = TimePoint() - lag;
            return assess(snapshot, {}).service.headline.english();
        };
        EXPECT_EQ(headlineAfter(Seconds(1)), certain);
        EXPECT_EQ(headlineAfter(Seconds(3)), certain + u" (the status of a may be out of date)"_s);
        EXPECT_EQ(mayLeave(), "");
    }
}

TEST_F(ServiceVerdicts, TheListOfDisagreementsDoubtsTwoLeadersToo)
{
    poll("majority", {"'leader': true", "'leader': true", ""});
    snapshot.nodes.front().last.value().observedAt = TimePoint() - Seconds(3);
    EXPECT_EQ(assess(snapshot, {}).disagreements.at(0).text.english(),
              u"a and b each claim to be the leader (the status of a may be out of date)"_s);
}

TEST_F(ServiceVerdicts, AnUnreachableBackendCanBeOverridden)
{
    EXPECT_EQ(poll("at-least 1", {"'peers': {'api': true}", "'peers': {'api': false}"}),
              "degraded: b cannot reach api");
    EXPECT_EQ(mayLeave(), "b");
    policy = withOverrides({}, {u"peer-unreachable"_s});
    EXPECT_EQ(mayLeave(), "ab");
    policy.repairs = QStringList{kPartition};
    EXPECT_EQ(blockers(), "");
}

TEST_F(ServiceVerdicts, ValuesAreComparedOnlyAtTheSamePosition)
{
    const char* right = "'agree': {'revision': {'value': 20, 'at': 9}}";
    const char* wrong = "'agree': {'revision': {'value': 5, 'at': 9}}";
    const char* later = "'agree': {'revision': {'value': 21, 'at': 10}}";
    EXPECT_EQ(poll("majority", {right, later, "'agree': {'revision': {'value': null, 'at': 9}}"}),
              "serving: ");
    EXPECT_EQ(poll("majority", {wrong, right, right}),
              "degraded: a has diverged (revision: 20 on b and c; 5 on a)");
    EXPECT_EQ(mayLeave(), "a");
    EXPECT_THAT(poll("majority", {wrong, right, later}), HasSubstr("have diverged"));
    EXPECT_EQ(mayLeave(), "");
}

TEST_F(ServiceVerdicts, AnErrorDegradesButDoesNotChangeOlderJournals)
{
    EXPECT_EQ(poll("majority", {"'errors': ['Alarm']", "'warnings': ['Note']", ""}),
              "degraded: a reports: Alarm");
    EXPECT_EQ(mayLeave(), "a");
    policy.judgesService = false;
    EXPECT_EQ(mayLeave(), "abc");
}

TEST_F(ServiceVerdicts, WhatIsRepairedDoesNotBlock)
{
    EXPECT_EQ(poll("majority", {kFull, kFull, kFull}), "not-serving: Writes are refused");
    EXPECT_EQ(blockers(), "full");
    EXPECT_EQ(mayLeave(), "");
    EXPECT_FALSE(isGreen("a"));
    policy.repairs = QStringList{u"full"_s};
    EXPECT_EQ(blockers(), "");
    EXPECT_EQ(mayLeave(), "abc");
    EXPECT_TRUE(isGreen("a"));

    policy.repairs = QStringList{kNotReady};
    poll("majority", {"'ready': false", "", ""});
    EXPECT_EQ(mayLeave(), "a") << "the majority is still needed";
    poll(kOwned, {"'ready': false", "'ready': false", nullptr});
    EXPECT_EQ(blockers(), "");
    EXPECT_EQ(mayLeave(), "ab");
}

TEST_F(ServiceVerdicts, ACheckWithoutDataIsNotVerified)
{
    poll(kOwned, {"'leader': true, 'serving': true", ""});
    EXPECT_TRUE(verdict.service.isVerified);
    poll(kOwned, {"'leader': true", "'serving': true"});
    EXPECT_FALSE(verdict.service.isVerified);
    poll("at-least 1", {"", ""});
    EXPECT_FALSE(verdict.service.isVerified);
    for (const char* id :
         {"no-disagreements", "no-foreign-work", "verification-passed", "activations-current"}) {
        EXPECT_EQ(check(id).front().outcome, procedure::CheckOutcome::NotVerified) << id;
    }
    EXPECT_EQ(blockers(), "");
    poll("at-least 1", {"'voters': 2", ""});
    EXPECT_EQ(check("no-disagreements").front().outcome, procedure::CheckOutcome::Passed);
}

TEST_F(ServiceVerdicts, AMistakeInTheOutputNamesItsField)
{
    for (const char* fields : {"'serving': 'no'", "'peers': {'a': 1}", "'peers': ['a']",
                               "'agree': {'x': 1}", "'agree': {'x': {'value': 1, 'position': 2}}",
                               "'problems': [{'id': 'x', 'text': 'X', 'effect': 'bad'}]"}) {
        const auto seen = systems::observationFrom(outputOf(fields), {}, {}, {});
        ASSERT_FALSE(seen) << fields;
        EXPECT_THAT(seen.error().message.english().toStdString(),
                    HasSubstr(QByteArray(fields).split('\'').at(1).toStdString()));
    }
}

TEST_F(ServiceVerdicts, ReachAlertsAndHistoryUnlessARunExplainsThem)
{
    ManualClock clock{fixtures::sceneTime()};
    service::ClusterStatus status = fixtures::proxyPair();
    fixtures::FixtureRegistry clusters{{status}};
    fixtures::FixtureRunService runs;
    service::Timeline timeline(clusters, runs, clock, {});
    service::Attention attention(clusters, runs, clock);
    const auto alertAfter = [&](Seconds wait, const std::vector<const char*>& outputs) {
        clock.advance(wait);
        poll("at-least 1", outputs);
        status.assessment = verdict;
        clusters.at(0).setStatus(status);
        return attention.needs().empty() ? QString() : attention.needs().front().title.english();
    };
    EXPECT_EQ(alertAfter({}, {"'errors': ['Alarm']", ""}), u"Service degraded");
    EXPECT_EQ(alertAfter(Seconds(15), {kFull, ""}), u"Users are not served");
    EXPECT_EQ(alertAfter(Seconds(7), {"", ""}), u"");
    const auto outages = service::outagesOf(timeline.incidents());
    ASSERT_EQ(outages.size(), 2U);
    EXPECT_EQ(textOf(outages.back(), clock.now()).english(),
              u"Users were not served for 7 s: Writes are refused");

    run::RunView view;
    view.cluster = status.identity;
    view.phase = run::RunPhase::Running;
    run::StepView& step = view.steps.emplace_back();
    step.command = u"hand over"_s;
    step.attempts = 1;
    step.startedAt = clock.now();
    runs.add(view);
    EXPECT_EQ(alertAfter(Seconds(2), {"'needsOwner': ['x']", ""}), u"");
    EXPECT_EQ(timeline.outageOf(status.identity.id, {}), nullptr);
    EXPECT_EQ(alertAfter(Seconds(60), {"'needsOwner': ['x']", ""}), u"Users are not served");
}

TEST_F(ServiceVerdicts, OnlyTheWorkOnTheOnlyVoterExplainsAnOutageAndItsWorkers)
{
    const NodeId voter{u"a"_s};
    const NodeId worker{u"b"_s};
    kinds[worker] = {.id = u"worker"_s, .isVoter = false};
    for (const NodeId& out : {voter, worker}) {
        ManualClock clock{fixtures::sceneTime()};
        service::ClusterStatus status = fixtures::proxyPair();
        const auto showPoll = [&](const char* plane, const char* other) {
            poll("majority API", {plane, other});
            status.snapshot = std::make_shared<ClusterSnapshot>(snapshot);
            status.identity = snapshot.identity;
            status.assessment = verdict;
        };
        showPoll("'roles': ['API']", "");
        fixtures::FixtureRegistry clusters{{status}};
        fixtures::FixtureRunService runs;
        service::Timeline timeline(clusters, runs, clock, {});
        service::Attention attention(clusters, runs, clock);
        clusters.at(0).setStatus(status);
        run::RunView view;
        view.title = u"Patch"_s;
        view.cluster = status.identity;
        view.phase = run::RunPhase::Running;
        view.nodeOut = out;
        runs.add(view);
        showPoll("'ready': false, 'serving': false", "'ready': false");
        for (int polls = 0; polls < 60; ++polls) {
            clock.advance(Seconds(2));
            clusters.at(0).setStatus(status);
        }
        EXPECT_EQ(attention.needs().empty(), out == voter);
        for (const NodeId& node : {NodeId{}, voter, worker}) {
            const service::Outage* outage = timeline.outageOf(status.identity.id, node);
            ASSERT_NE(outage, nullptr) << node.value.toStdString();
            EXPECT_EQ(outage->plannedBy.isEmpty(), out == worker && node != worker);
        }
    }
}

} // namespace
} // namespace quorate::quorum
