// SPDX-License-Identifier: GPL-3.0-or-later
// Two clusters of one name: the command line never takes the first one. Nobody answers here.
#include "core/service/cluster/Account.h"
#include "core/store/Store.h"
#include "tests/integration/ctl/Ctl.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"

#include <QJsonArray>

namespace quorate::ctltest {
using test::text;
namespace {

class CtlSameName : public ::testing::Test {
protected:
    void SetUp() override
    {
        const ManualClock clock(TimePoint(Millis(1'800'000'000'000)));
        const auto store = store::Store::open(folder.path(text("quorate.db")), clock);
        ASSERT_TRUE(store) << describe(store.error()).english().toStdString();
        for (const char* address : {"https://127.0.0.1:1", "https://127.0.0.1:2"}) {
            store::ClusterProfile profile;
            profile.file.name = text("gateway");
            profile.file.platform = text("nodeadmin");
            profile.file.nodes = {{NodeId{text("node-1")}, text("node-1"), QUrl(text(address))}};
            profile.id = service::clusterIdOf(profile.file);
            ASSERT_TRUE((*store)->clusters().saveProfile(profile));
            ids.append(profile.id.value);
        }
    }
    Said call(const QStringList& words)
    {
        return saidOf(test::runProgram(
            Ctl::program(), words + QStringList{text("--json"), text("--home"), folder.path({})},
            Seconds(60)));
    }

    test::TempDir folder;
    QStringList ids;
};

TEST_F(CtlSameName, isRefusedWithTheChoices)
{
    const QStringList reboot{text("node"), text("reboot"), text("node-1"), text("--yes")};
    const QStringList named{text("--cluster"), text("gateway")};
    for (const QStringList& words :
         {reboot + named, QStringList{text("cluster"), text("read-only"), text("off")} + named,
          QStringList{text("clusters"), text("remove"), text("gateway")},
          QStringList{text("connect"), text("gateway")},
          QStringList{text("run"), text("cancel")} + named}) {
        const Said said = call(words);
        EXPECT_NE(said.exitCode, 0) << words.join(u' ').toStdString();
        EXPECT_EQ(said.error(), text("several-clusters")) << said.errors.toStdString();
        for (const QString& id : ids) {
            EXPECT_TRUE(said.error("message").contains(id)) << said.errors.toStdString();
        }
    }
}

TEST_F(CtlSameName, isToldApartByTheId)
{
    const Said said =
        call({text("cluster"), text("environment"), text("test"), text("--cluster"), ids.at(1)});
    EXPECT_EQ(said.exitCode, 0) << said.errors.toStdString();
    const QJsonArray known = call({text("clusters")}).last().value(text("clusters")).toArray();
    ASSERT_EQ(known.size(), 2);
    EXPECT_EQ(known[0][text("environment")].toString(), text("untagged"));
    EXPECT_EQ(known[1][text("environment")].toString(), text("test"));
    EXPECT_EQ(call({text("clusters"), text("remove"), ids.at(0)}).exitCode, 0);
    EXPECT_EQ(call({text("cluster"), text("environment"), text("--cluster"), text("gateway")})
                  .last()
                  .value(text("environment"))
                  .toString(),
              text("test"))
        << "the only one of that name now";
}

TEST_F(CtlSameName, anUnknownEnvironmentOrReserveIsRefused)
{
    const Said said =
        call({text("cluster"), text("environment"), text("prod"), text("--cluster"), ids.at(0)});
    EXPECT_EQ(said.exitCode, 2);
    EXPECT_EQ(said.error(), text("usage"));
    const Said reserve = call({text("plan"), text("--procedure"), text("any"), text("--reserve"),
                               text("two"), text("--cluster"), ids.at(0)});
    EXPECT_EQ(reserve.exitCode, 2) << "not planned without a reserve";
}

} // namespace
} // namespace quorate::ctltest
