// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/rollout/RolloutSamples.h"

#include <algorithm>

namespace quorate::rollout::sample {
namespace {

/// "t(a b) | p(c)": the waves, with the hosts that each member works on.
std::string layoutOf(const Rollout& rollout)
{
    QStringList waves;
    for (const Wave& wave : rollout.waves) {
        QStringList members;
        for (const Member& member : wave.members) {
            QStringList keys;
            for (const Host& host : member.hosts) {
                keys.append(host.key);
            }
            members.append(u"%1(%2)"_s.arg(member.name, keys.join(u' ')));
        }
        waves.append(members.join(u' '));
    }
    return waves.join(u" | ").toStdString();
}

QStringList reasonsOf(const Rollout& rollout)
{
    QStringList reasons;
    for (const Absentee& absent : rollout.absent) {
        reasons.append(absent.name + u": "_s + absent.reason.english());
    }
    return reasons;
}

QString untestedOf(const Rollout& rollout)
{
    const auto found = std::ranges::find(rollout.warnings, QString(kUntested), &Warning::id);
    return found == rollout.warnings.end() ? QString() : found->text.english().section(u": "_s, 1);
}

TEST(RolloutCompose, WavesAreTheEnvironments)
{
    const std::vector all{
        cluster("u", Environment::Untagged, "a"), cluster("p", Environment::Production, "b"),
        cluster("s", Environment::Staging, "c"), cluster("x", Environment::Practice, "d"),
        cluster("t", Environment::Test, "e")};
    const Rollout plan = arrange({.soak = 1h, .pauseBefore = {Environment::Production}}, all);
    EXPECT_EQ(layoutOf(plan), "t(e) | s(c) | p(b) u(a)");
    EXPECT_EQ(reasonsOf(plan),
              QStringList{u"x: A practice cluster takes part only in a rollout of its own"_s});
    EXPECT_EQ(plan.waves.at(1).soak, 1h);
    EXPECT_EQ(plan.waves.at(2).soak, 0h);
    EXPECT_EQ(layoutOf(arrange({.environments = {Environment::Practice}}, all)), "x(d)");
    EXPECT_EQ(
        layoutOf(arrange({.environments = {Environment::Practice, Environment::Production}}, all)),
        "p(b) u(a)");
}

TEST(RolloutCompose, TheFirstPracticeClusterThatTakesPartPlaysTestAndTheOthersProduction)
{
    using Environment::Practice, Environment::Production;
    const std::vector all{cluster("z", Practice, "a"), cluster("y", Practice, "b"),
                          cluster("x", Practice, "c"), cluster("real", Environment::Test, "d")};
    const Rollout plan = arrange({.environments = {Practice}, .pauseBefore = {Production}}, all);
    EXPECT_EQ(layoutOf(plan), "x(c) | y(b) z(a)");
    EXPECT_EQ(plan.waves.at(0).environment, Environment::Test);
    EXPECT_TRUE(plan.waves.at(1).needsApproval);
    EXPECT_EQ(layoutOf(arrange({.environments = {Practice}, .leftOut = {all.at(2).cluster}}, all)),
              "y(b) | z(a)");
}

TEST(RolloutCompose, AbsentClustersHaveTheirReasons)
{
    std::vector all{cluster("a", Environment::Test, "a"), cluster("b", Environment::Test, "b"),
                    cluster("c", Environment::Test, "c"), cluster("d", Environment::Staging, "d")};
    all.at(1).cannotTakePart = u"It is read-only"_s;
    all.at(2).system = u"galera"_s;
    const Rollout plan = arrange({.kind = Request::Kind::Upgrade,
                                  .system = u"etcd"_s,
                                  .environments = {Environment::Test},
                                  .leftOut = {{u"a"_s}}},
                                 all);
    EXPECT_EQ(reasonsOf(plan),
              (QStringList{u"a: It was left out"_s, u"b: It is read-only"_s,
                           u"c: It does not run etcd"_s, u"d: Its environment was not chosen"_s}));
    EXPECT_EQ(confirm(plan, {}, u"ann"_s, {}).error().code, u"no-clusters"_s);
    EXPECT_EQ(verdictOf(plan, {}, {}).severity, Severity::Error);
    EXPECT_EQ(untestedOf(planned({}, {})), QString());
}

TEST(RolloutCompose, ASharedHostGoesOnceInItsLatestWave)
{
    const std::vector all{cluster("t", Environment::Test, "a b"),
                          cluster("etcd", Environment::Production, "b c"),
                          cluster("orders", Environment::Production, "b c d")};
    const Rollout plan = arrange({}, all);
    EXPECT_EQ(layoutOf(plan), "t(a) | etcd() orders(b c d)");
    EXPECT_EQ(nameOf(plan.waves.at(1).members.at(1)).english(), u"orders, with etcd and t"_s);
    EXPECT_EQ(stateText(plan.waves.at(1).members.at(0)).english(), u"Its hosts go with orders"_s);
    EXPECT_EQ(layoutOf(arrange({.environments = {Environment::Production}}, all)),
              "etcd() orders(b c d)");
    EXPECT_EQ(layoutOf(arrange({.kind = Request::Kind::Upgrade, .system = u"etcd"_s}, all)),
              "t(a b) | etcd(b c) orders(b c d)");
}

TEST(RolloutCompose, AHostOfAClusterThatMustNotBeTouchedIsLeftOut)
{
    const std::vector all{cluster("t", Environment::Test, "a b"),
                          cluster("u", Environment::Test, "c"),
                          cluster("p", Environment::Production, "b c")};
    const Rollout onlyTest = arrange({.environments = {Environment::Test}}, all);
    EXPECT_EQ(layoutOf(onlyTest), "t(a)");
    ASSERT_EQ(onlyTest.warnings.size(), 1);
    EXPECT_EQ(onlyTest.warnings.at(0).text.english(),
              u"t: b is left out, because it is shared with p"_s);
    EXPECT_TRUE(confirm(onlyTest, {}, u"ann"_s, {}));
    EXPECT_EQ(reasonsOf(onlyTest).at(0),
              u"u: Its hosts are shared with p, which this rollout must not touch"_s);
    EXPECT_EQ(layoutOf(arrange({.leftOut = {{u"t"_s}}}, all)), "u() | p(c)");
    EXPECT_EQ(
        layoutOf(arrange({.environments = {Environment::Production}, .leftOut = {{u"t"_s}}}, all)),
        "p(c)");
}

TEST(RolloutCompose, AVersionIsTestedOnlyOnItsOwnRelease)
{
    std::vector all = testAndProduction();
    EXPECT_EQ(untestedOf(planned({}, all)), QString());
    EXPECT_EQ(untestedOf(planned({.environments = {Environment::Test}}, all)), QString());
    EXPECT_EQ(untestedOf(planned({.leftOut = {{u"t"_s}}}, all)), u"openssl 2 (debian 13)"_s);
    all.at(0).hosts.at(0).release = u"debian 12"_s;
    const Rollout plan = planned({}, all);
    EXPECT_EQ(untestedOf(plan), u"openssl 2 (debian 13)"_s);
    EXPECT_EQ(confirm(plan, {}, u"ann"_s, {}).error().code, u"warnings-not-accepted"_s);
    EXPECT_TRUE(versionsBefore(plan, 1, u"debian 13"_s, all).isEmpty());
}

TEST(RolloutCompose, AHostThatWaitsForProductionTestsOnlyWhatItRuns)
{
    std::vector all{cluster("t", Environment::Test, "a"),
                    cluster("p", Environment::Production, "a b")};
    EXPECT_EQ(untestedOf(planned({}, all)), u"openssl 2 (debian 13)"_s);
    all.at(0).hosts.at(0).installed[u"openssl"_s] = u"2"_s;
    EXPECT_EQ(untestedOf(planned({}, all)), QString());
}

TEST(RolloutCompose, OnlyWhatIsInstalledCounts)
{
    std::vector all{cluster("t", Environment::Test, "a b"),
                    cluster("p", Environment::Production, "c")};
    all.at(0).hosts.at(0).installed = {
        {u"old"_s, u"1"_s}, {u"openssl"_s, u"9"_s}, {u"held"_s, u"1"_s}};
    all.at(0).hosts.at(1).installed[u"curl"_s] = u"7"_s;
    Rollout plan = arrange({}, all);
    const PackageUpdate held{u"held"_s, u"1"_s, u"2"_s, false, PackageUpdate::State::Held};
    const PackageUpdate removed{u"old"_s, u"1"_s, u"-"_s};
    plan.waves.at(0).members.at(0).hosts.at(0).updates = {held, removed};
    plan.waves.at(0).members.at(0).hosts.at(1).updates = {{u"openssl"_s, u"1"_s, u"10"_s},
                                                          {u"curl"_s, u"7"_s, u"8"_s}};
    EXPECT_EQ(versionsBefore(plan, 1, u"debian 13"_s, all),
              (QMap<QString, QString>{
                  {u"curl"_s, u"8"_s}, {u"held"_s, u"1"_s}, {u"openssl"_s, u"10"_s}}));
    plan.waves.at(1).members.at(0).hosts.at(0).updates = {
        {u"held"_s, u"1"_s, u"2"_s}, {u"curl"_s, u"6"_s, u"7"_s}, {u"other"_s, u"1"_s, u"-"_s}};
    addUntested(plan, all);
    EXPECT_EQ(untestedOf(plan), u"curl 7 (debian 13) and held 2 (debian 13)"_s);
}

TEST(RolloutCompose, ALongListOfUntestedVersionsIsCut)
{
    const std::vector all{cluster("p", Environment::Production, "a")};
    Rollout plan = arrange({}, all);
    for (int at = 0; at < 11; ++at) {
        plan.waves.at(0).members.at(0).hosts.at(0).updates.push_back(
            {u"lib"_s, u"0"_s, QString::number(at)});
    }
    addUntested(plan, all);
    EXPECT_TRUE(untestedOf(plan).endsWith(u" and 3 more"));
}

TEST(RolloutCompose, AnUpgradeIsTestedByItsVersion)
{
    const auto untestedWith = [](const QString& onTest, bool isThereAlready) {
        Rollout plan =
            arrange({.kind = Request::Kind::Upgrade, .system = u"etcd"_s}, testAndProduction());
        plan.waves.at(0).members.at(0).to = onTest;
        plan.waves.at(1).members.at(0).to = u"3.6.1"_s;
        if (isThereAlready) {
            plan.waves.at(0).members.at(0).hosts.clear();
        }
        addUntested(plan, testAndProduction());
        return untestedOf(plan);
    };
    EXPECT_EQ(untestedWith(u"3.6.1"_s, false), QString());
    EXPECT_EQ(untestedWith(u"3.6.1"_s, true), QString());
    EXPECT_EQ(untestedWith(u"3.5.9"_s, false), u"3.6.1 (debian 13)"_s);
}

} // namespace
} // namespace quorate::rollout::sample
