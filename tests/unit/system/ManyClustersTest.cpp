// SPDX-License-Identifier: GPL-3.0-or-later
// What all clusters of one program share. The hosts are those of the stand-in in
// tests/bench/estate.
#include "core/platform/described/DescribedPlatform.h"
#include "core/system/JqHelpers.h"
#include "tests/unit/system/LocalHosts.h"

#include <QJsonArray>
#include <QScopeGuard>

#include <csignal>
#include <ranges>

#ifndef Q_OS_WIN
#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>
#endif

namespace quorate::platform::described {
namespace {

class ManyClusters : public testing::Test {
protected:
    static constexpr int kLogins = 32;
    static constexpr int kPolls = 48;

    void SetUp() override
    {
        qputenv("QUORATE_SSH", test::sourcePath(u"tests/bench/estate/ssh"_s).toUtf8());
        qputenv("STAND_IN_HOSTS", m_hosts.path().toUtf8());
    }
    void TearDown() override { qunsetenv("QUORATE_SSH"); }

    /// A new cluster of one host, whose folder has the file `fault`.
    Platform& add(const QString& fault = u"healthy"_s)
    {
        const QString name = u"h%1"_s.arg(m_clusters.size());
        QDir().mkpath(m_hosts.path(name));
        m_hosts.write(name + u'/' + fault, "");
        const PlatformRequest request{
            .file = {.nodes = {{NodeId{name}, name, QUrl(u"ssh://"_s + name)}}},
            .definition = definitionOf(
                definitionText({}, "{ready: .up.ok, version: \"1.0\"}", "up: {run: 'true'}"))};
        return *m_clusters.emplace_back(makeDescribedPlatform(request, connections));
    }
    Async<Observation> pollNewest()
    {
        return m_clusters.back()->observe(nodeOf(m_clusters.size() - 1), {});
    }
    void pollNew(int count, const QString& fault)
    {
        for (int number = 0; number < count; ++number) {
            add(fault);
            static_cast<void>(pollNewest());
        }
    }
    /// Waits until every host either has had a login or waits for its turn.
    int settledLogins()
    {
        int logins = 0;
        test::waitUntil([&] {
            logins = 0;
            return std::ranges::all_of(std::views::iota(0UZ, m_clusters.size()), [&](auto at) {
                const bool hasLogin = QFile::exists(m_hosts.path(nodeOf(at).value + u"/logins"_s));
                logins += int(hasLogin);
                return hasLogin != m_clusters[at]->isQueued(nodeOf(at));
            });
        });
        return logins;
    }
    static NodeId nodeOf(std::size_t cluster) { return NodeId{u"h%1"_s.arg(cluster)}; }

    std::shared_ptr<ManualClock> clock = std::make_shared<ManualClock>();
    Connections connections{{.clock = clock}};

private:
    test::TempDir m_hosts;
    std::vector<std::unique_ptr<Platform>> m_clusters;
};

TEST_F(ManyClusters, ShareTheLimitOnLoginsButMuteHostsGiveUpTheirPlaces)
{
    pollNew(kLogins + 5, u"mute"_s);
    EXPECT_EQ(settledLogins(), kLogins);
    add();
    const Async<Observation> healthy = pollNewest();
    EXPECT_EQ(settledLogins(), kLogins);
    clock->advance(ssh::Places::kKeptMax);
    EXPECT_TRUE(test::waitFor(healthy));
}

TEST_F(ManyClusters, ShareTheLimitOnPollsButHostsThatHangGiveUpTheirPlaces)
{
    pollNew(kPolls, u"hangs"_s);
    const Platform& last = add();
    const Async<Observation> healthy = pollNewest();
    EXPECT_TRUE(last.isQueued(nodeOf(kPolls)));
    clock->advance(ssh::Places::kKeptMax);
    EXPECT_TRUE(test::waitFor(healthy));
}

TEST_F(ManyClusters, ThatAreOnlyWatchedDoNotHoldUpOneAtWork)
{
    pollNew(kPolls + 5, u"mute"_s);
    EXPECT_EQ(settledLogins(), kLogins);
    static_cast<void>(add().acquireLease(u"anna"_s, {}, {}));
    EXPECT_TRUE(test::waitFor(pollNewest())) << "although no place has become free";
}

TEST_F(ManyClusters, ShareOneHelper)
{
    for (int number = 0; number < 3; ++number) {
        add();
        ASSERT_TRUE(test::waitFor(pollNewest()));
    }
    EXPECT_EQ(connections.jq()->findChildren<QProcess*>().size(), 1);
}

#ifndef Q_OS_WIN
TEST_F(ManyClusters, LeaveFilesForTheRestOfTheProgramAndSayWhatIsLacking)
{
    constexpr rlim_t kLeft = 80;
    rlimit usual{};
    ASSERT_EQ(getrlimit(RLIMIT_NOFILE, &usual), 0);
    const int lowestFree = ::open("/dev/null", O_RDONLY);
    ::close(lowestFree);
    const rlimit tight{.rlim_cur = rlim_t(lowestFree) + kLeft, .rlim_max = usual.rlim_max};
    ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &tight), 0);
    const auto restore = qScopeGuard([&usual] { setrlimit(RLIMIT_NOFILE, &usual); });
    Platform& cluster = add();
    const Result<Observation> watched = test::waitFor(pollNewest());
    ASSERT_FALSE(watched);
    EXPECT_EQ(watched.error().code, kOverloaded);
    EXPECT_THAT(watched.error().message.english().toStdString(), testing::HasSubstr("open files"));
    static_cast<void>(cluster.acquireLease(u"anna"_s, {}, {}));
    EXPECT_TRUE(test::waitFor(pollNewest())) << "a run may use the reserve";
}
#endif

