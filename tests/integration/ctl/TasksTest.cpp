// SPDX-License-Identifier: GPL-3.0-or-later
// The tasks of a user's own definition, through the stand-in for ssh.
#include "tests/support/StandInHosts.h"

#include "core/base/Clock.h"
#include "core/service/Services.h"
#include "core/service/cluster/Systems.h"
#include "tests/integration/ctl/Ctl.h"
#include "tests/transport/FakeServer.h"

#include <QJsonArray>

namespace quorate::ctltest {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kShopSystem = R"yaml(
format: 2
id: shop
title: Shop
ssh: {sudo: false}
rules: [{majority: voters}]
settings: [{id: admin-port, default: "8443"}]
console: https://$address:$admin_port/admin
tls-endpoints: ["127.0.0.1:@PORT@"]
poll:
  answers: {down: {run: 'test -e "$HOST/down"'}}
  jq: '{member: $node} + if .down.ok then {ready: false, serving: false} else {ready: true, version: "1.0", leader: ($node == "b"), services: [{id: "web", running: true}]} end'
properties:
  run: cd "$HOST/../$service" && grep -H '' *
  jq: '[.text | scan("(.+?):(.*)") | {key: .[0], value: .[1]}]'
actions:
  set-property: {run: 'case $key in fixed) ;; locked) die "It is locked." ;; *) echo "$value" >"$HOST/../$service/$key" ;; esac', takes-node-away: false}
  restart: {run: 'touch "$HOST/restarted"'}
  import: {run: 'printf %s "$file_base64" | base64 -d >"$HOST/$file_name"', takes-node-away: false}
  has-product: {check: 'test -e "$HOST/$product_version" || die "$product_version is missing."'}
  has-room: {check: 'test ! -e "$HOST/full" || die "The disk is full."'}
  is-recent: {check: 'test "$seconds" -gt 1000; echo Checked.'}
  record: {run: 'echo "$domain" >"$HOST/domain"', takes-node-away: false}
tasks:
  product-add: {steps: ["Upload {file-name} to {nodes}."], link: "https://{address}:{admin-port}/", check-before: has-room, proof: has-product, nodes: all}
  product-remove: {steps: ["Delete {name}."], check-after: has-room}
  licence-add: {action: import, check-before: has-room}
  shutdown: {steps: ["Power off {node}."], takes-node-away: true, proof: is-recent}
  web-server: {steps: ["Enter {url-origin}/shop."]}
  reboot: {procedure: shop-restart}
  install: {procedure: shop-install}
  backup: {elsewhere: "Take snapshots of {nodes}."}
)yaml";

constexpr const char* kShopInstall = R"yaml(
format: 1
id: shop-install
title: Install
system: shop
purpose: setup
needs-package: false
checks: []
parameters: [{id: domain, type: text, title: Domain, format: host-name, example: shop.example}]
steps: [{on-nodes: {steps: [{do: run, action: record, title: Record, limit: 1 min}]}}]
)yaml";

