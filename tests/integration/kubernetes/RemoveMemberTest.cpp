// SPDX-License-Identifier: GPL-3.0-or-later
// A control-plane node that is lost for good goes with its member of etcd, and a new one takes its
// place, while somebody writes. Last of its program: the lab has other nodes afterwards.
#include "core/platform/feature/Members.h"
#include "tests/integration/kubernetes/ThreeNodes.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <condition_variable>
#include <set>
#include <thread>

namespace quorate::platform::kubernetes {
namespace {

const QByteArray kPrefix = "lost/";

/// Writes one key after the other until it is asked what etcd took.
class Writer {
public:
    explicit Writer(const labtest::KubeLab& lab)
        : m_lab(lab)
        , m_thread([this](const std::stop_token& stop) { write(stop); })
    {}
    std::set<QByteArray> taken()
    {
        m_thread.request_stop();
        m_thread.join();
        return m_taken;
    }

private:
    void write(const std::stop_token& stop)
    {
        constexpr Millis kBetween{40}; // without it etcd has a processor to itself
        std::mutex mutex;
        std::unique_lock lock(mutex);
        for (int number = 0; !stop.stop_requested(); ++number) {
            std::condition_variable_any().wait_for(lock, stop, kBetween, [] { return false; });
            const QByteArray key = (kPrefix + QByteArray::number(number)).toBase64();
            const auto reply = m_lab.etcd(1, QStringLiteral("/v3/kv/put"),
                                          "{\"key\":\"" + key + "\",\"value\":\"" + key + "\"}");
            if (reply.status == 200) {
                m_taken.insert(key);
            }
        }
    }

    const labtest::KubeLab& m_lab;
    std::set<QByteArray> m_taken; ///< read when the thread has ended
    std::jthread m_thread;
};

class LostNode : public ThreeNodes {
protected:
    static void TearDownTestSuite() { endLab(); } ///< the next suite needs all three nodes
    static std::vector<EtcdMember> etcdMembers()
    {
        const auto reply = lab().etcd(1, QStringLiteral("/v3/cluster/member/list"), "{}");
        std::vector<EtcdMember> members;
        for (const QJsonValue member : reply.json()[QStringLiteral("members")].toArray()) {
            members.emplace_back().isLearner = member[QStringLiteral("isLearner")].toBool();
        }
        return members;
    }
    static std::set<QByteArray> kept()
    {
        const auto reply =
            lab().etcd(1, QStringLiteral("/v3/kv/range"),
                       "{\"key\":\"" + kPrefix.toBase64() + "\",\"range_end\":\""
                           + QByteArray("lost0").toBase64() + "\",\"keys_only\":true}");
        std::set<QByteArray> keys;
        for (const QJsonValue entry : reply.json()[QStringLiteral("kvs")].toArray()) {
            keys.insert(entry[QStringLiteral("key")].toString().toLatin1());
        }
        return keys;
    }
    template <typename Call>
    auto ask(Call call)
    {
        return test::waitFor(askOffered<Members>(platform(), call), kSettled);
    }
    /// With two members left, one that answers late makes the platform refuse. So this asks until
    /// the request succeeds, or fails with the code `expected`.
    template <typename Call>
    Result<OperationStatus> askUntil(const char* expected, Call call)
    {
        Result<OperationStatus> answer = fail(cancelledError());
        test::waitUntil(
            [&] {
                answer = ask(call);
                return answer || answer.error().code == QLatin1String(expected);
            },
            kSettled);
        return answer;
    }
    Result<OperationStatus> remove(int node, const char* expected = "")
    {
        return askUntil(expected,
                        [node](Members& of) { return of.removeMember(nodeId(node), {}, {}); });
    }
    Result<OperationStatus> join(int node, const char* expected = "")
    {
        return askUntil(expected, [node](Members& of) { return of.join(nodeId(node), {}, {}); });
    }
    void removeTheLostOne()
    {
        lab().off(3);
        ASSERT_TRUE(lookUntil([](const quorum::Assessment& a) { return a.ready == 2; }));
        const auto refused = remove(2, "majority-lost");
        ASSERT_FALSE(refused) << "one of two that are left";
        EXPECT_EQ(refused.error().code, QStringLiteral("majority-lost"));
        EXPECT_EQ(etcdMembers().size(), 3U);
        const auto removed = remove(3);
        ASSERT_TRUE(removed) << describe(removed.error()).english().toStdString();
        EXPECT_EQ(etcdMembers().size(), 2U);
        EXPECT_EQ(lab().get(1, QStringLiteral("/api/v1/nodes/node-3")).status, 404);
        EXPECT_TRUE(remove(3)) << "once more: nothing to do";
    }
    void joinANewOne()
    {
        EXPECT_EQ(join(4, "member-unknown").error().code, QStringLiteral("member-unknown"));
        const int newcomer = lab().act({QStringLiteral("learner")}).toInt();
        Result<std::vector<quorum::Candidate>> found;
        ASSERT_TRUE(test::waitUntil( // a learner gets its name when it has started
            [&] {
                found = ask([](Members& of) { return of.candidates({}); });
                return found && !found->empty() && found->front().ready;
            },
            kSettled));
        ASSERT_EQ(found->size(), 1U);
        EXPECT_TRUE(found->front().id.value.startsWith(nodeId(newcomer).value + u'-'));
        const auto joined = join(newcomer);
        ASSERT_TRUE(joined) << describe(joined.error()).english().toStdString();
        EXPECT_EQ(toEnd(joined->id).state, OperationStatus::State::Succeeded);
        const auto members = etcdMembers();
        EXPECT_EQ(members.size(), 3U);
        EXPECT_EQ(std::ranges::count(members, true, &EtcdMember::isLearner), 0);
    }
};

TEST_F(LostNode, GoesWithItsMemberOfEtcdAndANewOneTakesItsPlaceWhileSomebodyWrites)
{
    Writer writer(lab());
    removeTheLostOne();
    joinANewOne();
    const std::set<QByteArray> taken = writer.taken();
    EXPECT_GT(taken.size(), 20U);
    EXPECT_TRUE(std::ranges::includes(kept(), taken)) << "what etcd had taken is gone";
}

} // namespace
} // namespace quorate::platform::kubernetes
