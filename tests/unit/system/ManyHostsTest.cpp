// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/PackedJson.h"
#include "core/os/Os.h"
#include "core/platform/described/host/Throttle.h"
#include "core/platform/feature/Inspections.h"
#include "core/platform/feature/RunRecords.h"
#include "core/quorum/Quorum.h"
#include "core/system/Findings.h"
#include "core/system/PollResult.h"
#include "tests/unit/system/LocalHosts.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <random>

#ifndef Q_OS_WIN
#include <sys/resource.h>
#endif

namespace quorate::platform::described {
namespace {

constexpr const char* kWithWorkers = R"yaml(
format: 2
id: x
title: X
kinds: {plane: {title: Plane}, worker: {title: Worker, voter: false}}
rules: [{majority: member, kinds: [plane]}]
poll: {answers: {a: {run: 'true'}}, jq: '{ready: true, version: "1.0"}'}
preflight:
  inventory: ~
  shared:
    title: Shared
    host: any plane
    run: 'echo "$node" >>"$HOST/begun"; until [ -e "$HOST/go" ]; do sleep 0.2; done'
    before: [any]
)yaml";

/// The first three are control planes.
std::vector<ClusterFileNode> planesAndWorkers(int count)
{
    std::vector<ClusterFileNode> hosts;
    for (int number = 0; number < count; ++number) {
        const QString name = u"h%1"_s.arg(number);
        hosts.push_back({NodeId{name}, name, QUrl(u"ssh://%1"_s.arg(name))});
        hosts.back().settings[kKindSetting] = number < 3 ? u"plane"_s : u"worker"_s;
    }
    return hosts;
}

class ManyHosts : public LocalHosts {
protected:
    static constexpr int kHosts = 20;

    void SetUp() override
    {
        LocalHosts::SetUp();
        opening.file.nodes = planesAndWorkers(kHosts);
        for (const ClusterFileNode& node : opening.file.nodes) {
            write(qPrintable(node.name + u"/logins"_s), "");
        }
    }
    static RunRecords& recordsOf(const std::unique_ptr<Platform>& platform)
    {
        return *platform->offered<RunRecords>().value();
    }
    [[nodiscard]] int hostsWhoseFileHas(const QString& file, const QByteArray& text) const
    {
        return int(std::ranges::count_if(opening.file.nodes, [&](const ClusterFileNode& node) {
            return read(qPrintable(u"%1/quorate/runs/r1/%2"_s.arg(node.name, file))).contains(text);
        }));
    }
    /// A shell answers in order, so the writes before this have ended too.
    static void settle(Platform& platform) { ASSERT_TRUE(test::waitFor(platform.readLease({}))); }

    const RunId origin{u"r1"_s};
    const Epoch anna{origin, 1, origin, u"anna"_s};
    const Epoch ben{origin, 2, RunId{u"r2"_s}, u"ben"_s};
};

TEST_F(ManyHosts, OnlyTheVotersGetThePlanAndTheRecordsBetweenTheFirstAndTheLast)
{
    const auto platform = open(kWithWorkers);
    for (const char* phase : {"first", "second"}) {
        const RunRecord record{.epoch = anna, .phase = test::text(phase)};
        EXPECT_EQ(test::waitFor(recordsOf(platform).publish(record, "the plan", false)), true);
        settle(*platform);
    }
    EXPECT_EQ(hostsWhoseFileHas(u"plan.yaml"_s, "the plan"), 3);
    EXPECT_EQ(hostsWhoseFileHas(u"record"_s, "second"), 3);
    EXPECT_EQ(hostsWhoseFileHas(u"record"_s, "first"), kHosts - 3);

    const auto colleague = open(kWithWorkers);
    const auto taken = test::waitFor(recordsOf(colleague).raiseEpoch(ben, {}));
    ASSERT_TRUE(taken);
    EXPECT_EQ(taken->record.phase, u"second"_s);
    EXPECT_EQ(std::ssize(taken->names), kHosts);
    EXPECT_EQ(test::waitFor(recordsOf(colleague).readPlan(origin)), "the plan\n");
    EXPECT_FALSE(test::waitFor(recordsOf(platform).publish({.epoch = anna}, {}, false)));

    const RunRecord last{.epoch = ben, .endedAt = clock->now()};
    EXPECT_EQ(test::waitFor(recordsOf(colleague).publish(last, "the plan", true)), true);
    EXPECT_EQ(hostsWhoseFileHas(u"record"_s, "2 ended"), kHosts);
}

TEST_F(ManyHosts, AMajorityOfWorkersIsNotEnoughForATakeOver)
{
    EXPECT_EQ(test::waitFor(recordsOf(open(kWithWorkers)).publish({.epoch = anna}, "p", true)),
              true);
    write("h0/refusal", "No route to host");
    write("h1/refusal", "No route to host");
    EXPECT_EQ(test::waitFor(recordsOf(open(kWithWorkers)).publish({.epoch = anna}, "p", true)),
              false);
    const auto refused = test::waitFor(recordsOf(open(kWithWorkers)).raiseEpoch(ben, {}));
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, u"no-majority"_s);
    EXPECT_EQ(read("h5/quorate/epochs/r1"), "");
    QFile::remove(path("h1/refusal"));
    EXPECT_TRUE(test::waitFor(recordsOf(open(kWithWorkers)).raiseEpoch(ben, {})));
}

