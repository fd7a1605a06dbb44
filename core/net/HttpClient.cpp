// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/HttpClient.h"

#include "core/net/CurlProxy.h"
#include "core/net/HttpExchange.h"

#include <algorithm>

namespace quorate::net {
namespace {

QString serverOf(const QUrl& url) { return hostPortText(url.host(), url.port(443)); }

/// A server that has several certificates shows its default one to a client that names no host.
bool mayHaveAnotherCertificate(const Result<HttpResponse>& answer)
{
    return !answer
           && (answer.error().code == QLatin1String("certificate-wrong-host")
               || answer.error().code == QLatin1String("certificate-unknown"));
}

} // namespace

HttpClient::HttpClient(TrustPolicy policy, std::shared_ptr<const Clock> clock, QObject* parent)
    : HttpClient(std::move(policy), HttpRoute(), std::move(clock), parent)
{}

HttpClient::HttpClient(TrustPolicy policy, HttpRoute route, std::shared_ptr<const Clock> clock,
                       QObject* parent)
    : QObject(parent)
    , m_settings(std::make_unique<HttpSettings>())
    , m_proxies(std::make_unique<ProxyChoice>(route.proxy))
    , m_loop(std::make_unique<CurlLoop>([this] { noticeGap(); }))
    , m_awakeSince(clock->awakeSince())
    , m_peerName(route.peerName)
    , m_otherPeerName(route.otherPeerName)
{
    m_settings->tls = TlsPolicy::make(std::move(policy), route.identity);
    m_settings->clock = std::move(clock);
}

HttpClient::~HttpClient()
{
    shutDown(); // before destroying the loop, which holds the libcurl handles
}

const TrustPolicy& HttpClient::policy() const { return m_settings->tls->trust(); }

// Fails pending requests immediately. Otherwise, once the event loop has stopped, a caller that
// holds this client until it gets a result would hold it forever.
void HttpClient::shutDown()
{
    m_closed = true;
    m_waiting.clear();
    while (!m_exchanges.empty()) {
        delete m_exchanges.extract(m_exchanges.begin()).value();
    }
}

/// Responses and connections from before a gap are stale: the cluster may have changed since.
void HttpClient::noticeGap()
{
    const TimePoint awakeSince = m_settings->clock->awakeSince();
    if (awakeSince == m_awakeSince) {
        return;
    }
    m_awakeSince = awakeSince;
    m_waiting.clear();
    for (HttpExchange* exchange : std::set(m_exchanges)) {
        exchange->stopWith(stoodStillError());
    }
    m_loop->closeConnections();
    m_proxies->forget(); // a laptop may wake up on another network
}

Async<HttpResponse> HttpClient::send(HttpRequest request, std::stop_token stop)
{
    if (m_settings->tls->rootFinder() == nullptr) {
        return sendByEitherName(std::move(request), std::move(stop));
    }
    const Resolver<HttpResponse> out;
    const auto pass = [out](Result<HttpResponse> answer) { out.resolve(std::move(answer)); };
    detail::onAnswer<HttpResponse>(
        sendByEitherName(request, stop),
        [self = QPointer(this), request, stop, pass](Result<HttpResponse> first) {
            if (!self || first || first.error().code != QLatin1String("certificate-unknown")) {
                pass(std::move(first));
                return;
            }
            deliver(self->m_settings->tls->learnRoot(serverOf(request.url)), self.data(),
                    [self, request, stop, pass, refusal = first.error(),
                     since = self->m_awakeSince](const Result<bool>& learnt) {
                        if (!learnt.value_or(false)) {
                            pass(fail(refusal));
                        } else if (since != self->m_settings->clock->awakeSince()) {
                            pass(fail(stoodStillError()));
                        } else {
                            detail::onAnswer<HttpResponse>(self->sendByEitherName(request, stop),
                                                           pass);
                        }
                    });
        });
    return out.future();
}

Async<HttpResponse> HttpClient::sendByEitherName(HttpRequest request, std::stop_token stop)
{
    if (m_otherPeerName.isEmpty() || m_otherPeerName == m_peerName) {
        return sendAs(m_peerName, std::move(request), std::move(stop));
    }
    // Any request may be repeated here, because nothing is sent to a server that is not trusted.
    const Resolver<HttpResponse> out;
    detail::onAnswer<HttpResponse>(
        sendAs(m_peerName, request, stop),
        [self = QPointer(this), request, stop, out](Result<HttpResponse> first) {
            if (!self || !mayHaveAnotherCertificate(first)) {
                out.resolve(std::move(first));
                return;
            }
            detail::onAnswer<HttpResponse>(
                self->sendAs(self->m_otherPeerName, request, stop),
                [self, out, refusal = first.error()](Result<HttpResponse> second) {
                    if (self && second) {
                        self->m_peerName = self->m_otherPeerName;
                    } else if (!second && second.error().kind == ErrorKind::Tls) {
                        second = fail(refusal);
                    }
                    out.resolve(std::move(second));
                });
        });
    return out.future();
}

Async<HttpResponse> HttpClient::sendAs(const QString& peerName, HttpRequest request,
                                       std::stop_token stop)
{
    if (m_closed || stop.stop_requested()) {
        return ready<HttpResponse>(fail(cancelledError()));
    }
    const bool isPlain =
        request.plainHttp && !request.bearer && request.url.scheme() == QStringLiteral("http");
    if ((request.url.scheme() != QStringLiteral("https") && !isPlain)
        || request.url.host().isEmpty() || !request.url.userInfo().isEmpty()) {
        return ready<HttpResponse>(
            fail(ErrorKind::Validation, QStringLiteral("not-https"),
                 Text::tr("\"%1\" is not an HTTPS address").arg(endpointOf(request.url)),
                 Text::tr("Use the format https://host:port")));
    }
    if (hasControls(request.method)) { // CurlHeaders and QUrl check the headers and the URL
        return ready<HttpResponse>(fail(ErrorKind::Validation, QStringLiteral("bad-method"),
                                        Text::tr("The HTTP method is not valid")));
    }
    noticeGap();
    auto* exchange = new HttpExchange(std::move(request), peerName, *m_settings, this);
    m_exchanges.insert(exchange);
    const QString server = serverOf(exchange->url());
    connect(exchange, &HttpExchange::ended, this, [this, exchange, server] {
        m_launched[server].erase(exchange);
        launchNext(server);
    });
    connect(exchange, &QObject::destroyed, this, [this, exchange] { m_exchanges.erase(exchange); });
    auto future = exchange->start(std::move(stop));
    m_waiting[server].emplace_back(exchange);
    launchNext(server);
    return future;
}

void HttpClient::launchNext(const QString& server)
{
    auto& waiting = m_waiting[server];
    while (!m_closed && !waiting.empty()
           && m_launched[server].size() < std::size_t(kConnectionsPerServer)) {
        const QPointer<HttpExchange> exchange = waiting.front();
        waiting.pop_front();
        if (exchange && !exchange->hasEnded()) { // it may have timed out in the queue
            m_launched[server].insert(exchange);
            m_proxies->choose(exchange->url(), exchange,
                              [this, exchange](const QNetworkProxy& proxy) {
                                  if (!exchange->hasEnded()) {
                                      exchange->launch(*m_loop, proxy);
                                  }
                              });
        }
    }
}

} // namespace quorate::net
