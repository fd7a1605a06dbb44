// SPDX-License-Identifier: GPL-3.0-or-later
// A drain against a scripted API server: it ends when whoever began it says so, and only then.
#include "core/platform/kubernetes/Kubernetes.h"
#include "core/platform/kubernetes/act/Drainer.h"
#include "tests/transport/KubeFixture.h"

namespace quorate::platform::kubernetes {
namespace {

using test::FakeRequest;
using test::FakeServer;
using test::waitUntil;
using State = OperationStatus::State;

/// One pod on worker-1 that its disruption budget keeps there.
class KubeDrainTest : public KubeFixture {
protected:
    KubeDrainTest()
    {
        server.onRequest(
            [this](const FakeRequest& request, QSslSocket* socket) { onRequest(request, socket); });
        options.clock = clock;
    }

    platform::Platform& platform()
    {
        if (!m_platform) {
            KubernetesOptions to = platformOptions();
            to.nodes = {{.id = NodeId{QStringLiteral("cp-1")},
                         .name = QStringLiteral("cp-1"),
                         .address = to.server}};
            to.pause = Millis(5);
            m_platform = makeKubernetesPlatform(to);
        }
        return *m_platform;
    }
    OperationId begin(std::stop_token stop)
    {
        const auto id =
            test::waitFor(platform().perform(ActTarget{NodeId{QStringLiteral("worker-1")}},
                                             act::Drain{}, {QStringLiteral("k")}, std::move(stop)));
        EXPECT_TRUE(id) << describe(id.error()).english().toStdString();
        return id.value_or(OperationId{});
    }
    OperationStatus status(const OperationId& id, std::stop_token stop = {})
    {
        return test::waitFor(platform().follow({}, id, std::move(stop)))
            .value_or(OperationStatus{});
    }
    bool looksAgain()
    {
        const int before = looks;
        return waitUntil([&] { return looks >= before + 3; });
    }

    bool endsWith(const OperationId& id, const char* code)
    {
        return waitUntil([&] { return status(id).state == State::Failed; })
               && status(id).error->code == QLatin1String(code);
    }

    std::shared_ptr<ManualClock> clock = std::make_shared<ManualClock>(SystemClock().now());
    bool isGone = false;     ///< the pod
    bool isManaged = true;   ///< somebody starts it again elsewhere
    bool isCordoned = false; ///< the node
    QByteArray uid = "u1";
    QByteArray kubelet = "True";
    int looks = 0;     ///< at the pods of the node
    int evictions = 0; ///< asked for
    int changes = 0;   ///< of the node
    int refusal = 429; ///< of evictions, and why:
    QByteArray why = R"("reason":"TooManyRequests","message":"Cannot evict pod",
"details":{"causes":[{"reason":"DisruptionBudget"}]})";

private:
    void onRequest(const FakeRequest& request, QSslSocket* socket)
    {
        const QString path = QUrl(QString::fromLatin1(request.path)).path();
        if (path.endsWith(QLatin1String("/eviction"))) {
            ++evictions;
            FakeServer::answer(socket, refusal, R"({"kind":"Status",)" + why + "}");
        } else if (path == QLatin1String("/api/v1/pods")) {
            ++looks;
            FakeServer::answer(socket, 200, R"({"metadata":{},"items":[)" + pod() + "]}");
        } else {
            if (request.method == "PATCH") {
                ++changes;
                isCordoned = request.body.contains("true");
            }
            FakeServer::answer(
                socket, 200,
                R"({"metadata":{"name":"worker-1"},"items":[],"spec":{"unschedulable":)"
                    + QByteArray(isCordoned ? "true" : "false")
                    + R"(},"status":{"conditions":[{"type":"Ready","status":")" + kubelet
                    + R"("}]}})");
        }
    }
    [[nodiscard]] QByteArray pod() const
    {
        const QByteArray owner =
            isManaged ? R"({"kind":"ReplicaSet","name":"web","controller":true})" : "";
        return isGone ? QByteArray()
                      : R"({"metadata":{"name":"web-1","namespace":"shop","uid":")" + uid
                            + R"(","ownerReferences":[)" + owner
                            + R"(]},"spec":{"nodeName":"worker-1"},)"
                              R"("status":{"phase":"Running"}})";
    }

    std::unique_ptr<platform::Platform> m_platform;
};

