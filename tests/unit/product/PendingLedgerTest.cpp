// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/product/PendingLedger.h"

#include "core/base/Clock.h"
#include "core/product/PendingFixes.h"

#include <gtest/gtest.h>

namespace quorate::product {
namespace {

using std::chrono::days;

class PendingAges : public testing::Test {
protected:
    /// Reads the host's lines, which are separated by commas, and stores the ledger in between.
    HostUpdates read(int day, QString lines)
    {
        HostUpdates host = parseHostUpdates(NodeId{u"a"_s}, lines.replace(u',', u'\n'), true);
        m_now = m_start + days(day) + ourError;
        host.readAt = m_start + days(day) + hostError;
        host.indexedAt = host.indexedAt.value_or(m_now);
        PendingLedger ledger = PendingLedger::fromText(stored);
        ledger.record(host, m_now);
        stored = ledger.toText();
        host.pendingSince = ledger.pendingOn(host, m_now);
        return host;
    }
    /// The days for which ssl has had an update and a security fix pending; "-" for none.
    std::string ages(int day, const QString& lines)
    {
        const HostUpdates host = read(day, lines);
        const auto age = [this](std::optional<TimePoint> since) {
            return since ? std::to_string(std::chrono::floor<days>(m_now - *since).count()) : "-";
        };
        const PendingSince since = host.pendingSince.value(u"ssl"_s);
        return host.pendingSince.isEmpty() ? "-" : age(since.update) + ' ' + age(since.securityFix);
    }
    QString overdue(int day, const QString& lines)
    {
        const HostUpdates host = read(day, lines);
        return overdueText(missingFixes({host}), m_now).english();
    }