TEST_F(ManyHosts, TheChecksOfAllNodesDoNotStartAtOnceOnOneHost)
{
    constexpr int kAtOnce = 4;
    const auto platform = open(kWithWorkers);
    std::vector<Async<procedure::Inspection>> asked;
    asked.reserve(kHosts);
    for (int number = 3; number < kHosts; ++number) {
        asked.push_back(platform->offered<Inspections>().value()->inspect(
            {.node = opening.file.nodes.at(std::size_t(number)).id, .only = u"shared"_s}, {}));
    }
    test::waitUntil([this] { return read("h0/begun").count('\n') >= kAtOnce; });
    settle(*platform);
    EXPECT_EQ(read("h0/begun").count('\n'), kAtOnce);
    write("h0/go", "");
    for (const Async<procedure::Inspection>& one : asked) {
        EXPECT_EQ(test::waitFor(one).value().checks.at(0).outcome, procedure::CheckOutcome::Passed);
    }
}

TEST_F(ManyHosts, OneHostRunsAJobForEachWorkerOfABatchButNoneOfItsOwnMeanwhile)
{
    const auto platform = open(kWithWorkers);
    act::Command drain{.run = {u"until [ -e \"$QUORATE_DIR/../go\" ]; do sleep 0.1; done"_s}};
    drain.host = u"any plane"_s;
    const auto start = [&](const char* node, const char* key) {
        const auto started = test::waitFor(
            platform->perform({NodeId{test::text(node)}}, drain, {test::text(key)}, {}));
        return started ? u"started"_s : started.error().code;
    };
    EXPECT_EQ(start("h5", "run/1"), u"started"_s);
    EXPECT_EQ(start("h6", "run/2"), u"started"_s);
    EXPECT_EQ(start("h5", "run/3"), u"busy"_s);
    EXPECT_EQ(start("h0", "run/4"), u"busy"_s);
    write("h0/go", "");
    EXPECT_EQ(follow(*platform, u"run/1"_s).state, OperationStatus::State::Succeeded);
    EXPECT_EQ(follow(*platform, u"run/2"_s).state, OperationStatus::State::Succeeded);
    QFile::remove(path("h0/go"));
    EXPECT_EQ(start("h0", "run/4"), u"started"_s);
    EXPECT_EQ(start("h7", "run/5"), u"busy"_s);
    write("h0/go", "");
    EXPECT_EQ(follow(*platform, u"run/4"_s).state, OperationStatus::State::Succeeded);
}

