// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/Act.h"

#include "tests/support/Test.h"

#include <QSet>

using namespace quorate;

namespace {

/// One of each kind, with every field set.
const std::vector<Act>& allActs()
{
    static const std::vector<Act> acts{
        act::Drain{true, true, 30, 900},
        act::Resume{},
        act::Reboot{},
        act::Shutdown{},
        act::StagePackage{PackageId{QStringLiteral("mss-appliance-14.2.0")}},
        act::InstallPackage{PackageId{QStringLiteral("mss-appliance-14.2.0")}},
        act::LookForUpdates{},
        act::InstallUpdates{},
        act::TakeBackup{QStringLiteral("/var/backups")},
        act::ScaleCluster{},
        act::StartService{QStringLiteral("ssh")},
        act::StopService{QStringLiteral("ssh")},
        act::Manual{QStringLiteral("Unplug it"), QStringLiteral("Is it unplugged?")},
        act::Cordon{},
        act::Redeploy{QStringLiteral("shop"), QStringLiteral("deployment"), QStringLiteral("web")},
        act::SplitReplication{},
        act::RestoreReplication{},
        act::ClearLogs{},
        act::Command{.action = QStringLiteral("install"),
                     .run = {QStringLiteral("a \"$b\"\nc")},
                     .check = {QStringLiteral("GET https://$node/"), true},
                     .checkSeconds = 5,
                     .variables = {{QStringLiteral("b"), QStringLiteral("x y")}},
                     .isJob = false,
                     .installs = true,
                     .handsOver = true,
                     .restarts = act::Command::Restarts::Host,
                     .backup = QStringLiteral("db"),
                     .folder = QStringLiteral("/var/backups")},
    };
    return acts;
}

} // namespace

TEST(Act, TheListOfTheTestIsComplete)
{
    ASSERT_EQ(allActs().size(), std::variant_size_v<Act>);
    for (std::size_t index = 0; index < allActs().size(); ++index) {
        EXPECT_EQ(allActs()[index].index(), index);
    }
}

TEST(Act, EveryActSurvivesJson)
{
    for (const Act& value : allActs()) {
        const auto back = actFromJson(toJson(value));
        ASSERT_TRUE(back) << actName(value).toStdString() << ": "
                          << describe(back.error()).english().toStdString();
        EXPECT_EQ(*back, value) << actName(value).toStdString();
    }
}

TEST(Act, APlainDrainReadsAsEver)
{
    EXPECT_EQ(toJson(act::Drain{}),
              (QJsonObject{{QStringLiteral("act"), QStringLiteral("drain")}}));
    const auto plain = actFromJson(toJson(act::Drain{}));
    ASSERT_TRUE(plain);
    EXPECT_EQ(*plain, Act(act::Drain{}));
}

TEST(Act, ATitleNamesItsNodeAndLeavesNoPlaceholder)
{
    const QString node = QStringLiteral("node-2");
    EXPECT_EQ(actTitleOn(act::Resume{}, node).english(),
              QStringLiteral("Return node-2 to service"));
    for (const Act& value : everyAct()) {
        const ActInfo& info = infoOf(value);
        EXPECT_TRUE(info.scope != ActInfo::Scope::Node
                    || actTitleOn(value, node).english().contains(node))
            << info.name;
        for (const char* text : {info.title, info.titleOn, info.consequence, info.consequenceByHand,
                                 info.instructions, info.question}) {
            EXPECT_FALSE(actText(text, value, node).english().contains(u'{')) << text;
        }
    }
}

TEST(Act, NamesAndTitlesAreDistinct)
{
    QSet<QString> names;
    QSet<QString> titles;
    for (const Act& value : allActs()) {
        EXPECT_FALSE(actName(value).isEmpty());
        EXPECT_FALSE(actTitle(value).isEmpty());
        names.insert(actName(value));
        titles.insert(actTitle(value).english());
    }
    EXPECT_EQ(names.size(), static_cast<qsizetype>(allActs().size()));
    EXPECT_EQ(titles.size(), static_cast<qsizetype>(allActs().size()));
}

TEST(Act, TheGateIsAskedBeforeTheseAndNoOthers)
{
    QStringList away;
    for (const Act& value : allActs()) {
        if (takesVoterAway(value)) {
            away.append(actName(value));
        }
    }
    EXPECT_EQ(away, (QStringList{QStringLiteral("drain"), QStringLiteral("reboot"),
                                 QStringLiteral("shutdown"), QStringLiteral("install-package"),
                                 QStringLiteral("install-updates"), QStringLiteral("run")}));
}

TEST(Act, StoppingWhatUsersWorkWithTakesTheNodeAwayFromThem)
{
    EXPECT_TRUE(takesVoterAway(act::StopService{QStringLiteral("mss-server")}));
    EXPECT_TRUE(takesVoterAway(act::StopService{QStringLiteral("never heard of")}));
    EXPECT_FALSE(takesVoterAway(act::StopService{QStringLiteral("ssh")}));
    EXPECT_FALSE(takesVoterAway(act::StartService{QStringLiteral("mss-server")}));
}

TEST(Act, TheseAreNeverSentTwice)
{
    QStringList once;
    for (const Act& value : allActs()) {
        if (!isRepeatable(value)) {
            once.append(actName(value));
        }
    }
    EXPECT_EQ(once,
              (QStringList{QStringLiteral("reboot"), QStringLiteral("shutdown"),
                           QStringLiteral("install-package"), QStringLiteral("install-updates"),
                           QStringLiteral("scale-cluster"), QStringLiteral("manual"),
                           QStringLiteral("redeploy"), QStringLiteral("run")}));
}

TEST(Act, WhatIsNotAnActIsRefused)
{
    const auto unknown =
        actFromJson(QJsonObject{{QStringLiteral("act"), QStringLiteral("explode")}});
    ASSERT_FALSE(unknown);
    EXPECT_TRUE(unknown.error().message.english().contains(QStringLiteral("\"act\"")));
    EXPECT_FALSE(actFromJson(QJsonObject{}));
    EXPECT_FALSE(actFromJson(QJsonObject{{QStringLiteral("act"), 7}}));
    for (const int seconds : {-1, 86'401}) {
        EXPECT_FALSE(actFromJson(QJsonObject{{QStringLiteral("act"), QStringLiteral("drain")},
                                             {QStringLiteral("limitSeconds"), seconds}}));
    }
    for (const char* name : {"redeploy", "stage-package", "install-package", "start-service",
                             "stop-service", "manual"}) {
        EXPECT_FALSE(actFromJson(QJsonObject{{QStringLiteral("act"), QLatin1String(name)}}))
            << name << " without its field";
    }
}

TEST(Act, AnActionHasTheTraitsOfItsDefinition)
{
    const act::Command gate{.takesNodeAway = false, .repeatable = true};
    EXPECT_FALSE(takesVoterAway(gate));
    EXPECT_TRUE(isRepeatable(gate));
    EXPECT_FALSE(act::Command().setTraits({QStringLiteral("harmless")}));
}

TEST(Act, AnActionGetsOnlyTheVariablesThatItMentions)
{
    act::Command command{.run = {QStringLiteral("ls \"$package_dir\" port")},
                         .check = {QStringLiteral("ping ${node}")}};
    const Variables used{{QStringLiteral("package_dir"), QStringLiteral("p")},
                         {QStringLiteral("node"), QStringLiteral("n")}};
    Variables all = used;
    all[QStringLiteral("package")] = all[QStringLiteral("port")] = QStringLiteral("unused");
    command.bind(all);
    EXPECT_EQ(command.variables, used);
}
