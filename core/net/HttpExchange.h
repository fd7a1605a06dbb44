// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Clock.h"
#include "core/base/Log.h"
#include "core/net/CurlLoop.h"
#include "core/net/CurlTrust.h"
#include "core/net/Http.h"

#include <QNetworkProxy>
#include <QObject>
#include <QPointer>
#include <QTimer>

#include <optional>
#include <stop_token>

namespace quorate::net {

/// Settings shared by all exchanges of one client.
struct HttpSettings {
    std::shared_ptr<const TlsPolicy> tls;
    std::shared_ptr<const Clock> clock;
};

/// One request and its response; private to HttpClient. The total timeout includes time in the
/// queue; the others count from `launch`.
class HttpExchange final : public QObject, private CurlTransfer {
    Q_OBJECT
public:
    /// `peerName`: see HttpRoute.
    HttpExchange(HttpRequest request, QString peerName, const HttpSettings& settings,
                 QObject* parent);
    ~HttpExchange() override;

    [[nodiscard]] Async<HttpResponse> start(std::stop_token stop);
    /// Connects, or reuses a connection cached by `loop`. Call once.
    void launch(CurlLoop& loop, const QNetworkProxy& proxy);
    void stopWith(Error error);
    [[nodiscard]] const QUrl& url() const { return m_request.url; }
    [[nodiscard]] bool hasEnded() const { return m_result.has_value() || m_out.isResolved(); }

Q_SIGNALS:
    void ended(); ///< the event loop then delivers the result and deletes this object

private:
    struct Hooks;

    void onReceived() override;
    void onDone(int curlCode) override;
    void prepare(const QNetworkProxy& proxy);
    void setHooks();
    void prepareBody();
    void restartIdle();
    bool takeHeaderLine(const QByteArray& line);
    void onHead();
    void reserveBody();
    bool takePart(const char* bytes, qint64 size);
    bool refuse(Error error);
    void handToSink();
    [[nodiscard]] Error withPlace(Error error) const;
    [[nodiscard]] Result<HttpResponse> outcome(int curlCode);
    void finish(Result<HttpResponse> result);
    void logResult(const Result<HttpResponse>& result) const;
    void answer();

    HttpRequest m_request;
    log::Call m_call;
    QString m_peerName;
    CurlTrust m_trust;
    CURL* m_handle = nullptr;
    QPointer<CurlLoop> m_loop; ///< null before `launch`
    QString m_proxy;           ///< for display; empty: none
    CurlHeaders m_headers;
    curl_slist* m_connectTo = nullptr;
    char m_errorText[256] = {}; // CURL_ERROR_SIZE
    QTimer m_totalTimer;
    QTimer m_idleTimer;
    std::optional<Error> m_ownError; ///< why we aborted; overrides libcurl's error
    HttpResponse m_response;         ///< status is 0 until the headers arrive
    qint64 m_headBytes = 0;
    qint64 m_bodyBytes = 0;
    QByteArray m_forSink; ///< received, but not yet passed to the sink
    std::optional<Result<HttpResponse>> m_result;
    Resolver<HttpResponse> m_out;
    std::optional<std::stop_callback<std::function<void()>>> m_onStop;
};

} // namespace quorate::net