TEST_F(ManyHosts, AHostThatRunsTheJobsOfOthersDoesNotWaitForThem)
{
    write("remote/flock", "#!/bin/sh\necho \"$*\" >>\"$HOST/locks\"\n");
    QFile::setPermissions(path("remote/flock"), QFile::ReadOwner | QFile::ExeOwner);
    const auto platform = open(kWithWorkers);
    const ActTarget worker{NodeId{u"h5"_s}};
    for (const QString& host : {u"any plane"_s, QString()}) {
        const QString key = u"run/%1"_s.arg(host.size());
        act::Command job{.run = {u"true"_s}};
        job.host = host;
        ASSERT_TRUE(test::waitFor(platform->perform(worker, job, {key}, {})));
        ASSERT_TRUE(test::waitFor(platform->follow(worker, {key}, {})));
    }
    EXPECT_TRUE(read("h0/locks").contains("-w 0 "));
    EXPECT_TRUE(read("h5/locks").contains("-w 0.4 "));
}

TEST_F(ManyHosts, TheVariablesThatALoginHasAskedForStillGetTheNodes)
{
    systems::Definition held = *definitionOf(kWithWorkers);
    held.hold.emplace();
    opening.definition = std::make_shared<const systems::Definition>(held);
    QObject root;
    const auto platform =
        makeDescribedPlatform(opening, *new Connections({.clock = clock, .root = &root}));
    EXPECT_EQ(platform->capabilities().hosts[NodeId{u"h0"_s}].variables[u"nodes"_s].count(u' '),
              kHosts - 1);
}

TEST(Throttle, AFailureFreesItsPlaceAndTheEndCancelsTheRest)
{
    auto throttle = std::make_unique<Throttle>(2);
    std::vector<Resolver<int>> started;
    std::vector<Async<int>> results(5);
    std::ranges::generate(results, [&] {
        return throttle->run<int>([&started] { return started.emplace_back().future(); });
    });
    EXPECT_EQ(started.size(), 2U);
    Resolver<int>(started[1]).resolve(fail(ErrorKind::Timeout, u"late"_s, u"Late"_s));
    EXPECT_EQ(test::waitFor(results[1]).error().code, u"late"_s);
    EXPECT_EQ(started.size(), 3U);
    throttle.reset();
    EXPECT_EQ(test::waitFor(results[4]).error().kind, ErrorKind::Cancelled);
    EXPECT_EQ(started.size(), 3U);
}

/// Most hosts respond and are ready. The first control plane always responds.
ClusterSnapshot randomlyPolled(const systems::Definition& definition, int count, unsigned seed)
{
    std::mt19937 random(seed);
    const std::vector<ClusterFileNode> hosts = planesAndWorkers(count);
    ClusterSnapshot snapshot{.identity = {.system = SystemKind{u"x"_s},
                                          .platform = u"described"_s,
                                          .rules = definition.rules,
                                          .definitionSha256 = definition.sha256}};
    for (const ClusterFileNode& host : hosts) {
        const bool isReady = random() % (seed % 2 == 0 ? 4 : 40) != 0;
        const QJsonObject output{{u"ready"_s, isReady},
                                 {u"member"_s, host.name},
                                 {u"roles"_s, isReady ? QJsonArray{u"member"_s} : QJsonArray()}};
        snapshot.nodes.push_back({.id = host.id, .name = host.name, .address = host.name});
        if (snapshot.nodes.size() == 1 || random() % (seed % 3 == 0 ? 4 : 40) != 0) {
            snapshot.nodes.back().last =
                systems::observationFrom(output, {}, host.id, hosts, definition).value();
            snapshot.nodes.back().last->observedAt = TimePoint(Millis(random() % 1000));
        }
    }
    return snapshot;
}

TEST(LargeSnapshot, ItGrowsWithTheNodesAndGivesTheVerdictsOfFullViews)
{
    constexpr int kNodes = 40;
    const systems::DefinitionPtr definition = definitionOf(kWithWorkers);
    const TimePoint now(Seconds(1));
    for (unsigned seed = 0; seed < 18; ++seed) {
        const ClusterSnapshot brief = randomlyPolled(*definition, kNodes, seed);
        ClusterSnapshot full = brief;
        std::size_t entries = 0;
        for (NodeRecord& node : full.nodes) {
            if (node.last) {
                entries += node.last->cluster.members.size() + node.last->cluster.kinds.size();
                node.last->cluster = brief.nodes.front().last->cluster;
            }
        }
        EXPECT_LE(entries, 10U * kNodes);
        EXPECT_TRUE(quorum::assess(brief, now) == quorum::assess(full, now)) << seed;
        for (const NodeRecord& node : brief.nodes) {
            EXPECT_EQ(quorum::decideLeave(brief, now, {.leaving = node.id}).verdict,
                      quorum::decideLeave(full, now, {.leaving = node.id}).verdict)
                << seed;
        }
    }
}

