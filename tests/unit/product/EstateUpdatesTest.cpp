// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/product/EstateUpdates.h"

#include "core/base/Clock.h"

#include <QRandomGenerator>

#include <gtest/gtest.h>

#include <set>

namespace quorate::product {
namespace {

class EstateOfUpdates : public testing::Test {
protected:
    /// Each host is given by its lines, with commas between them. They run Debian 13 by default.
    EstateCluster& add(const QString& name, Environment environment, const QStringList& hosts)
    {
        EstateCluster& cluster =
            clusters.emplace_back(ClusterId{name}, name, u"demo"_s, environment);
        for (QString lines : hosts) {
            HostUpdates& host = cluster.hosts.emplace_back(parseHostUpdates(
                NodeId{name + QString::number(cluster.hosts.size())},
                u"os=Debian 13.1\nreboot=\n"_s + lines.replace(u',', u'\n'), true));
            host.indexedAt = host.indexedAt.value_or(now);
        }
        return cluster;
    }
    [[nodiscard]] EstateUpdates estate() const { return estateUpdates(clusters, now); }
    [[nodiscard]] QString sentence() const
    {
        return Text::join({estate().headline, estate().detail}, " ").english();
    }
    /// What a test cluster of these hosts has of the version that is pending in production.
    Presence onTest(const QStringList& hosts)
    {
        clusters.clear();
        add(u"live"_s, Environment::Production, {fix});
        add(u"test"_s, Environment::Test, hosts);
        const EstateUpdates all = estate();
        return std::ranges::find(all.packages, u"2"_s, &PackageRow::version)->cells.front();
    }

