// SPDX-License-Identifier: GPL-3.0-or-later
// Products and services of a real practice cluster, through the program that operators use.
#include "tests/support/Test.h"

#include "app/sandbox/Authority.h"
#include "tests/integration/ctl/Ctl.h"

#include <QFile>
#include <QJsonArray>

namespace quorate::ctltest {
namespace {

using test::text;

class CtlProduct : public testing::Test {
protected:
    void SetUp() override { ASSERT_TRUE(cluster.isUp()); }
    Said run(const char* words, const QStringList& more = {})
    {
        return ctl.run(test::text(words).split(QLatin1Char(' ')) + more);
    }
    /// Writes one; its path.
    QString activation(const char* product, const char* version, const QStringList& more = {})
    {
        const auto made = cluster.run(QStringList{test::text("activation"), test::text("--product"),
                                                  test::text(product), test::text("--version"),
                                                  test::text(version), test::text("-o"),
                                                  cluster.temporary().path()}
                                      + more);
        EXPECT_EQ(made.exitCode, 0) << made.errors.toStdString();
        return QString::fromUtf8(made.output).trimmed();
    }
    /// The files of a node.
    QStringList filesOf(int node)
    {
        QStringList files;
        for (const QJsonValue& item : cluster.node(node)
                                          .get(test::text("/products"))
                                          .json()
                                          .value(test::text("items"))
                                          .toArray()) {
            files.append(item.toObject().value(test::text("id")).toString());
        }
        return files;
    }
    PracticeCluster cluster;
    Ctl ctl{cluster};
};

TEST_F(CtlProduct, ANewVersionGoesToAllNodesAndTheObsoleteOneGoesAway)
{
    EXPECT_EQ(run("product compare").last().value(test::text("alike")).toBool(), true);
    const QString file = activation("host_access_for_the_cloud", "14.2.0");
    const QString renamed = cluster.temporary().path() + test::text("/download (1).jaw");
    ASSERT_TRUE(QFile::copy(file, renamed));
    EXPECT_TRUE(cluster.temporary()
                    .read(test::text("download (1).jaw"))
                    .contains("Host Access for the Cloud"));
    const Said added = run("product add", {renamed, test::text("--yes")});
    EXPECT_EQ(added.exitCode, 0) << added.output.toStdString();
    EXPECT_EQ(added.last().value(test::text("steps")).toInt(), 3);
    EXPECT_TRUE(filesOf(3).contains(test::text("activation.host_access_for_the_cloud-14.2.0.jaw")));
    EXPECT_EQ(run("product add", {file, test::text("--yes")}).error(),
              test::text("activation-refused"));

    const Said parity = run("product compare");
    EXPECT_EQ(parity.exitCode, 1) << "the older files are obsolete";
    EXPECT_EQ(run("product compare", {test::text("--mend"), test::text("--yes")}).exitCode, 0);
    EXPECT_FALSE(
        filesOf(1).contains(test::text("activation.host_access_for_the_cloud-14.1.0.jaw")));
    EXPECT_TRUE(QFile::exists(
        ctl.home() + test::text("/activations/activation.host_access_for_the_cloud-14.1.0.jaw")))
        << "the way back";
    EXPECT_EQ(run("product compare").exitCode, 0);
}

TEST_F(CtlProduct, AnInstallationCanRemoveWhatItSupersedes)
{
    const QString old = text("activation.host_access_for_the_cloud-14.1.0.jaw");
    const Said added = run("product add --remove-obsolete --yes",
                           {activation("host_access_for_the_cloud", "14.2.0")});
    EXPECT_EQ(added.exitCode, 0) << added.output.toStdString();
    EXPECT_FALSE(filesOf(3).contains(old));
    EXPECT_TRUE(QFile::exists(ctl.home() + text("/activations/") + old));
    EXPECT_EQ(run("product list").last().value(u"sentence").toString(),
              text("3 products are the same on every node."));
}

TEST_F(CtlProduct, WhatOneNodeLacksIsCopiedFromAnother)
{
    const QString file = test::text("activation.automated_signon_for_mainframe-14.1.0.jaw");
    EXPECT_EQ(run("product remove",
                  {file, test::text("--nodes"), test::text("node-2"), test::text("--yes")})
                  .exitCode,
              0);
    EXPECT_FALSE(filesOf(2).contains(file));
    const Said parity = run("product compare");
    EXPECT_EQ(parity.last().value(test::text("mends")).toArray().size(), 1);
    EXPECT_EQ(run("product compare", {test::text("--mend"), test::text("--yes")}).exitCode, 0);
    EXPECT_TRUE(filesOf(2).contains(file));
    QStringList words =
        QStringList{test::text("product"), test::text("remove"), file} + ctl.options();
    words.removeAll(test::text("--json"));
    EXPECT_TRUE(test::runProgram(Ctl::program(), words)
                    .output.contains("will stop on node-1, node-2 and node-3."));
    cluster.power(3, "off");
    EXPECT_EQ(run("product list").exitCode, 1) << "nobody knows whether they are alike";
}

TEST_F(CtlProduct, WhomOneNodeTrustsTheOthersAreLetTrust)
{
    const auto other = sandbox::makeAuthority(test::text("Branch CA"));
    ASSERT_TRUE(other);
    const QJsonArray pem{QString::fromLatin1(other->certificatePem())};
    ASSERT_EQ(
        cluster.node(2)
            .act("POST", test::text("/certificates/trusted"), {{test::text("certificates"), pem}})
            .status,
        200);
    const Said parity = run("product compare");
    EXPECT_EQ(parity.exitCode, 1);
    EXPECT_EQ(parity.last().value(test::text("mends")).toArray().size(), 2);
    EXPECT_TRUE(parity.output.contains("node-1 does not trust Branch CA"));
    EXPECT_EQ(run("product compare", {test::text("--mend"), test::text("--yes")}).exitCode, 0);
    EXPECT_EQ(run("product compare").exitCode, 0);
}

TEST_F(CtlProduct, NodesRefuseWhatTheProductRefuses)
{
    const auto code = [this](const QString& path) {
        QFile file(path);
        EXPECT_TRUE(file.open(QIODevice::ReadOnly));
        const QJsonObject one{
            {test::text("name"), path.section(QLatin1Char('/'), -1)},
            {test::text("content"), QString::fromLatin1(file.readAll().toBase64())}};
        return cluster.node(1)
            .act("POST", test::text("/products"), {{test::text("files"), QJsonArray{one}}})
            .code();
    };
    EXPECT_EQ(code(activation("x", "1.0.0", {test::text("--damaged")})),
              test::text("activation-damaged"));
    EXPECT_EQ(code(activation("x", "1.0.0", {test::text("--system"), test::text("cm")})),
              test::text("activation-foreign"));
    EXPECT_EQ(code(activation("x", "1.0.0", {test::text("--until"), test::text("2020-01-01")})),
              test::text("activation-expired"));
    EXPECT_EQ(code(activation("host_access_for_the_cloud", "14.0.0")),
              test::text("activation-older"));
    EXPECT_EQ(code(activation("host_access_for_the_cloud", "14.1.0")),
              test::text("activation-known"));
    const QString base = test::text("/products/activation.%1-14.1.0.jaw");
    cluster.node(1).follow(
        cluster.node(1).act("DELETE", base.arg(test::text("host_access_for_the_cloud"))));
    EXPECT_EQ(cluster.node(1)
                  .act("DELETE", base.arg(test::text("management_and_security_server")))
                  .code(),
              test::text("base-product-needed"));
}

TEST_F(CtlProduct, APropertyHoldsForAllNodesAndIsReadAfterTheRedeploy)
{
    const QString timeout = test::text("session.timeout.minutes=45");
    EXPECT_EQ(run("service set", {test::text("session-server"),
                                  test::text("session.timeout.minutes=soon"), test::text("--yes")})
                  .error(),
              test::text("property-invalid"));
    const Said tried =
        run("service set", {test::text("session-server"), timeout, test::text("--dry-run")});
    EXPECT_EQ(tried.last().value(test::text("result")).toString(), test::text("would-do"));
    EXPECT_EQ(
        run("service set", {test::text("session-server"), timeout, test::text("--yes")}).exitCode,
        0);
    const auto outdated = [this] {
        return run("service list").output.contains("use the old properties");
    };
    EXPECT_TRUE(outdated());
    EXPECT_EQ(run("service list").last().value(u"sentence").toString(),
              text("session-server uses its old properties until it is redeployed."));
    EXPECT_EQ(run("service redeploy", {test::text("session-server"), test::text("--yes")})
                  .last()
                  .value(test::text("steps"))
                  .toInt(),
              3);
    EXPECT_FALSE(outdated());
    EXPECT_TRUE(run("service logs", {test::text("session-server")})
                    .output.contains("restarted with the current properties"));
}

TEST_F(CtlProduct, ANodeThatIsDownStillCountsInTheServiceList)
{
    cluster.power(3, "off");
    const QJsonValue service = run("service list").last().value(u"workloads")[0];
    EXPECT_EQ(service[u"ready"].toInt(), 2);
    EXPECT_EQ(service[u"wanted"].toInt(), 3);
    EXPECT_EQ(service[u"progress"].toString(), text("No response from node-3"));
}

TEST(CtlRedeploy, ANodeThatFailsMeanwhileIsNamedFirst)
{
    PracticeCluster cluster(text("mss"), 3, 15); // slow enough to fail a node during the first step
    ASSERT_TRUE(cluster.isUp());
    Ctl ctl(cluster);
    const QStringList redeploy = text("service redeploy session-server").split(u' ');
    QStringList words = redeploy + ctl.options();
    words.removeAll(text("--json"));
    const QString preview = QString::fromUtf8(test::runProgram(Ctl::program(), words).output);
    const QStringList order = preview.split(text("redeploy → node-"));
    ASSERT_EQ(order.size(), 4) << preview.toStdString();
    const int first = order[1].front().digitValue();
    const int second = order[2].front().digitValue();
    Followed running(ctl, redeploy + QStringList{text("--yes")});
    ASSERT_TRUE(sandboxtest::eventually([&] {
        return !cluster.node(first)
                    .get(text("/operations"))
                    .json()
                    .value(u"items")
                    .toArray()
                    .empty();
    }));
    cluster.power(second, "off");
    const Said said = running.end();
    EXPECT_EQ(said.error(), text("gate-refused"));
    EXPECT_EQ(said.error("message"), text("node-%1 is not responding").arg(second));
}

TEST_F(CtlProduct, TheLogsOfOneNodeAreClearedAfterAYes)
{
    const auto linesOf = [this](int node) {
        return cluster.node(node)
            .get(test::text("/services/session-server/logs"))
            .json()
            .value(test::text("items"))
            .toArray()
            .size();
    };
    ASSERT_GT(linesOf(1), 0);
    EXPECT_EQ(run("node clear-logs node-1").exitCode, 2) << "nobody can be asked";
    EXPECT_GT(linesOf(1), 0);
    const Said cleared = run("node clear-logs node-1 --yes --confirm node-1");
    EXPECT_EQ(cleared.exitCode, 0) << cleared.output.toStdString();
    EXPECT_EQ(linesOf(1), 0);
    EXPECT_GT(linesOf(2), 0);
}

TEST_F(CtlProduct, BehindAWebServerTheServicesKnowItsAddress)
{
    EXPECT_EQ(run("service front", {test::text("web.example.com")}).error(),
              test::text("bad-address"));
    // A node stands for the web server: by its address it shows a certificate of its own.
    const QString web = test::text("https://127.0.0.1:%1").arg(cluster.node(2).port());
    const Said looked = run("service front", {web, test::text("--dry-run")});
    EXPECT_EQ(looked.last().value(test::text("services")).toArray().size(), 2);
    EXPECT_EQ(looked.last().value(test::text("warnings")).toArray().size(), 2)
        << "another certificate, and another name than the cluster's";
    const auto address = [this] {
        return run("service front").last().value(test::text("address")).toString();
    };
    EXPECT_EQ(address(), QString());
    const Said set = run("service front", {web, test::text("--yes")});
    EXPECT_EQ(set.exitCode, 0) << set.output.toStdString();
    EXPECT_EQ(address(), web);
    EXPECT_TRUE(run("service properties", {test::text("session-server")})
                    .output.contains("\"value\":\"" + web.toUtf8()))
        << "sites that may open websockets";
    EXPECT_EQ(run("service front", {test::text("none"), test::text("--yes")}).exitCode, 0);
    EXPECT_EQ(address(), QString());
}

TEST_F(CtlProduct, WhoeverChangesWhatSomebodyElseHasChangedIsTold)
{
    const auto change = [this](const QByteArray& tag) {
        return cluster.node(2).send({"PATCH",
                                     test::text("/services/metering/properties"),
                                     R"({"set":{"report.keep.days":"30"}})",
                                     {"Idempotency-Key: " + tag, "If-Match: \"" + tag + '"'},
                                     10'000,
                                     true});
    };
    const QByteArray tag = cluster.node(1)
                               .get(test::text("/services/metering/properties"))
                               .json()
                               .value(test::text("tag"))
                               .toString()
                               .toLatin1();
    EXPECT_EQ(change(tag).status, 200);
    EXPECT_EQ(change("0123").code(), test::text("changed-meanwhile"));
}

} // namespace
} // namespace quorate::ctltest
