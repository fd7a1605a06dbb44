// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/CurlProxy.h"

#include "core/base/Secret.h"
#include "core/net/Http.h"
#include "core/net/HttpRoute.h"
#include "core/net/TrustStore.h"

#include <QCoreApplication>
#include <QHostAddress>
#include <QNetworkProxyFactory>
#include <QRegularExpression>
#include <QThreadPool>

#include <curl/curl.h>

#include <algorithm>

namespace quorate::net {
namespace {

constexpr Millis kProxyKept{60'000}; ///< our own choice: a laptop may move to another network

QString proxyVariable(const char* name)
{
    const QString value = qEnvironmentVariable(name).trimmed();
    return value.isEmpty() ? qEnvironmentVariable(QByteArray(name).toUpper().constData()).trimmed()
                           : value;
}

/// One entry of no_proxy: `*`, a subnet, or an address or domain with an optional port. A domain
/// includes its subdomains, and may begin with `.` or `*.`.
bool exempts(const QString& entry, const QUrl& url)
{
    static const QRegularExpression wildcard(QStringLiteral("^[*]?[.]"));
    const QHostAddress address(url.host());
    if (entry.contains(QLatin1Char('/'))) {
        return !address.isNull() && address.isInSubnet(QHostAddress::parseSubnet(entry));
    }
    if (entry == QLatin1String("*") || (!address.isNull() && address == QHostAddress(entry))) {
        return true;
    }
    const QUrl named(QStringLiteral("https://") + QString(entry).remove(wildcard));
    const auto bare = [](const QString& name) {
        return name.endsWith(QLatin1Char('.')) ? name.chopped(1) : name;
    };
    const QString host = bare(url.host());
    const QString domain = bare(named.host());
    return !domain.isEmpty() && named.port(url.port(443)) == url.port(443)
           && (host == domain || (address.isNull() && host.endsWith(QLatin1Char('.') + domain)));
}

/// Reads the environment as curl and kubectl do; Qt's reading differs from theirs, and from one
/// system to the next. Returns nullopt if the environment does not decide.
std::optional<QNetworkProxy> proxyOfEnvironment(const QUrl& url)
{
    static const QRegularExpression separator(QStringLiteral("[,\\s]+"));
    const QStringList exempt = proxyVariable("no_proxy").split(separator, Qt::SkipEmptyParts);
    const QString named = proxyVariable("https_proxy");
    if (std::ranges::any_of(exempt, [&url](const QString& entry) { return exempts(entry, url); })
        || (named.isEmpty() && !proxyVariable("http_proxy").isEmpty())) {
        return QNetworkProxy(QNetworkProxy::NoProxy);
    }
    return proxyOfUrl(
        QUrl(named.contains(QLatin1String("://")) ? named : QStringLiteral("http://") + named));
}

bool isProxy(const QNetworkProxy& proxy)
{
    return proxy.type() == QNetworkProxy::HttpProxy || proxy.type() == QNetworkProxy::Socks5Proxy
           || proxy.type() == kTlsProxy;
}

QNetworkProxy proxyOfSystem(const QUrl& url)
{
    const QNetworkProxy none(QNetworkProxy::NoProxy);
    const QNetworkProxy proxy =
        QNetworkProxyFactory::systemProxyForQuery(QNetworkProxyQuery(url)).value(0, none);
    return proxy.type() == kTlsProxy ? none : proxy; // from Qt, it means one that cannot tunnel
}

/// Not the global pool, where a poll would wait for the checksum of a large package.
QThreadPool& lookUpThreads()
{
    static const auto threads = [] {
        qAddPostRoutine([] { lookUpThreads().waitForDone(); });
        return std::make_unique<QThreadPool>();
    }();
    return *threads;
}

} // namespace

std::optional<QNetworkProxy> proxyOfUrl(const QUrl& url)
{
    struct Scheme {
        const char* name;
        QNetworkProxy::ProxyType type;
        int port;
    };
    for (const Scheme& scheme :
         {Scheme{"http", QNetworkProxy::HttpProxy, 80}, Scheme{"https", kTlsProxy, 443},
          Scheme{"socks5", QNetworkProxy::Socks5Proxy, 1080},
          Scheme{"socks5h", QNetworkProxy::Socks5Proxy, 1080}}) {
        if (url.isValid() && !url.host().isEmpty() && url.scheme() == QLatin1String(scheme.name)) {
            return QNetworkProxy(scheme.type, url.host(), quint16(url.port(scheme.port)),
                                 url.userName(QUrl::FullyDecoded),
                                 url.password(QUrl::FullyDecoded));
        }
    }
    return std::nullopt;
}

ProxyChoice::ProxyChoice(std::optional<QNetworkProxy> fixed, AskSystem askSystem)
    : m_fixed(std::move(fixed))
    , m_askSystem(askSystem ? std::move(askSystem) : proxyOfSystem)
{}

void ProxyChoice::choose(const QUrl& url, QObject* context,
                         std::function<void(const QNetworkProxy&)> use)
{
    const Async<QNetworkProxy> answer = lookUp(url);
    if (answer.isFinished()) {
        use(*answer.result());
        return;
    }
    deliver(answer, context,
            [use = std::move(use)](const Result<QNetworkProxy>& proxy) { use(*proxy); });
}

Async<QNetworkProxy> ProxyChoice::lookUp(const QUrl& url)
{
    const QString host = url.host();
    if (m_fixed) {
        return ready<QNetworkProxy>(*m_fixed);
    }
    if (host == QStringLiteral("localhost") || QHostAddress(host).isLoopback()) {
        return ready<QNetworkProxy>(QNetworkProxy(QNetworkProxy::NoProxy));
    }
    if (const auto named = proxyOfEnvironment(url)) {
        return ready<QNetworkProxy>(*named);
    }
    Answer& known = m_answers[hostPortText(host, url.port(443))];
    const bool isNew = !known.age.isValid();
    if (isNew || (known.latest.isFinished() && known.age.hasExpired(kProxyKept.count()))) {
        known.expired = isNew ? std::nullopt : std::optional(*known.latest.result());
        const Resolver<QNetworkProxy> found;
        known.latest = found.future();
        known.age.start();
        lookUpThreads().start([found, url, ask = m_askSystem] { found.resolve(ask(url)); });
    }
    return known.expired && !known.latest.isFinished() ? ready<QNetworkProxy>(*known.expired)
                                                       : known.latest;
}

QString proxyText(const QNetworkProxy& proxy)
{
    const QString scheme = proxy.type() == kTlsProxy ? QStringLiteral("https://") : QString();
    return isProxy(proxy) ? scheme + hostPortText(proxy.hostName(), proxy.port()) : QString();
}

void prepareProxy(CURL* handle, const QNetworkProxy& proxy)
{
    curl_easy_setopt(handle, CURLOPT_NOPROXY, ""); // ProxyChoice already checked the environment
    if (!isProxy(proxy)) {
        curl_easy_setopt(handle, CURLOPT_PROXY, "");
        return;
    }
    QUrl url;
    url.setScheme(proxy.type() == QNetworkProxy::HttpProxy ? QStringLiteral("http")
                  : proxy.type() == kTlsProxy              ? QStringLiteral("https")
                                                           : QStringLiteral("socks5h"));
    url.setHost(proxy.hostName());
    url.setPort(proxy.port());
    curl_easy_setopt(handle, CURLOPT_PROXY, url.toEncoded().constData());
    curl_easy_setopt(handle, CURLOPT_SUPPRESS_CONNECT_HEADERS, 1L);
    curl_easy_setopt(handle, CURLOPT_PROXY_CAINFO, nullptr); // CurlTrust verifies a kTlsProxy too
    curl_easy_setopt(handle, CURLOPT_PROXY_CAPATH, nullptr);
    if (!proxy.user().isEmpty()) {
        QByteArray password = proxy.password().toUtf8();
        curl_easy_setopt(handle, CURLOPT_PROXYAUTH, static_cast<long>(CURLAUTH_ANY));
        curl_easy_setopt(handle, CURLOPT_PROXYUSERNAME, proxy.user().toUtf8().constData());
        curl_easy_setopt(handle, CURLOPT_PROXYPASSWORD, password.constData());
        wipeBytes(password);
    }
}

} // namespace quorate::net
