// SPDX-License-Identifier: GPL-3.0-or-later
// Appliances that get their certificate by HTTP, and restart to load it.
#include "tests/integration/ctl/HostsCtl.h"
#include "tests/transport/FakeServer.h"

#include <QTimer>

#include <array>

namespace quorate::ctltest {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr const char* kUploadingSystem = R"yaml(
format: 2
id: demo
title: Demo
ssh: {shell: none}
https: {port: "443"}
rules: [{at-least: 1}]
poll:
  answers: {state: {request: {url: /state}}}
  jq: '{ready: (.state.json.up == true), serving: (.state.json.up == true), version: "1.0", member: $node}'
certificate: {request: {method: PUT, url: /certificate, body: '"$key$certificate"'}}
)yaml";

class CtlUploadedCertificate : public HostsCtl {
protected:
    void SetUp() override
    {
        hosts.write("home/systems/demo/system.yaml", kUploadingSystem);
        hosts.write("local/ca.pem", authority.certificate().toPem());
        writeNext();
        for (std::size_t at = 0; at < servers.size(); ++at) {
            servers.at(at).onRequest(
                [this, at](const test::FakeRequest& request, QSslSocket* socket) {
                    if (request.method == "PUT") {
                        restart(at);
                    }
                    test::FakeServer::answer(socket, 200, isUp.at(at) ? R"({"up": true})" : "{}");
                });
        }
    }
    void writeNext() const
    {
        hosts.write("local/new/certificate.pem", next.certificate.toPem());
        hosts.write("local/new/key.pem", test::pkcs8Pem(next.key));
    }
    /// The restart begins only after the response.
    void restart(std::size_t at)
    {
        events.append(u"sent-%1"_s.arg(at));
        test::FakeServer* server = &servers.at(at);
        QTimer::singleShot(Millis(500), server, [this, at, server] {
            isUp.at(at) = false;
            server->setIdentity(next);
            server->closeAll();
            QTimer::singleShot(Seconds(2), server, [this, at] {
                isUp.at(at) = true;
                events.append(u"back-%1"_s.arg(at));
            });
        });
    }
    void connectTo(int count)
    {
        QByteArray line = "connect --system demo --environment test --accept-system --ca ~/ca.pem";
        line += " 127.0.0.1:" + QByteArray::number(servers[0].port());
        if (count > 1) {
            line += " localhost:" + QByteArray::number(servers[1].port());
        }
        call(line, 0);
    }
    std::string replace(int exitCode, const QByteArray& options = {})
    {
        return call("cert replace ~/new/certificate.pem ~/new/key.pem --yes" + options, exitCode);
    }

    const test::IdentityOptions names{.hosts = {u"localhost"_s}};
    test::TestAuthority authority{u"CA"_s};
    test::Identity former = authority.issue(names);
    test::Identity next = authority.issue(names);
    std::array<test::FakeServer, 2> servers{test::FakeServer(former), test::FakeServer(former)};
    std::array<bool, 2> isUp{true, true};
    QStringList events;
};

TEST_F(CtlUploadedCertificate, TheNextNodeWaitsUntilTheLastOneServesEvenWithAnotherIssuer)
{
    const test::TestAuthority other(u"Other CA"_s);
    next = other.issue(names);
    writeNext();
    hosts.write("local/new/certificate.pem",
                next.certificate.toPem() + other.certificate().toPem());
    connectTo(2);
    const std::string said = replace(0);
    EXPECT_EQ(events.join(u' '), u"sent-0 back-0 sent-1 back-1"_s);
    EXPECT_THAT(said, HasSubstr("interrupts its clients"));
    EXPECT_THAT(said, Not(HasSubstr("saved for rollback")));
}

TEST_F(CtlUploadedCertificate, NeitherItNorItsRollbackRestartsTheLastNodeThatServes)
{
    connectTo(2);
    isUp[1] = false;
    EXPECT_THAT(replace(1), HasSubstr("out of service"));
    EXPECT_THAT(call("cert rollback --keep-pair ~/new --yes", 1), HasSubstr("out of service"));
    EXPECT_EQ(events, QStringList());
}

TEST_F(CtlUploadedCertificate, TheOnlyNodeNeedsAnAcceptedOutage)
{
    connectTo(1);
    EXPECT_THAT(replace(1), HasSubstr("outage has not been accepted"));
    EXPECT_EQ(events, QStringList());
    replace(0, " --accept outage");
    EXPECT_EQ(events.join(u' '), u"sent-0 back-0"_s);
}

TEST_F(CtlUploadedCertificate, AClusterThatIsDownGetsItWithoutTheGate)
{
    connectTo(2);
    isUp = {false, false};
    EXPECT_THAT(replace(0), HasSubstr("The cluster is down"));
    EXPECT_THAT(events, testing::IsSupersetOf({u"sent-0"_s, u"sent-1"_s}));
}

} // namespace
} // namespace quorate::ctltest
