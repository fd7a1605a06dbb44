// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/AlertNews.h"
#include "core/service/alert/PoolWatch.h"

#include "tests/support/Test.h"

namespace quorate::service {
namespace {

using std::chrono::hours;
using std::chrono::minutes;
using test::text;

constexpr TimePoint kNight = std::chrono::sys_days(std::chrono::year(2026) / 12 / 1) + hours(2);

Need needOf(Need::Kind kind, const char* id, const char* words = "")
{
    Need need;
    need.kind = kind;
    need.id = text(id);
    need.text = text(words);
    return need;
}

QStringList idsOf(const std::vector<Need>& needs)
{
    QStringList ids;
    for (const Need& need : needs) {
        ids.append(need.id);
    }
    return ids;
}

TEST(AlertNews, TellsOnlyOfWhatCannotWaitAndOfEachEventOnce)
{
    AlertNews news;
    const std::vector<Need> needs{
        needOf(Need::Kind::Run, "run"),          needOf(Need::Kind::Quorum, "lost"),
        needOf(Need::Kind::Certificate, "ends"), needOf(Need::Kind::Access, "password"),
        needOf(Need::Kind::Obligation, "open"),  needOf(Need::Kind::Other, "other")};
    EXPECT_EQ(idsOf(news.take(needs, kNight)),
              QStringList({text("run"), text("lost"), text("ends")}));
    for (int second = 1; second < 600; ++second) {
        EXPECT_TRUE(news.take(needs, kNight + Seconds(second)).empty()) << second;
    }
}

TEST(AlertNews, APoolIsToldOfOnceAtEachThreshold)
{
    AlertNews news;
    const auto at = [&news](int inUse, TimePoint now) {
        return idsOf(
            news.take(poolNeeds({{text("CAD"), 10, inUse}}, ClusterId{text("c")}, text("c")), now));
    };
    EXPECT_EQ(at(7, kNight), QStringList());
    EXPECT_EQ(at(8, kNight), QStringList(text("c/pool/CAD")));
    EXPECT_EQ(at(9, kNight + minutes(1)), QStringList());
    EXPECT_EQ(at(10, kNight + minutes(2)), QStringList(text("c/pool/CAD/full")));
    for (int minute = 3; minute < 60; ++minute) {
        EXPECT_EQ(at(12, kNight + minutes(minute)), QStringList()) << minute;
    }
    EXPECT_EQ(at(9, kNight + minutes(60)), QStringList()) << "it was full before";
    EXPECT_EQ(at(3, kNight + minutes(61)), QStringList());
    EXPECT_EQ(at(8, kNight + minutes(70)), QStringList(text("c/pool/CAD"))) << "another passing";
    EXPECT_EQ(at(10, kNight + minutes(71)), QStringList(text("c/pool/CAD/full")));
}

TEST(AlertNews, AMajorityThatComesAndGoesIsOneLossUntilItHasStayed)
{
    AlertNews news;
    const std::vector<Need> lost{needOf(Need::Kind::Quorum, "lost")};
    TimePoint now = kNight;
    EXPECT_EQ(news.take(lost, now).size(), 1U);
    for (int flap = 0; flap < 10; ++flap) {
        now += minutes(2);
        EXPECT_TRUE(news.take({}, now).empty());
        now += minutes(2);
        EXPECT_TRUE(news.take(lost, now).empty()) << flap;
    }
    EXPECT_TRUE(news.take({}, now).empty());
    EXPECT_EQ(news.take(lost, now + minutes(6)).size(), 1U) << "it was well for six minutes";
}

TEST(AlertNews, ARunThatWaitsAgainIsNewAlsoWhenItNeverStoppedWaiting)
{
    AlertNews news;
    const std::vector<Need> first{needOf(Need::Kind::Run, "run", "node-1 is silent.")};
    const std::vector<Need> second{needOf(Need::Kind::Run, "run", "node-2 is silent.")};
    EXPECT_EQ(news.take(first, kNight).size(), 1U);
    EXPECT_EQ(news.take(second, kNight + Seconds(1)).size(), 1U);
    EXPECT_TRUE(news.take({}, kNight + Seconds(2)).empty()) << "somebody resumed it";
    EXPECT_EQ(news.take(second, kNight + Seconds(3)).size(), 1U) << "and it has failed again";
}

TEST(AlertNews, ACertificateIsToldOnceAtEachReminderOverRestartsToo)
{
    const std::vector<Need> month{needOf(Need::Kind::Certificate, "ends/30")};
    const std::vector<Need> week{needOf(Need::Kind::Certificate, "ends/7")};
    AlertNews news;
    EXPECT_EQ(news.take(month, kNight).size(), 1U);
    AlertNews restarted(news.certificates());
    EXPECT_TRUE(restarted.take({}, kNight + hours(1)).empty()) << "nobody has looked yet";
    EXPECT_TRUE(restarted.take(month, kNight + hours(2)).empty());
    EXPECT_EQ(restarted.take(week, kNight + hours(24 * 23)).size(), 1U);
    (void)restarted.take({}, kNight + hours(24 * 200));
    EXPECT_TRUE(restarted.certificates().empty()) << "what was exchanged is forgotten";
}

} // namespace
} // namespace quorate::service
