// SPDX-License-Identifier: GPL-3.0-or-later
// Finding the way to a server: the name server and the proxy variables.
#include "core/net/CurlProxy.h"
#include "tests/transport/HttpFixture.h"

#include <QScopeGuard>
#include <QSemaphore>

#include <dlfcn.h>
#include <netdb.h>

#include <atomic>
#include <cstring>

namespace {

/// A stand-in for a name server that is silent about one name until it is released.
struct SilentName {
    QSemaphore release;
    std::atomic_bool isAsked = false;
    std::atomic_bool hasGivenUp = false;
};

SilentName& silentName()
{
    static SilentName name;
    return name;
}

} // namespace

/// Replaces the C library's function in this test program.
extern "C" int getaddrinfo(const char* name, const char* service, const addrinfo* req,
                           addrinfo** pai)
{
    if (name == nullptr || std::strcmp(name, "silent.invalid") != 0) {
        const auto real = reinterpret_cast<decltype(&getaddrinfo)>(dlsym(RTLD_NEXT, "getaddrinfo"));
        return real(name, service, req, pai);
    }
    silentName().isAsked = true;
    silentName().release.tryAcquire(1, 60'000);
    silentName().hasGivenUp = true;
    return EAI_AGAIN;
}

namespace quorate::net {
namespace {

TEST_F(Http, ASilentNameServerDoesNotBlockTheEventLoop)
{
    HttpRoute direct;
    direct.proxy = QNetworkProxy(QNetworkProxy::NoProxy);
    HttpClient own({}, direct, std::make_shared<SystemClock>());
    std::stop_source stop;
    request.url.setHost(QStringLiteral("silent.invalid"));
    const auto sent = own.send(request, stop.get_token());
    ASSERT_TRUE(test::waitUntil([] { return silentName().isAsked.load(); }));
    stop.request_stop();
    EXPECT_FALSE(test::waitFor(sent));
    EXPECT_FALSE(silentName().hasGivenUp) << "the request waited for the lookup";
    silentName().release.release();
    EXPECT_TRUE(test::waitUntil([] { return silentName().hasGivenUp.load(); }));
}

TEST(SystemProxy, IsDetectedOnceAndWithoutBlocking)
{
    const auto detected = std::make_shared<QSemaphore>();
    ProxyChoice choice({}, [detected](const QUrl&) {
        EXPECT_TRUE(detected->tryAcquire(1, 10'000));
        return QNetworkProxy(QNetworkProxy::HttpProxy, QStringLiteral("proxy.example"), 3128);
    });
    QObject context;
    QStringList chosen;
    const auto choose = [&] {
        choice.choose(QUrl(QStringLiteral("https://node.example")), &context,
                      [&](const QNetworkProxy& proxy) { chosen << proxyText(proxy); });
    };
    choose();
    choose();
    EXPECT_TRUE(chosen.isEmpty());
    detected->release();
    ASSERT_TRUE(test::waitUntil([&] { return chosen.size() == 2; }));
    choose();
    EXPECT_EQ(chosen, QStringList(3, QStringLiteral("proxy.example:3128")));
}

TEST(ProxyVariables, AreReadAsCurlAndKubectlReadThem)
{
    const auto restore = qScopeGuard([] {
        qunsetenv("https_proxy");
        qunsetenv("no_proxy");
    });
    qputenv("https_proxy", "proxy.example:3128");
    const auto goesThrough = [](const char* exempt, const char* host) {
        qputenv("no_proxy", exempt);
        const QUrl url(QStringLiteral("https://%1:6443").arg(QLatin1String(host)));
        return proxyText(ProxyChoice().proxyFor(url)) == QLatin1String("proxy.example:3128");
    };
    for (const char* exempt : {"*", "corp.example", ".corp.example", "*.corp.example",
                               "a, CORP.example.", "api.corp.example:6443"}) {
        EXPECT_FALSE(goesThrough(exempt, "api.corp.example")) << exempt;
    }
    for (const char* exempt : {"orp.example", "corp.example:443", "192.0.2.0/24", "."}) {
        EXPECT_TRUE(goesThrough(exempt, "api.corp.example")) << exempt;
    }
    EXPECT_FALSE(goesThrough("192.0.2.0/24", "192.0.2.7"));
    EXPECT_TRUE(goesThrough("192.0.2.0/30,2.7", "192.0.2.7"));
    EXPECT_FALSE(goesThrough("2001:db8::7", "[2001:db8::7]"));
}

} // namespace
} // namespace quorate::net