TEST_F(KubeDrainTest, WhoBeganItStopsItAndNothingMoreIsEvicted)
{
    std::stop_source stop;
    const OperationId id = begin(stop.get_token());
    EXPECT_TRUE(waitUntil([&] { return evictions == 1; }));
    clock->advance(Drainer::kBlockedPause + Seconds(1));
    EXPECT_TRUE(waitUntil([&] { return evictions == 2; })) << "it goes on asking until then";
    stop.request_stop();
    EXPECT_TRUE(waitUntil([&] { return status(id).state == State::Failed; }));
    const auto ended = status(id);
    ASSERT_TRUE(ended.error);
    EXPECT_EQ(ended.error->kind, ErrorKind::Cancelled);
    EXPECT_EQ(ended.error->code, QStringLiteral("drain-stopped"));
    clock->advance(Drainer::kBlockedPause + Seconds(1));
    const int before = looks;
    for (int round = 0; round < 20; ++round) {
        test::drainEvents();
    }
    EXPECT_EQ(evictions, 2);
    EXPECT_EQ(looks, before);
}

/// Whether it may go on is asked of the cluster first; then the same intent begins it anew.
TEST_F(KubeDrainTest, ASleepEndsItAndNothingMoreIsEvicted)
{
    const OperationId id = begin({});
    EXPECT_TRUE(waitUntil([&] { return evictions == 1; }));
    clock->sleep(Drainer::kBlockedPause + Seconds(1));
    for (int round = 0; round < 20; ++round) {
        test::drainEvents();
    }
    const auto followed = test::waitFor(platform().follow({}, id, {}));
    ASSERT_FALSE(followed);
    EXPECT_EQ(followed.error().kind, ErrorKind::NotFound);
    EXPECT_EQ(evictions, 1);
    begin({});
    EXPECT_TRUE(waitUntil([&] { return evictions == 2; }));
}

TEST_F(KubeDrainTest, WhoStopsFollowingLeavesItGoing)
{
    std::stop_source stop;
    const OperationId id = begin({});
    EXPECT_TRUE(waitUntil([&] { return evictions == 1; }));
    stop.request_stop();
    static_cast<void>(status(id, stop.get_token()));
    EXPECT_TRUE(looksAgain());
    EXPECT_EQ(status(id).state, State::Running);
    isGone = true;
    EXPECT_TRUE(waitUntil([&] { return status(id).state == State::Succeeded; }));
}

TEST_F(KubeDrainTest, WhatHasEndedIsNotStoppedAnyMore)
{
    std::stop_source stop;
    isGone = true;
    const OperationId id = begin(stop.get_token());
    EXPECT_TRUE(waitUntil([&] { return status(id).state == State::Succeeded; }));
    stop.request_stop();
    test::drainEvents();
    EXPECT_EQ(status(id).state, State::Succeeded);
}

TEST_F(KubeDrainTest, WhatNeedsConsentIsRefusedBeforeAnythingIsChanged)
{
    isManaged = false;
    const auto refused = test::waitFor(platform().perform(
        ActTarget{NodeId{QStringLiteral("worker-1")}}, act::Drain{}, {QStringLiteral("k")}, {}));
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().kind, ErrorKind::Precondition);
    EXPECT_EQ(refused.error().code, QStringLiteral("consent-needed"));
    EXPECT_EQ(changes, 0);
}

TEST_F(KubeDrainTest, ItEndsWhenSomebodyLetsTheNodeTakeWorkAgain)
{
    const OperationId id = begin({});
    EXPECT_TRUE(waitUntil([&] { return evictions == 1; }));
    isCordoned = false;
    isGone = true; // it got away after all: the node may have new ones by now
    EXPECT_TRUE(endsWith(id, "drain-abandoned"));
    EXPECT_TRUE(status(id).message.english().contains(QStringLiteral("accepts new pods again")));
}

