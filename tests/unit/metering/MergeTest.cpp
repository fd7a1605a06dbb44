// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/Merge.h"

#include "tests/support/Test.h"

#include <random>

namespace quorate::metering {
namespace {

Session session(qint64 start, qint64 end, quint32 user = 1)
{
    Session one{.start = start, .end = end};
    one.names[field::User] = user;
    return one;
}

Sessions dayOf(const std::vector<Session>& all)
{
    Sessions sessions;
    for (const Session& each : all) {
        sessions.append(each);
    }
    return sessions;
}

std::vector<Session> list(const Sessions& sessions)
{
    std::vector<Session> all;
    for (std::size_t at = 0; at < sessions.size(); ++at) {
        all.push_back(sessions.at(at));
    }
    return all;
}

TEST(Merging, TakesNothingTwiceAndEndsWhatWasOpen)
{
    MergeCounts counts;
    const std::vector<Session> first{session(20, kNever), session(10, 15), session(10, 15),
                                     session(10, 15, 2), session(10, 12)};
    const Sessions once = merged(Sessions(), dayOf(first), counts);
    EXPECT_EQ(counts, (MergeCounts{.added = 4, .known = 1, .repeated = 1}));
    const Sessions twice = merged(once, dayOf(first), counts = {});
    EXPECT_EQ(counts, (MergeCounts{.known = 5, .repeated = 1}));
    EXPECT_EQ(list(twice), list(once));

    const Sessions ended = merged(once, dayOf({session(20, 30)}), counts = {});
    EXPECT_EQ(counts, (MergeCounts{.ended = 1}));
    EXPECT_EQ(list(ended).back(), session(20, 30));
    const Sessions older = merged(ended, dayOf(first), counts = {});
    EXPECT_EQ(list(older), list(ended)) << "an older file does not open it again";
    EXPECT_EQ(counts, (MergeCounts{.known = 5, .repeated = 1}));
}

/// In whatever pieces and order files come, the outcome is the same.
TEST(Merging, IsTheSameInEveryOrder)
{
    std::mt19937 chance(7);
    for (int round = 0; round < 200; ++round) {
        std::vector<Session> all;
        for (int at = 0; at < 12; ++at) {
            const qint64 start = qint64(chance() % 4);
            all.push_back(session(start, start + qint64(chance() % 3), quint32(chance() % 2)));
        }
        MergeCounts counts;
        const auto whole = list(merged(Sessions(), dayOf(all), counts));
        std::ranges::shuffle(all, chance);
        const auto middle = all.begin() + long(chance() % all.size());
        const Sessions half = merged(Sessions(), dayOf({all.begin(), middle}), counts);
        EXPECT_EQ(list(merged(half, dayOf({middle, all.end()}), counts)), whole) << round;
    }
}

TEST(Merging, KeepsColumnsWhole)
{
    std::mt19937_64 chance(3);
    std::vector<Session> all;
    Sessions sessions(1000);
    for (int at = 0; at < 500; ++at) {
        Session one{.start = 1000 + qint64(chance() % (quint64(1) << (at % 40)))};
        one.end = at % 7 == 0 ? kNever : one.start + qint64(chance() % (quint64(1) << (at % 45)));
        for (quint32& name : one.names) {
            name = at < 100 ? 0 : quint32(chance() % (quint64(1) << (at % 33)));
        }
        one.count = quint32(chance() % kCountMax);
        one.origin = Origin::fromBits(chance());
        all.push_back(one);
        sessions.append(one);
    }
    EXPECT_EQ(list(sessions), all);
    const QByteArray bytes = sessions.toBytes();
    EXPECT_EQ(list(Sessions::fromBytes(1000, bytes).value()), all);
    EXPECT_FALSE(Sessions::fromBytes(1000, QByteArrayView(bytes).chopped(1)));
    EXPECT_FALSE(Sessions::fromBytes(1000, bytes + 'x'));
    Sessions joined(500);
    joined.append(sessions);
    joined.append(sessions);
    EXPECT_EQ(joined.size(), 1000U);
    EXPECT_EQ(joined.at(777), all[277]);
}

TEST(Merging, EndsWhoIsNoLongerListed)
{
    MergeCounts counts;
    const Sessions stored = dayOf({session(10, kNever), session(20, kNever), session(5, 6)});
    const Sessions left =
        closed(stored, dayOf({session(20, kNever)}), {.seenAt = 60, .names = {true}}, counts);
    EXPECT_EQ(list(left), (std::vector{session(10, 60), session(20, kNever), session(5, 6)}));
    EXPECT_EQ(counts.ended, 1);
    EXPECT_EQ(list(closed(stored, Sessions(), {.seenAt = 60, .names = {false}}, counts)),
              list(stored))
        << "not its product";
}

TEST(Merging, LeavesOneOfASessionThatWasKeptTwice)
{
    MergeCounts counts;
    const Sessions twins = dayOf({session(10, 15), session(10, kNever)});
    EXPECT_EQ(list(closed(twins, Sessions(), {.seenAt = 60, .names = {true}}, counts)),
              (std::vector{session(10, 15)}));
}

} // namespace
} // namespace quorate::metering