    const QString fix = u"installed=ssl 1,ready=ssl 1 2 security"_s;
    const TimePoint now = ManualClock().now();
    std::vector<EstateCluster> clusters;
};

TEST_F(EstateOfUpdates, ACellSaysWhatTheEnvironmentHas)
{
    const QString has = u"installed=ssl 2 @1700000000"_s;
    for (const auto& [hosts, text] : std::vector<std::pair<QStringList, QString>>{
             {{has, u"installed=other 1"_s}, u"Runs"_s},
             {{has, u"os=Debian 12,installed=ssl 0.9"_s}, u"Runs"_s},
             {{has + u",reboot=Kernel,booted=1700000001"_s}, u"Runs"_s},
             {{has + u",reboot=Kernel,booted=1699999999"_s}, u"Installed, awaits a restart"_s},
             {{has, u"installed=ssl 1"_s}, u"Runs on 1 of 2"_s},
             {{has, u""_s}, u"Runs on 1 of 2, 1 unknown"_s},
             {{has, fix, fix, u""_s}, u"2 hosts, 1 unknown"_s},
             {{u"installed=ssl 2 partly"_s}, u"Unknown"_s},
             {{u"installed=other 1"_s, u""_s}, u"Unknown"_s},
             {{u"installed=ssl 1,ready=ssl 1 1.5"_s}, u"Has 1"_s},
             {{u"os=Debian 13.2,installed=ssl 10"_s}, u"Has 10"_s},
             {{u"os=Ubuntu 26.04,installed=ssl 3"_s}, u"Another release: 3"_s},
             {{u"installed=other 1"_s}, u"Not installed"_s}}) {
        EXPECT_EQ(onTest(hosts).text().english(), text) << hosts.join(u" | ").toStdString();
    }
    EXPECT_EQ(onTest({u"installed=ssl 10"_s}).state, Presence::State::Newer);
    EXPECT_EQ(onTest({has, u"installed=ssl 2 @1700000500"_s}).since,
              TimePoint(Seconds(1700000500)));
    for (const QString& time : {u""_s, u"60"_s, u"4000000000"_s}) {
        EXPECT_EQ(onTest({has, u"installed=ssl 2 @"_s + time}).since, std::nullopt);
    }
}

TEST_F(EstateOfUpdates, TheHeadlineNeverCallsAnUnknownGood)
{
    add(u"box"_s, Environment::Production, {}).notCovered = u"An appliance."_s;
    EXPECT_EQ(estate().verdict, EstateUpdates::Verdict::NothingCovered);
    add(u"a"_s, Environment::Test, {u"installed=ssl 2"_s});
    EXPECT_EQ(sentence(), u"All hosts that are covered are up to date.");
    add(u"stream"_s, Environment::Test, {u"installed=x 1,ready=x 1 2,unclassified=x"_s});
    EXPECT_EQ(estate().clusters.front().securityText().english(), u"Unknown");
    EXPECT_EQ(english(estate().packages.front().notes()), QStringList{u"May be a security fix"_s});
    add(u"old"_s, Environment::Test, {u"installed=ssl 1,indexed=1"_s});
    EXPECT_EQ(estate().verdict, EstateUpdates::Verdict::Unknown);
    add(u"live"_s, Environment::Untagged, {fix}).hosts.front().pendingSince[u"ssl"_s] = {
        now - std::chrono::days(40), now - std::chrono::days(23)};
    EXPECT_EQ(sentence(), u"1 cluster lacks security fixes. The oldest has been pending for 23 "
                          "days. The updates of 1 host are not known. The repository of 1 update "
                          "does not say whether it is a security fix.");
    EXPECT_TRUE(estate().clusters.front().isOverdue);
}

TEST_F(EstateOfUpdates, ASharedHostHasTheLatestListAndEveryExclusion)
{
    add(u"db"_s, Environment::Production, {fix}).machines[NodeId{u"db0"_s}] = u"m"_s;
    add(u"kv"_s, Environment::Production, {fix}).machines[NodeId{u"kv0"_s}] = u"m"_s;
    clusters.back().excluded = {u"ss?"_s};
    const PackageRow row = estate().packages.front();
    EXPECT_EQ(row.hosts, 1);
    EXPECT_EQ(english(row.notes()), (QStringList{u"Security"_s, u"Excluded on kv"_s}));
    EXPECT_TRUE(row.installable.empty());
    EXPECT_EQ(estate().headline.english(), u"2 clusters lack security fixes.");
    clusters.back().hosts.front().updates.clear();
    clusters.back().hosts.front().readAt = now;
    EXPECT_EQ(sentence(), u"All hosts are up to date.");
}

TEST_F(EstateOfUpdates, AProductRunsOnlyOnceItsServiceHasTheVersion)
{
    const auto cells = [this](std::size_t row) {
        QStringList texts{estate().products.at(row).name().english()};
        for (const Presence& cell : estate().products.at(row).cells) {
            texts.append(ProductRow::cellText(cell).english());
        }
        return texts.join(u" | ");
    };
    add(u"test"_s, Environment::Test, {u"installed=pg 17.8-1"_s});
    add(u"next"_s, Environment::Staging, {u"installed=pg 17.7-1"_s});
    add(u"live"_s, Environment::Production, {u"installed=pg 17.7-1"_s});
    for (EstateCluster& cluster : clusters) {
        HostUpdates& host = cluster.hosts.front();
        host.packages = {{.component = {.id = u"pg"_s, .seriesNumbers = 1},
                          .name = u"pg"_s,
                          .installed = host.installed[u"pg"_s]}};
    }
    clusters.back().hosts.front().packages.front().offered = {u"17.8-1"_s};
    clusters.back().hosts.front().packages.front().newerSeries = {u"18"_s};
    EXPECT_EQ(cells(0), u"pg 17.8-1 | Runs | Has 17.7-1 | live has 17.7-1");
    EXPECT_EQ(cells(1), u"pg 18 | Has 17.8 | Has 17.7 | live has 17.7");
    clusters.front().running[{NodeId{u"test0"_s}, u"pg"_s}] = u"17.7"_s;
    clusters.at(1).system = u"other"_s;
    EXPECT_EQ(cells(0),
              u"pg 17.8-1 | Installed, awaits a restart | Not installed | live has 17.7-1");
}

/// Machines of two releases, each with some of four packages in some version.
class GeneratedEstate : public EstateOfUpdates {
protected:
    struct Machine {
        bool answers = true;
        std::map<QString, QString> installed{};
        std::map<QString, QString> offered{};
        QString lines{};
        std::set<Environment> environments{};
    };