    const QString fix = u"installed=ssl 1,ready=ssl 1 2 security"_s;
    QString stored;
    days ourError{};
    days hostError{};

private:
    TimePoint m_start = ManualClock().now();
    TimePoint m_now;
};

TEST_F(PendingAges, ANewerOfferKeepsTheAgeUntilTheFixIsInstalled)
{
    EXPECT_EQ(ages(0, u"installed=ssl 1,ready=ssl 1 2"_s), "0 -");
    EXPECT_EQ(ages(2, u"installed=ssl 1,ready=ssl 1 3 security"_s), "2 0");
    EXPECT_EQ(ages(5, u"installed=ssl 1,held=ssl 1 10 security"_s), "5 3");
    EXPECT_EQ(ages(6, u"installed=ssl 2,ready=ssl 2 10 security"_s), "4 4");
    EXPECT_EQ(ages(7, u"installed=ssl 3,ready=ssl 3 10"_s), "2 -");
    EXPECT_EQ(ages(8, u"installed=ssl 3,ready=ssl 3 11 security"_s), "3 0");
    EXPECT_EQ(ages(9, u"installed=ssl 11,ready=ssl 11 12 security"_s), "0 0");
    EXPECT_EQ(ages(10, u"installed=ssl 12"_s), "-");
    EXPECT_EQ(stored, u"");
}

TEST_F(PendingAges, AListInDoubtNeitherResetsNorEndsIt)
{
    int day = 0;
    read(day, fix);
    const QString before = stored;
    for (const QString& lines :
         {u""_s, u"installed=ssl 1,stale=No route"_s, u"installed=ssl 1,indexed=1"_s,
          u"installed=ssl 2 partly,stale=No route"_s, u"installed=ssl 1,ready=ssl 1 2,indexed=1"_s,
          u"installed=ssl 1,ready=ssl 1 2,unclassified=ssl"_s, fix}) {
        day += 10;
        EXPECT_EQ(ages(day, lines), std::to_string(day) + ' ' + std::to_string(day));
        EXPECT_EQ(stored, before) << lines.toStdString();
    }
    EXPECT_EQ(ages(day, u"installed=ssl 2,stale=No route"_s), "-");
}

TEST_F(PendingAges, AnOfferMayVanishForAWeek)
{
    read(0, fix);
    EXPECT_EQ(ages(1, u"installed=ssl 1"_s), "-");
    EXPECT_EQ(ages(2, u""_s), "-");
    EXPECT_EQ(ages(8, fix), "8 8");
    read(9, u"installed=ssl 1"_s);
    EXPECT_EQ(ages(17, fix), "0 0");
}

TEST_F(PendingAges, OneWrongClockChangesNoAge)
{
    for (days* error : {&ourError, &hostError}) {
        for (const days by : {days(-20'000), days(-365), days(365), days(20'000)}) {
            for (const int wrongDay : {0, 5}) {
                stored.clear();
                for (const int day : {0, 5, 9}) {
                    *error = day == wrongDay ? by : days(0);
                    EXPECT_EQ(ages(day, fix), std::to_string(day) + ' ' + std::to_string(day))
                        << by.count() << " days on day " << wrongDay;
                }
            }
        }
    }
}

TEST_F(PendingAges, ACriticalFixIsOverdueSoonerAndFromItsOwnFirstDay)
{
    EXPECT_EQ(overdue(0, fix), u"");
    EXPECT_EQ(overdue(13, fix), u"");
    EXPECT_EQ(overdue(14, fix), u"The security fix for ssl has been pending for 14 days.");
    stored.clear();
    const QString critical = fix + u",advisory=ssl 2 RHSA-1 Critical"_s;
    read(0, fix);
    EXPECT_EQ(overdue(5, critical), u"");
    EXPECT_EQ(overdue(7, critical), u"");
    EXPECT_EQ(overdue(8, fix), u"The security fix for ssl has been pending for 8 days.");
    EXPECT_EQ(overdue(9, u"installed=ssl 2"_s), u"");
}

TEST_F(PendingAges, AnotherClusterOnTheHostPassesOnItsAges)
{
    read(0, fix);
    const PendingLedger theirs = PendingLedger::fromText(std::exchange(stored, u"x\n\n1 2 9 4"_s));
    EXPECT_EQ(ages(4, fix), "0 0");
    PendingLedger ours = PendingLedger::fromText(stored);
    ours.merge(theirs);
    stored = ours.toText();
    EXPECT_EQ(ages(6, fix), "6 6");
}

TEST(Advisories, AreThoseBetweenTheInstalledAndTheOfferedVersion)
{
    const HostUpdates host = parseHostUpdates({}, uR"(format=rpm
installed=ssl 1:1.9-1 @1700000000
ready=ssl 1:1.9-1 1:1.12-1 security
unclassified=ssl
advisory=ssl 1:1.9-1 OLD Critical
advisory=ssl 1:1.10-1 RHSA-2026:1 medium
advisory=ssl 1:1.11-1 RHSA-2026:2 Important
advisory=ssl 1:1.11-1 RHSA-2026:2 Important
advisory=ssl 1:1.12-1 FEDORA-3 None
advisory=ssl 1:1.13-1 LATER Critical
advisory=ssl 1:1.12-1 <b>x</b> Critical
cve=RHSA-2026:1 CVE-2026-1001 <i>
cve=RHSA-2026:2 CVE-2026-1002
cve=RHSA-2026:2 CVE-2026-1001)"_s,
                                              true);
    Fixes fixes;
    fixes.add(host, host.updates.front());
    EXPECT_EQ(fixes.text().english(), u"Security (important), 2 CVEs");
    EXPECT_EQ(english(fixes.advisoryLines()),
              (QStringList{u"RHSA-2026:2 (important): CVE-2026-1002, CVE-2026-1001"_s,
                           u"RHSA-2026:1 (moderate): CVE-2026-1001"_s, u"FEDORA-3 (not rated)"_s}));
    EXPECT_TRUE(host.unclassified.isEmpty());
}

} // namespace
} // namespace quorate::product
