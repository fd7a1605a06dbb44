// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/product/VersionOffers.h"

#include "tests/support/Test.h"

#include <QProcess>
#include <QRandomGenerator>
#include <QStandardPaths>

namespace quorate::product {
namespace {

/// Each argument is one host's "INSTALLED OFFERED…".
VersionOffer offerOfHosts(std::initializer_list<const char*> hosts)
{
    UpdateSurvey survey;
    for (const char* versions : hosts) {
        survey.push_back(
            parseHostUpdates(NodeId{QStringLiteral("host-%1").arg(survey.size() + 1)},
                             QLatin1String("component=db deb db ") + QLatin1String(versions),
                             /*hasSucceeded=*/true));
    }
    return versionOffers(survey).at(0);
}

std::string chosenFrom(const VersionOffer& offer, const char* wanted)
{
    const auto version = chooseVersion(offer, QLatin1String(wanted));
    return (version ? *version : version.error().code).toStdString();
}

TEST(VersionOffers, AVersionMeansItsNewestRevision)
{
    const VersionOffer offer =
        offerOfHosts({"1:3.5.1-1 1:3.5.16-10 1:3.5.16-9 1:3.5.1-2 1:3.50.0-1 1:3.4.9-1"});
    for (const auto& [wanted, expected] : {std::pair("3.5.16", "1:3.5.16-10"),
                                           {"3.5.16-9", "1:3.5.16-9"},
                                           {"v3.5.1", "1:3.5.1-2"},
                                           {"latest", "1:3.5.16-10"},
                                           {"3.5.16-1", "version-not-available"},
                                           {"3.5.16; id", "version-not-available"},
                                           {"3.4.9", "package-not-newer"}}) {
        EXPECT_EQ(chosenFrom(offer, wanted), expected) << wanted;
    }
    EXPECT_EQ(offer.beyondSeries(), QStringLiteral("1:3.50.0-1"));
}

TEST(VersionOffers, EveryHostMustHaveOrGetTheVersion)
{
    EXPECT_EQ(chosenFrom(offerOfHosts({"1.0-1 1.0-2", "1.0-1"}), "latest"),
              "version-not-available");
    EXPECT_EQ(chosenFrom(offerOfHosts({"1.0-1 1.0-2", "1.0-2"}), "latest"), "1.0-2");
    EXPECT_EQ(chosenFrom(offerOfHosts({"1.0-1 1.0-2", "?"}), "latest"), "updates-unknown");
}

TEST(VersionOffers, AVersionThatIsPassedOverNeedsItsNumber)
{
    const VersionOffer offer = offerOfHosts(
        {"3.5.15-1 3.5.16-1 3.5.17-1 3.5.20-1 3.5.21~rc1-1 3.6.0-0.rc1 3.7.1-1 3.5.30-1\n"
         "passed=3.5.20-1 priority\npassed=3.5.21~rc1-1 pre-release\n"
         "passed=3.6.0-0.rc1 pre-release\npassed=3.7.1-1 priority\npassed=3.5.30-1 pin",
         "3.5.15-1 3.5.16-1 3.5.17-1 3.5.20-1 3.5.21~rc1-1 3.6.0-0.rc1 3.7.1-1\n"
         "passed=3.5.17-1 pin"});
    for (const auto& [wanted, expected] : {std::pair("latest", "3.5.16-1"),
                                           {"3.5", "3.5.16-1"},
                                           {"3.5.17", "3.5.17-1"},
                                           {"3.5.20-1", "3.5.20-1"},
                                           {"3.5.21", "version-not-available"},
                                           {"3.5.21~rc1", "3.5.21~rc1-1"},
                                           {"3.6.0", "version-not-available"},
                                           {"3.7", "3.7.1-1"},
                                           {"3.5.30", "version-not-available"}}) {
        EXPECT_EQ(chosenFrom(offer, wanted), expected) << wanted;
    }
    EXPECT_EQ(offer.available, QStringList{QStringLiteral("3.5.16-1")});
    EXPECT_EQ(offer.sentence().english(), QStringLiteral("db 3.5.16-1 is available"));
    EXPECT_TRUE(offer.passedOverText().english().contains(
        u"db 3.5.17-1 is passed over, because a pin on host-2 keeps it out."));
}

TEST(VersionOffers, LatestNeverOverrulesAPin)
{
    for (const char* wanted : {"latest", "1.0"}) {
        EXPECT_EQ(chosenFrom(offerOfHosts({"1.0.1 1.0.2\npassed=1.0.2 pin", "1.0.1"}), wanted),
                  "1.0.1");
        EXPECT_EQ(chosenFrom(offerOfHosts({"1.0.1 1.0.2\npassed=1.0.2 pin", "1.0.2"}), wanted),
                  "version-not-available");
    }
}

TEST(VersionOffers, ARepositoryForOneSeriesIsNamedWhereTheNextIsMissing)
{
    const VersionOffer offer =
        offerOfHosts({"1.33.4-1 1.34.3-1\ntie=/etc/a.list:1", "1.33.4-1\ntie=/etc/b.list:7"});
    const auto cureFor = [&offer](const char* wanted) {
        return chooseVersion(offer, QLatin1String(wanted)).error().cure.english();
    };
    EXPECT_TRUE(cureFor("1.34.3").contains(u"1.33 to 1.34 in line 7 of /etc/b.list on host-2,"));
    EXPECT_FALSE(cureFor("1.33.9").contains(u"line"));
}

/// Sorts generated versions, and has a script confirm "LEFT -1|0 RIGHT" for each two neighbours.
void expectOrderConfirmed(PackageFormat format, const char* pieces, const char* judge)
{
    constexpr int kVersions = 300;
    QRandomGenerator random(1);
    const auto pick = [&random](const char* choices) {
        const QStringList all = QString::fromLatin1(choices).split(u'|');
        return all.at(random.bounded(int(all.size())));
    };
    QStringList versions(kVersions);
    for (QString& version : versions) {
        for (const char* part : {"1|1|0:1|2:1", pieces, pieces, "-1", pieces}) {
            version += pick(part);
        }
    }
    const auto isOlder = [format](const QString& left, const QString& right) {
        return std::is_lt(comparePackageVersions(format, left, right));
    };
    std::ranges::sort(versions, isOlder);
    QProcess shell;
    shell.start(
        QStringLiteral("sh"),
        {QStringLiteral("-c"),
         QStringLiteral("while read -r a order b; do %1 || echo $a $order $b; done; echo end")
             .arg(QLatin1String(judge))});
    for (int at = 1; at < kVersions; ++at) {
        shell.write(versions[at - 1].toLatin1()
                    + (isOlder(versions[at - 1], versions[at]) ? " -1 " : " 0 ")
                    + versions[at].toLatin1() + '\n');
    }
    shell.closeWriteChannel();
    ASSERT_TRUE(shell.waitForFinished(-1));
    EXPECT_EQ(shell.readAll().toStdString(), "end\n");
}

TEST(PackageVersions, AreInTheOrderOfDpkg)
{
    if (QStandardPaths::findExecutable(QStringLiteral("dpkg")).isEmpty()) {
        GTEST_SKIP() << "dpkg is not installed";
    }
    expectOrderConfirmed(PackageFormat::Deb,
                         "||.|.0|.01|.9|.10|~|~rc1|+b1|a|Z|-2|.99999999999999999999",
                         "dpkg --compare-versions $a $([ $order = 0 ] && echo eq || echo lt) $b");
}

TEST(PackageVersions, AreInTheOrderOfRpm)
{
    if (QStandardPaths::findExecutable(QStringLiteral("rpm")).isEmpty()) {
        GTEST_SKIP() << "rpm is not installed";
    }
    expectOrderConfirmed(
        PackageFormat::Rpm, "||.|.0|.01|.9|.10|~|~rc1|^|^git1|.el9_4|a|Z|.99999999999999999999",
        R"sh([ "$(rpm --eval "%{lua:print(rpm.vercmp('$a', '$b'))}")" = $order ])sh");
}

} // namespace
} // namespace quorate::product