TEST(Places, StayTakenWhileThisComputerIsOverloaded)
{
    const auto clock = std::make_shared<ManualClock>();
    ssh::Places places(1, clock);
    std::array<QObject, 3> tickets;
    int entered = 0;
    places.take(&tickets.at(0), {}, [&entered] { ++entered; });
    clock->advance(ssh::Places::kKeptMax);
    clock->noteOverload();
    places.take(&tickets.at(1), {}, [&entered] { ++entered; });
    EXPECT_EQ(entered, 1);
    clock->advance(Seconds(11));
    places.take(&tickets.at(2), {}, [&entered] { ++entered; });
    EXPECT_EQ(entered, 2);
}

class SharedJq : public testing::Test {
protected:
    static constexpr Millis kHour = std::chrono::hours(1);

    /// The program never ends if its input is true.
    Async<QJsonObject> call(const QString& node, bool loops, Millis limit)
    {
        return helpers.send({&helpers, node, u"def f: f; if . then f else 1 end"_s, loops, limit,
                             /*replyBytesMax=*/100});
    }

    std::shared_ptr<ManualClock> clock = std::make_shared<ManualClock>();
    systems::JqHelpers helpers{clock};
};

TEST_F(SharedJq, AnEndlessProgramNeitherStallsNorFailsOthers)
{
    std::vector<Async<QJsonObject>> endless;
    for (const QString& node : {u"a"_s, u"b"_s, u"c"_s, u"d"_s, u"e"_s}) {
        endless.push_back(call(node, true, kHour));
    }
    EXPECT_TRUE(test::waitFor(helpers.send({&helpers, {}, u"."_s, 1, kHour, 100})));
    EXPECT_TRUE(test::waitFor(call(u"f"_s, false, kHour))) << "the same program on another node";
    EXPECT_TRUE(std::ranges::none_of(endless, &Async<QJsonObject>::isFinished));
    test::waitUntil([this] { return helpers.findChildren<QProcess*>().size() <= 4; });
}

TEST_F(SharedJq, CallsNeedNoTurnOfTheEventLoopEach)
{
    std::vector<Async<QJsonObject>> calls(50);
    std::ranges::generate(calls, [this] { return call(u"a"_s, false, kHour); });
    auto* helper = helpers.findChild<QProcess*>();
    EXPECT_GT(helper->bytesToWrite(), 50 * 30) << "all are on their way";
    for (const Async<QJsonObject>& each : calls) {
        EXPECT_EQ(test::waitFor(each).value_or(QJsonObject()).value(u"outputs"), QJsonArray{1});
    }
}

TEST_F(SharedJq, ANodeWhoseAnswerNoLongerLoopsIsJudgedAgain)
{
    EXPECT_EQ(test::waitFor(call(u"a"_s, true, Seconds(1))).error().code, u"bad-observation"_s);
    const Async<QJsonObject> endless = call(u"b"_s, true, kHour);
    EXPECT_TRUE(test::waitFor(call(u"a"_s, false, Seconds(1))));
}

#ifndef Q_OS_WIN
TEST_F(SharedJq, AHelperThatGetsNoProcessorIsAnOverloadAndNoFaultOfTheProgram)
{
    ASSERT_TRUE(test::waitFor(call(u"a"_s, false, Seconds(1))));
    const auto helper = pid_t(helpers.findChild<QProcess*>()->processId());
    ::kill(helper, SIGSTOP);
    clock->advance(kHour);
    const Async<QJsonObject> starved = call(u"a"_s, false, Seconds(1));
    test::waitUntil([this] { return clock->isOverloaded(); });
    ::kill(helper, SIGCONT);
    EXPECT_EQ(test::waitFor(starved).value_or(QJsonObject()).value(u"outputs"), QJsonArray{1});
}
#endif

} // namespace
} // namespace quorate::platform::described
