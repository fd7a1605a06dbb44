// SPDX-License-Identifier: GPL-3.0-or-later
// The hosts' answers in each state of the fault matrix, against what the lab's client found there.
#include "core/system/check/Replay.h"
#include "core/quorum/LostSight.h"
#include "core/quorum/Service.h"
#include "core/service/progress/Headline.h"
#include "core/service/recovery/Advice.h"
#include "core/system/Findings.h"
#include "core/system/Folders.h"
#include "core/system/PollResult.h"
#include "tests/support/Environment.h"
#include "tests/support/Test.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>

namespace quorate::service {
namespace {

class FaultReplay : public testing::TestWithParam<std::pair<const char*, int>> {
protected:
    Result<Observation> answerOf(const QString& name, const QJsonObject& hosts)
    {
        const QJsonObject host = hosts[name].toObject();
        if (host.isEmpty()) {
            return fail(ErrorKind::Transport, u"no-answer"_s, u"No response"_s);
        }
        systems::Findings findings{.isFound = true};
        for (const QString& id : host[u"settings"].toObject().keys()) {
            findings.settings[id] = host[u"settings"][id].toString();
        }
        std::vector<ClusterFileNode> nodes;
        for (const QString& each : hosts.keys()) {
            nodes.push_back({.id = NodeId{each}, .name = each});
        }
        const QJsonObject input =
            systems::check::inputOf(definition->answers, host[u"answers"].toObject(), true);
        const auto output = test::waitFor(
            jq.run(input, name, variablesOf(hostSettings(*definition, findings, {}, {}))));
        return systems::observationFrom(output.value(), {.hostName = name}, NodeId{name}, nodes,
                                        *definition);
    }
    ClusterStatus statusOf(const QJsonObject& hosts)
    {
        ClusterStatus status;
        status.identity = {
            .system = SystemKind{system}, .platform = u"described"_s, .rules = definition->rules};
        ClusterSnapshot snapshot{.identity = status.identity};
        for (const QString& name : hosts.keys()) {
            NodeRecord node{
                .id = NodeId{name}, .name = name, .address = name, .attemptedAt = TimePoint()};
            if (const auto answer = answerOf(name, hosts)) {
                node.last = *answer;
            } else {
                node.error = answer.error();
                node.failingSince = TimePoint() - quorum::kLostSightAfter;
            }
            status.nodesReachable += node.isReachable() ? 1 : 0;
            snapshot.nodes.push_back(node);
        }
        status.assessment = quorum::assess(snapshot, TimePoint());
        status.snapshot = std::make_shared<ClusterSnapshot>(snapshot);
        return status;
    }
    void expectAsRecorded(const QJsonObject& state)
    {
        using enum quorum::ClusterState;
        SCOPED_TRACE(state[u"state"].toString().toStdString());
        const ClusterStatus status = statusOf(state[u"hosts"].toObject());
        const quorum::ClusterState verdict = overallState(status.assessment);
        const qint64 exitCode = QList{Quorate, AtRisk, Lost, Unknown}.indexOf(verdict);
        EXPECT_TRUE(state[u"exitCodes"].toArray().contains(exitCode))
            << status.assessment.sentence.text().english().toStdString();
        const bool isAlerted = verdict == Lost || hasProblem(status.assessment, quorum::kLostSight);
        EXPECT_EQ(headlineOf(status).state == Lost, isAlerted);
        EXPECT_EQ(isAlerted, !state[u"served"].toBool() && status.nodesReachable > 0);
        const std::vector<WayOut> advice = adviceFor(status, *definition);
        const WayOut first = advice.empty() ? WayOut() : advice.front();
        EXPECT_EQ(first.cause.id, state[u"cause"].toString());
        if (first.procedure.value == u"patroni-stop-former-primary") {
            EXPECT_THAT(first.text.english().toStdString(),
                        testing::ContainsRegex("^host-. holds the leader lock, .* demoted host-"));
        }
        EXPECT_EQ(first.procedure.value, state[u"procedure"].toString());
    }

    /// Advice that has a procedure or comes from the definition changes something.
    [[nodiscard]] std::vector<WayOut> repairsFor(const ClusterStatus& status,
                                                 const RunHold& hold) const
    {
        systems::Definition bare = *definition;
        bare.recovery.clear();
        const std::vector<WayOut> standard = adviceFor(status, bare);
        std::vector<WayOut> advice = adviceFor(status, *definition, hold);
        std::erase_if(advice, [&standard](const WayOut& way) {
            return way.procedure.isEmpty() && std::ranges::count(standard, way) > 0;
        });
        return advice;
    }

    QString system = test::text(GetParam().first);
    systems::DefinitionPtr definition =
        systems::readDefinition(u":/quorate/systems/"_s + system).value();
    systems::Jq jq{definition};
};

TEST_P(FaultReplay, TheVerdictAgreesWithTheClientAndTheAdviceIsTheOneThatWorked)
{
    QFile file(test::sourcePath(u"tests/faults/recorded/%1.jsonl"_s.arg(system)));
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    const QByteArrayList states = file.readAll().trimmed().split('\n');
    EXPECT_EQ(states.size(), GetParam().second) << "only states that have passed are recorded";
    for (const QByteArray& state : states) {
        expectAsRecorded(QJsonDocument::fromJson(state).object());
    }
}

TEST_P(FaultReplay, NoRepairIsAdvisedForWhatARunHasStoppedExceptInASplitBrain)
{
    QFile file(test::sourcePath(u"tests/faults/recorded/%1.jsonl"_s.arg(system)));
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    std::size_t withheld = 0;
    for (const QByteArray& line : file.readAll().trimmed().split('\n')) {
        const QJsonObject state = QJsonDocument::fromJson(line).object();
        SCOPED_TRACE(state[u"state"].toString().toStdString());
        const ClusterStatus status = statusOf(state[u"hosts"].toObject());
        const std::vector<WayOut> usual = repairsFor(status, {});
        if (hasProblem(status.assessment, quorum::kTwoOwners)) {
            EXPECT_TRUE(repairsFor(status, {.isOutage = true}) == usual);
            continue;
        }
        withheld += usual.size();
        EXPECT_THAT(repairsFor(status, {.isOutage = true}), testing::IsEmpty());
        for (const NodeRecord& node : status.snapshot->nodes) {
            for (const RunHold& hold :
                 {RunHold{.nodesOut = {node.id}}, RunHold{.nodeInWork = node.id}}) {
                for (const WayOut& way : repairsFor(status, hold)) {
                    EXPECT_EQ(std::ranges::count(way.cause.nodes, node.id), 0)
                        << way.title.english().toStdString();
                }
            }
        }
    }
    EXPECT_GT(withheld, 0U);
}

INSTANTIATE_TEST_SUITE_P(Systems, FaultReplay,
                         testing::Values(std::pair("etcd", 21), std::pair("galera", 14),
                                         std::pair("keepalived", 30), std::pair("patroni", 32)),
                         [](const auto& each) { return std::string(each.param.first); });

} // namespace
} // namespace quorate::service
