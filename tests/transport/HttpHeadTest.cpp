// SPDX-License-Identifier: GPL-3.0-or-later
// What a request says before its body: a line break in it would begin a header of its own.
#include "core/net/HttpClient.h"
#include "tests/support/Test.h"
#include "tests/transport/FakeServer.h"

#include <functional>

namespace quorate::net {
namespace {

using test::FakeServer;
using test::waitFor;

struct Spoilt {
    const char* name;
    std::function<void(HttpRequest&)> spoil;
    const char* code;
};
void PrintTo(const Spoilt& value, std::ostream* out) { *out << value.name; }

class HttpHead : public testing::Test {
protected:
    HttpHead()
        : server(authority().issue())
    {
        server.onRequest([](const test::FakeRequest&, QSslSocket* socket) {
            FakeServer::answer(socket, 200, "{}");
        });
        request.url = server.url(QStringLiteral("/thing"));
    }
    static const test::TestAuthority& authority()
    {
        static const test::TestAuthority made(QStringLiteral("Our CA"));
        return made;
    }
    Result<HttpResponse> send()
    {
        TrustPolicy policy;
        policy.authorities = {authority().certificate()};
        HttpClient client(policy, std::make_shared<SystemClock>());
        return waitFor(client.send(request, {}));
    }
    FakeServer server;
    HttpRequest request;
};
class HttpSpoiltHead : public HttpHead, public testing::WithParamInterface<Spoilt> {};

TEST_P(HttpSpoiltHead, IsNotSent)
{
    GetParam().spoil(request);
    const auto result = send();
    ASSERT_FALSE(result.has_value());
    EXPECT_EQ(result.error().kind, ErrorKind::Validation);
    EXPECT_EQ(result.error().code, QString::fromLatin1(GetParam().code));
    EXPECT_FALSE(describe(result.error()).english().contains(QStringLiteral("canary")));
    EXPECT_EQ(server.connections(), 0);
}

INSTANTIATE_TEST_SUITE_P(
    Parts, HttpSpoiltHead,
    testing::Values(
        Spoilt{"token",
               [](HttpRequest& request) {
                   request.bearer = std::make_shared<const Secret>("canary\r\nX: y");
               },
               "bad-token"},
        Spoilt{"token_end",
               [](HttpRequest& request) {
                   request.bearer = std::make_shared<const Secret>("canary\n");
               },
               "bad-token"},
        Spoilt{"header_value",
               [](HttpRequest& request) { request.headers.emplaceBack("X-A", "canary\ny"); },
               "bad-header"},
        Spoilt{"header_name",
               [](HttpRequest& request) { request.headers.emplaceBack("X-A\r\nX-B", "canary"); },
               "bad-header"},
        Spoilt{"null",
               [](HttpRequest& request) {
                   request.headers.emplaceBack("X-A", QByteArray("can\0ary", 7));
               },
               "bad-header"},
        Spoilt{
            "idempotency_key",
            [](HttpRequest& request) { request.idempotencyKey = QStringLiteral("canary\u007f"); },
            "bad-header"},
        Spoilt{"content_type",
               [](HttpRequest& request) {
                   request.method = "POST";
                   request.body = "{}";
                   request.contentType = "a/b\r\nX: y";
               },
               "bad-header"},
        Spoilt{"method",
               [](HttpRequest& request) { request.method = "GET / HTTP/1.1\r\nX: y\r\n"; },
               "bad-method"}),
    [](const auto& given) { return std::string(given.param.name); });

TEST_F(HttpHead, KeepsTheAddressOnItsLine)
{
    request.url.setPath(QStringLiteral("/a\r\nX-Injected: yes"));
    request.url.setQuery(QStringLiteral("b=\r\nX-Injected: yes"));
    ASSERT_TRUE(send().has_value());
    EXPECT_FALSE(server.requests().back().headers.contains("x-injected"));
}

TEST(ServerTime, IsReadOnlyFromAPossibleDate)
{
    const auto read = [](const char* date) { return net::serverTime({{"date", date}}); };
    EXPECT_EQ(read("Fri, 02 Jan 1970 00:00:01 GMT"), TimePoint(Seconds(86'401)));
    EXPECT_FALSE(read("Fri, 02 Jan 2000000000 00:00:01 GMT"));
    EXPECT_FALSE(read("soon"));
}

} // namespace
} // namespace quorate::net