TEST(LargeRecord, ThatOfAThousandNodesFitsAndReadsBack)
{
    std::mt19937 random(1); // NOLINT(bugprone-random-generator-seed): the same times in every run
    RunRecord record{.epoch = {RunId{u"r1"_s}, 1, RunId{u"r1"_s}}};
    QJsonArray checkpoints;
    TimePoint at(std::chrono::years(57));
    for (int step = 0; step < 12 * ClusterFile::kNodesMax; ++step) {
        const TimePoint began = std::exchange(at, at + Millis(random() % 60'000));
        record.steps.push_back({Text::fromData(u"Check that the node can go offline"_s),
                                NodeId{u"worker-%1.example.org"_s.arg(step / 12)}, u"done"_s, began,
                                at});
        checkpoints.append(QJsonObject{{u"startedAt"_s, toIso(began)}, {u"endedAt"_s, toIso(at)}});
    }
    record.checkpoint = {{u"steps"_s, checkpoints}};
    const QByteArray json = QJsonDocument(toJson(record)).toJson(QJsonDocument::Compact);
    EXPECT_LT(json.size(), kRecordBytesMax / 2);
    EXPECT_TRUE(runRecordFrom(json) == record);
    QJsonObject released = toJson(record);
    released[u"format"] = 2; // as 0.6 stored it
    EXPECT_TRUE(runRecordFrom(QJsonDocument(released).toJson()) == record);
    EXPECT_EQ(toJson(RunRecord{})[u"format"].toInt(), RunRecord::kFormat);
}

TEST(LargeRecord, OneThatIsDamagedOrExpandsBeyondTheLimitIsRefused)
{
    const QJsonObject bomb = packedJson({{u"a"_s, QString(kUnpackedBytesMax, u'x')}}, 0);
    const QJsonObject cut{{u"packed"_s, bomb[u"packed"].toString().left(100)}};
    for (QJsonObject object : {bomb, cut, QJsonObject{{u"packed"_s, 1}}, QJsonObject()}) {
        object[u"format"] = 2;
        EXPECT_FALSE(runRecordFrom(QJsonDocument(object).toJson()));
    }
    EXPECT_EQ(unpackedJson(bomb).error().code, u"bad-packed-json"_s);
}

TEST(LargeDiscovery, ASettingCanListEveryNode)
{
    const QString members = u"2001:db8:1234:5678:9abc:def0:1234:5678 "_s.repeated(1000).trimmed();
    const auto found = systems::findingsFrom(
        *definitionOf(QByteArray(kWithWorkers) + "settings: [{id: members, default: ''}]\n"),
        {{u"found"_s, true}, {u"settings"_s, QJsonObject{{u"members"_s, members}}}});
    EXPECT_EQ(found.value().settings.at(u"members"_s), members);
}

#ifndef Q_OS_WIN
TEST(OpenFiles, TheLimitOfALoginIsRaised)
{
    constexpr rlim_t kOfLogin = 1024;
    constexpr rlim_t kNeeded = 8 * rlim_t{ClusterFile::kNodesMax};
    rlimit usual{};
    ASSERT_EQ(getrlimit(RLIMIT_NOFILE, &usual), 0);
    rlimit limit{.rlim_cur = std::min(kOfLogin, usual.rlim_max), .rlim_max = usual.rlim_max};
    ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &limit), 0);
    os::prepareProcess();
    getrlimit(RLIMIT_NOFILE, &limit);
    setrlimit(RLIMIT_NOFILE, &usual);
    EXPECT_GE(limit.rlim_cur, std::min(kNeeded, usual.rlim_max));
}
#endif

} // namespace
} // namespace quorate::platform::described