TEST_F(KubeDrainTest, AWebhooksReasonIsShownAndItTriesAgain)
{
    why =
        R"("message":"admission webhook \"cleaner\" denied the request: it rolls the pod itself")";
    const OperationId id = begin({});
    EXPECT_TRUE(waitUntil([&] {
        return status(id).heldUpBy.english().endsWith(QStringLiteral("it rolls the pod itself"));
    }));
    clock->advance(Drainer::kBlockedPause + Seconds(1));
    EXPECT_TRUE(waitUntil([&] { return evictions == 2; }));
    clock->advance(Drainer::kLimit);
    EXPECT_TRUE(endsWith(id, "drain-held-up"));
    EXPECT_TRUE(status(id).message.english().contains(QStringLiteral("it rolls the pod itself")));
    EXPECT_TRUE(status(id).message.english().endsWith(QStringLiteral("worker-1 remains cordoned")));
}

TEST_F(KubeDrainTest, ANamespaceThatIsGoingIsWaitedFor)
{
    refusal = 403;
    why =
        R"("reason":"Forbidden","message":"pods \"web-1\" is forbidden: unable to create new content",
"details":{"causes":[{"reason":"NamespaceTerminating"}]})";
    const OperationId id = begin({});
    EXPECT_TRUE(waitUntil(
        [&] { return status(id).heldUpBy == QStringLiteral("Namespace shop is being deleted"); }));
    EXPECT_EQ(status(id).state, State::Running);
    isGone = true;
    EXPECT_TRUE(waitUntil([&] { return status(id).state == State::Succeeded; }));
    EXPECT_TRUE(status(id).heldUpBy.isEmpty());
}

TEST_F(KubeDrainTest, ARefusalForGoodSaysThatTheNodeStaysCordoned)
{
    refusal = 403;
    why =
        R"("reason":"Forbidden","message":"admission webhook \"guard\" denied the request: never")";
    const OperationId id = begin({});
    EXPECT_TRUE(endsWith(id, "forbidden"));
    EXPECT_TRUE(
        status(id).message.english().endsWith(QStringLiteral("never. worker-1 remains cordoned")));
    EXPECT_FALSE(status(id).error->cure.english().contains(QStringLiteral("RBAC")))
        << "no right is missing";
}

TEST_F(KubeDrainTest, ADeadKubeletIsTheReason)
{
    kubelet = "Unknown";
    const OperationId id = begin({});
    EXPECT_TRUE(waitUntil(
        [&] { return status(id).heldUpBy.english().contains(QStringLiteral("kubelet")); }));
    clock->advance(Drainer::kLimit + Seconds(1));
    EXPECT_TRUE(endsWith(id, "kubelet-silent"));
}

TEST_F(KubeDrainTest, ThatItCanBeStoppedIsKnown)
{
    EXPECT_TRUE(platform().capabilities().canStop(act::Drain{}));
    EXPECT_FALSE(platform().capabilities().canStop(act::Cordon{}));
}

TEST_F(KubeDrainTest, AReplacementThatToleratesTheCordonIsNamedAndNotEvictedAgain)
{
    refusal = 201;
    const OperationId id = begin({});
    EXPECT_TRUE(waitUntil([&] { return evictions >= 1; }));
    uid = "u2";
    EXPECT_TRUE(waitUntil([&] { return status(id).state == State::Succeeded; }));
    EXPECT_TRUE(status(id).message.english().endsWith(
        QStringLiteral("runs on the node again: shop/web-1")));
    EXPECT_FALSE(server.received().contains(R"("uid":"u2")"));
    EXPECT_EQ(test::waitFor(platform().probe(ActTarget{NodeId{QStringLiteral("worker-1")}},
                                             act::Drain{}, {id.value}, {}, {})),
              ProbeOutcome::Done);
}

} // namespace
} // namespace quorate::platform::kubernetes
