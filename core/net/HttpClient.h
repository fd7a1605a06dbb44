// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Clock.h"
#include "core/net/Http.h"
#include "core/net/HttpRoute.h"
#include "core/net/TrustStore.h"

#include <QObject>
#include <QPointer>

#include <deque>
#include <map>
#include <set>

namespace quorate::net {

class CurlLoop;
class HttpExchange;
class ProxyChoice;
struct HttpSettings;

/// HTTPS client for one cluster, using libcurl (ADR 10): strict TLS under its trust policy, bounded
/// responses, no redirects, cookies or cache. Lives and delivers results on the GUI thread; never
/// blocks. On destruction or `shutDown`, pending requests fail with Cancelled.
///
/// No request data is sent before the server's certificate is verified; see CurlTrust. Connections
/// are reused, at most kConnectionsPerServer per host:port; further requests are queued. No
/// connection survives a gap (Clock::awakeSince): pending requests fail with `stoodStillError`
/// before another byte is read or sent.
class HttpClient final : public QObject {
    Q_OBJECT
public:
    static constexpr int kConnectionsPerServer = 6; ///< the limit that browsers use

    HttpClient(TrustPolicy policy, std::shared_ptr<const Clock> clock, QObject* parent = nullptr);
    HttpClient(TrustPolicy policy, HttpRoute route, std::shared_ptr<const Clock> clock,
               QObject* parent = nullptr);
    ~HttpClient() override;

    /// No retries. Errors: Transport, Tls, Timeout, Cancelled, Protocol, or from errorForStatus.
    [[nodiscard]] Async<HttpResponse> send(HttpRequest request, std::stop_token stop);

    /// Fixed for the client's lifetime, because open connections were verified against it. A
    /// different policy needs a new client.
    [[nodiscard]] const TrustPolicy& policy() const;
    void shutDown();
    /// Checks for a gap. This happens automatically on each request and on incoming data, so only
    /// callers that just listen need it.
    void noticeGap();

private:
    [[nodiscard]] Async<HttpResponse> sendByEitherName(HttpRequest request, std::stop_token stop);
    [[nodiscard]] Async<HttpResponse> sendAs(const QString& peerName, HttpRequest request,
                                             std::stop_token stop);
    void launchNext(const QString& server);

    std::unique_ptr<HttpSettings> m_settings;
    std::unique_ptr<ProxyChoice> m_proxies;
    std::unique_ptr<CurlLoop> m_loop;
    std::set<HttpExchange*> m_exchanges;
    std::map<QString, std::set<HttpExchange*>> m_launched; ///< by host:port
    std::map<QString, std::deque<QPointer<HttpExchange>>> m_waiting;
    TimePoint m_awakeSince; ///< Clock::awakeSince for the current requests and connections
    QString m_peerName;
    QString m_otherPeerName; ///< see HttpRoute; becomes m_peerName once it has worked
    bool m_closed = false;
};

} // namespace quorate::net