    Machine newMachine()
    {
        const int release = m_random.bounded(12, 14);
        Machine machine{.answers = m_random.bounded(8) > 0};
        QStringList lines{u"os=Debian %1"_s.arg(release), u"installed=base 1"_s};
        for (const QString& name : u"a b c d"_s.split(u' ')) {
            const int has = m_random.bounded(4);
            const int gets = m_random.bounded(4);
            const auto version = [release](int number) {
                return u"%1+deb%2"_s.arg(number).arg(release);
            };
            if (has > 0 && machine.answers) {
                machine.installed[name] = version(has);
                lines.append(u"installed=%1 %2"_s.arg(name, version(has)));
            }
            if (has > 0 && gets > has && machine.answers) {
                machine.offered[name] = version(gets);
                lines.append(u"ready=%1 %2 %3"_s.arg(name, version(has), version(gets)));
            }
        }
        machine.lines = machine.answers ? lines.join(u',') : QString();
        return machine;
    }
    void generate()
    {
        clusters.clear();
        machines.clear();
        for (int number = m_random.bounded(1, 7); number > 0; --number) {
            const auto environment = Environment(m_random.bounded(5));
            const std::set<int> own{m_random.bounded(9), m_random.bounded(9), m_random.bounded(9)};
            QStringList hosts;
            for (const int at : own) {
                Machine& machine = machines.try_emplace(at, newMachine()).first->second;
                machine.environments.insert(environment);
                hosts.append(machine.lines);
            }
            EstateCluster& cluster = add(u"c%1-"_s.arg(number), environment, hosts);
            for (const int at : own) {
                const NodeId node = cluster.hosts.at(cluster.machines.size()).node;
                cluster.machines[node] = QString::number(at);
            }
        }
    }
    void expectTrue(const PackageRow& row, Environment environment, const Presence& cell)
    {
        Presence expected;
        qsizetype having = 0;
        for (auto [at, machine] : machines) {
            if (machine.environments.contains(environment)) {
                expected.pending += machine.offered[row.package] == row.version ? 1 : 0;
                expected.running += machine.installed[row.package] == row.version ? 1 : 0;
                expected.unknown += machine.answers ? 0 : 1;
                having += machine.installed[row.package].isEmpty() ? 0 : 1;
            }
        }
        EXPECT_EQ(std::tie(cell.pending, cell.running, cell.unknown),
                  std::tie(expected.pending, expected.running, expected.unknown));
        EXPECT_EQ(cell.pending + cell.running + cell.older + cell.newer + cell.otherRelease,
                  having);
        EXPECT_EQ(cell.state == Presence::State::Runs,
                  cell.running > 0 && cell.running + cell.otherRelease == having
                      && cell.unknown == 0);
        EXPECT_EQ(cell.state == Presence::State::NotInstalled, having + cell.unknown == 0);
    }

    std::map<int, Machine> machines;

private:
    QRandomGenerator m_random{1};
};

TEST_F(GeneratedEstate, EveryMachineCountsOnceAndNoCellClaimsTooMuch)
{
    for (int round = 0; round < 200 && !HasFailure(); ++round) {
        SCOPED_TRACE(round);
        generate();
        const EstateUpdates all = estate();
        qsizetype pending = 0;
        qsizetype silent = 0;
        for (const auto& [at, machine] : machines) {
            pending += std::ssize(machine.offered);
            silent += machine.answers ? 0 : 1;
        }
        for (const PackageRow& row : all.packages) {
            pending -= row.hosts;
            for (std::size_t column = 0; column < all.environments.size(); ++column) {
                expectTrue(row, all.environments[column], row.cells.at(column));
            }
        }
        EXPECT_EQ(pending, 0);
        EXPECT_EQ(std::ssize(all.unknownHosts), silent);
        EXPECT_EQ(all.verdict == EstateUpdates::Verdict::UpToDate,
                  silent == 0 && all.packages.empty());
    }
}

} // namespace
} // namespace quorate::product