class CtlTasks : public ::testing::Test {
protected:
    void SetUp() override
    {
        hosts.write("home/systems/shop/system.yaml",
                    QByteArray(kShopSystem).replace("@PORT@", QByteArray::number(server.port())));
        hosts.write("home/systems/shop/shop-install.yaml", kShopInstall);
        const auto services =
            service::Services::open({.home = hosts.path("home"), .useKeychain = false}).value();
        const auto found = services->systems().find(u"shop"_s);
        ASSERT_TRUE(found) << found.error().message.english().toStdString();
        ASSERT_TRUE(services->systems().accept(**found));
        said("connect --system shop --ssh-config ~/config a b c", 0);
    }
    /// Both channels. "~/" is the test's folder.
    std::string said(const QByteArray& line, int exitCode)
    {
        const QStringList words = QStringList{u"--home"_s, hosts.path("home")}
                                  + QString::fromUtf8(line).split(u' ').replaceInStrings(
                                      u"~/"_s, hosts.path("local") + u'/');
        const auto outcome = test::runProgram(Ctl::program(), words);
        if (line.endsWith("--json")) {
            EXPECT_EQ(documented(saidOf(outcome), words).lines.size(), 1U);
        }
        std::string all = QByteArray(outcome.output + outcome.errors).toStdString();
        EXPECT_EQ(outcome.exitCode, exitCode) << line.toStdString() << '\n' << all;
        return all;
    }
    QByteArray contentOf(const char* name)
    {
        QFile file(hosts.path(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray("none");
    }

    test::StandInHosts hosts;
    test::FakeServer server{test::selfSigned()};
};

TEST_F(CtlTasks, aMissingTaskIsRefusedWithItsPlaceBeforeAnyPromise)
{
    EXPECT_THAT(said("backup create", 1), HasSubstr("Take snapshots of a, b, c."));
    for (const char* line : {"member remove a", "replication disable", "service logs web",
                             "node drain a", "task migrate"}) {
        EXPECT_THAT(said(line, 1),
                    AllOf(HasSubstr("cannot do this for Shop"), HasSubstr(":8443/admin"),
                          Not(HasSubstr("will ")), Not(HasSubstr("--yes"))));
    }
    EXPECT_THAT(said("product remove x --nodes a", 1), HasSubstr("quoratectl task product-remove"));
    EXPECT_THAT(said("tasks --json", 0),
                HasSubstr(R"("id":"product-add","page":"products","support":"guided")"));
}

TEST_F(CtlTasks, stepsFollowTheChecksAndOnlyAProofMeansDone)
{
    hosts.write("local/renamed.jaw", "PK");
    hosts.write("local/activation.web-2.1.0.jaw", "PK");
    const QByteArray add = "product add ~/activation.web-2.1.0.jaw";
    EXPECT_THAT(said(add + " ~/renamed.jaw", 1),
                AllOf(HasSubstr("renamed.jaw"), Not(HasSubstr("Upload"))));
    EXPECT_THAT(said(add + " --yes", 1),
                AllOf(HasSubstr("1. Upload activation.web-2.1.0.jaw to a, b, c."),
                      HasSubstr("https://b:8443/"), HasSubstr("--verify")));
    said("task product-remove --param name=x --dry-run --json", 0);
    EXPECT_THAT(said("task product-remove --param name=x --verify --json", 3),
                HasSubstr(R"("result":"not-verified")"));

    const QByteArray verify = "task product-add --param file=~/activation.web-2.1.0.jaw --verify";
    hosts.write("a/2.1.0", "");
    hosts.write("b/2.1.0", "");
    EXPECT_THAT(said(verify, 1), HasSubstr("c: 2.1.0 is missing."));
    hosts.write("c/2.1.0", "");
    EXPECT_THAT(said(verify, 0), HasSubstr("done and verified"));
    hosts.write("c/full", "");
    EXPECT_THAT(said(add, 1), AllOf(HasSubstr("c: The disk is full."), Not(HasSubstr("Upload"))));
    hosts.write("c/refusal", "Connection refused");
    said(verify, 3);
}

TEST_F(CtlTasks, stepsThatStopANodeAreBehindTheGate)
{
    EXPECT_THAT(said("node shutdown a", 1), HasSubstr("Power off a."));
    EXPECT_THAT(said("node shutdown z", 1), HasSubstr("expected a, b or c"));
    said("task shutdown --param host=a --verify", 3);
    said("task shutdown --param host=a --verify --since " + toIso(SystemClock().now()).toUtf8(), 1);
    said("task shutdown --param host=a --verify --since 2020-01-01T00:00:00Z", 0);
    hosts.write("c/down", "");
    EXPECT_THAT(said("node shutdown a --json", 1), HasSubstr("gate-refused"));
    EXPECT_THAT(said("node shutdown c", 1), HasSubstr("Power off c."));
}

TEST_F(CtlTasks, anActionGetsTheFileAfterConfirmation)
{
    const QByteArray licence("a'$(b)\0\xff\n", 9);
    hosts.write("local/key.lic", licence);
    const QByteArray add = "task licence-add --param file=~/key.lic";
    said(add, 2);
    said(add + " --dry-run --yes", 0);
    EXPECT_EQ(contentOf("b/key.lic"), "none");
    said(add + " --yes --json", 0);
    EXPECT_EQ(contentOf("b/key.lic"), licence);
    EXPECT_EQ(contentOf("a/key.lic"), "none");
    hosts.write("local/key.lic", QByteArray(64 * qsizetype(1024), '\''));
    said(add + " --yes", 0);
    EXPECT_EQ(contentOf("b/key.lic").size(), 64 * 1024);
    hosts.write("local/key.lic", QByteArray(64 * 1024 + 1, 'x'));
    EXPECT_THAT(said(add + " --yes --json", 1), HasSubstr("file-too-large"));
}

TEST_F(CtlTasks, propertiesAreReadBack)
{
    hosts.write("web/colour", "red\n");
    hosts.write("a/refusal", "Connection refused");
    EXPECT_THAT(said("service properties web", 0), HasSubstr("red"));
    QFile::remove(hosts.path("a/refusal"));
    for (const QByteArray option : {"--dry-run", "--redeploy", "--unset colour"}) {
        said("service set web size=2 --yes " + option, 1);
    }
    EXPECT_EQ(contentOf("web/size"), "none");
    said("service set web colour=$blue --yes", 0);
    EXPECT_EQ(contentOf("web/colour"), "$blue\n");
    EXPECT_THAT(said("service set web fixed=1 --yes", 1),
                HasSubstr("fixed does not have the new value"));
    EXPECT_THAT(said("service set web colour=x locked=1 --yes", 1),
                HasSubstr("Changed colour, but cannot change locked: It is locked"));
}

TEST_F(CtlTasks, aWebServerMustServeTheCertificateOfTheCluster)
{
    const test::FakeServer other(test::selfSigned());
    const QByteArray own = "https://127.0.0.1:" + QByteArray::number(server.port());
    EXPECT_THAT(said("service front " + own + '/', 1),
                AllOf(HasSubstr("Passed: 127.0.0.1 and the cluster serve the same"),
                      HasSubstr(own.toStdString() + "/shop.")));
    EXPECT_THAT(said("task web-server --verify --param url=https://127.0.0.1:"
                         + QByteArray::number(other.port()),
                     1),
                HasSubstr("Both must serve the same"));
    EXPECT_THAT(said("service front 127.0.0.1", 1), HasSubstr("https://web.example.com"));
}

TEST_F(CtlTasks, aProcedureIsPlannedForTheArgumentAndSetupNeedsNoProduct)
{
    EXPECT_THAT(said("node reboot c", 2), HasSubstr("Order: c."));
    EXPECT_THAT(said("service redeploy web", 2), HasSubstr(", b."));
    EXPECT_THAT(said("service redeploy wbe --yes", 1), HasSubstr("No node runs wbe"));
    for (const QByteArray host : {"a", "b", "c"}) {
        hosts.write(host + "/down", "");
    }
    EXPECT_THAT(said("task install --yes", 1),
                HasSubstr("must not be empty (example: shop.example)"));
    EXPECT_THAT(said("task install --param domain=a/b --yes", 1), HasSubstr("must be a host name"));
    said("task install --param domain=my.example --yes", 0);
    EXPECT_EQ(contentOf("c/domain"), "my.example\n");
}

} // namespace
} // namespace quorate::ctltest
