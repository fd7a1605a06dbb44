// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/HttpExchange.h"

#include "core/net/CurlError.h"
#include "core/net/CurlProxy.h"

#include <curl/curl.h>

namespace quorate::net {
namespace {

/// The most memory to reserve for an announced body size. Our own choice.
constexpr qint64 kReserveMax = 16LL * 1024 * 1024;

constexpr long kOn = 1;

QByteArray hostAndPort(const QUrl& url)
{
    return hostPortText(url.host(QUrl::FullyEncoded), url.port(443)).toLatin1();
}

/// Omits the default https port (RFC 9110 section 7.2).
QByteArray hostHeader(const QUrl& url)
{
    return url.port(443) == 443 ? hostAndPort(url).chopped(4) : hostAndPort(url);
}

} // namespace

/// libcurl callbacks, run inside CurlLoop. They only collect data.
struct HttpExchange::Hooks {
    /// Connected, and the request is about to be sent.
    static int connected(void* user, char*, char*, int, int)
    {
        static_cast<HttpExchange*>(user)->restartIdle();
        return CURL_PREREQFUNC_OK;
    }

    static size_t header(char* bytes, size_t size, size_t count, void* user)
    {
        auto* self = static_cast<HttpExchange*>(user);
        const size_t length = size * count;
        const QByteArray line(bytes, static_cast<qsizetype>(length));
        return self->takeHeaderLine(line) ? length : 0;
    }

    static size_t write(char* bytes, size_t size, size_t count, void* user)
    {
        auto* self = static_cast<HttpExchange*>(user);
        const size_t length = size * count;
        return self->takePart(bytes, static_cast<qint64>(length)) ? length : 0;
    }
};

HttpExchange::HttpExchange(HttpRequest request, QString peerName, const HttpSettings& settings,
                           QObject* parent)
    : QObject(parent)
    , m_request(std::move(request))
    , m_peerName(std::move(peerName))
    , m_trust(settings.tls, m_request.url, settings.clock->now())
{
    m_response.endpoint =
        endpointOf(m_request.secretPath ? m_request.url.adjusted(QUrl::RemovePath) : m_request.url);
    m_call = {.what = QString::fromLatin1(m_request.method) + u' ' + m_response.endpoint,
              .readsOnly = m_request.isSafe() || m_request.isPoll};
    for (QTimer* timer : {&m_totalTimer, &m_idleTimer}) {
        timer->setSingleShot(true);
    }
    connect(&m_totalTimer, &QTimer::timeout, this, [this] {
        stopWith(timeoutError(QStringLiteral("answer-timeout"),
                              Text::tr("No complete response within %1 s"),
                              m_request.limits.total));
    });
    connect(&m_idleTimer, &QTimer::timeout, this, [this] {
        stopWith(timeoutError(QStringLiteral("idle-timeout"),
                              Text::tr("No data was received for %1 s"), m_request.limits.idle));
    });
}

HttpExchange::~HttpExchange()
{
    m_onStop.reset();
    if (!hasEnded()) {
        logResult(fail(cancelledError()));
    }
    if (m_loop) {
        m_loop->remove(m_handle);
    }
    curl_easy_cleanup(m_handle);
    curl_slist_free_all(m_connectTo);
    answer();
    wipeBytes(m_request.body);
}

Async<HttpResponse> HttpExchange::start(std::stop_token stop)
{
    auto future = m_out.future();
    if (m_request.limits.total > Millis(0)) {
        m_totalTimer.start(m_request.limits.total);
    }
    m_onStop.emplace(std::move(stop), [this] {
        QMetaObject::invokeMethod(
            this, [this] { stopWith(cancelledError()); }, Qt::QueuedConnection);
    });
    return future;
}

void HttpExchange::launch(CurlLoop& loop, const QNetworkProxy& proxy)
{
    m_handle = curl_easy_init();
    if (m_handle == nullptr) {
        stopWith(makeError(ErrorKind::Internal, QStringLiteral("no-memory"),
                           Text::tr("The request could not be created")));
        return;
    }
    m_loop = &loop;
    m_proxy = proxyText(proxy);
    prepare(proxy);
    if (m_headers.error()) {
        stopWith(*m_headers.error());
        return;
    }
    m_call.sent();
    loop.add(m_handle, *this);
}

void HttpExchange::setHooks()
{
    curl_easy_setopt(m_handle, CURLOPT_PREREQFUNCTION, &Hooks::connected);
    curl_easy_setopt(m_handle, CURLOPT_PREREQDATA, this);
    curl_easy_setopt(m_handle, CURLOPT_HEADERFUNCTION, &Hooks::header);
    curl_easy_setopt(m_handle, CURLOPT_HEADERDATA, this);
    curl_easy_setopt(m_handle, CURLOPT_WRITEFUNCTION, &Hooks::write);
    curl_easy_setopt(m_handle, CURLOPT_WRITEDATA, this);
}

void HttpExchange::onReceived()
{
    const QPointer<HttpExchange> self(this); // a callback may delete us
    if (m_response.status > 0 && m_request.onHead) {
        std::exchange(m_request.onHead, nullptr)(m_response.status);
    }
    if (self) {
        handToSink();
    }
}

void HttpExchange::handToSink()
{
    if (m_forSink.isEmpty() || hasEnded()) {
        return;
    }
    const HttpSink sink = m_request.sink;
    const QPointer<HttpExchange> self(this); // the sink may delete us
    if (auto taken = sink(std::exchange(m_forSink, {})); !taken && self) {
        stopWith(std::move(taken).error());
    }
}

void HttpExchange::onDone(int curlCode)
{
    const QPointer<HttpExchange> self(this);
    onReceived();
    if (self && !hasEnded()) {
        finish(outcome(curlCode));
    }
}

void HttpExchange::restartIdle()
{
    if (m_request.limits.idle > Millis(0)) {
        m_idleTimer.start(m_request.limits.idle);
    }
}

bool HttpExchange::takeHeaderLine(const QByteArray& line)
{
    restartIdle();
    m_headBytes += line.size();
    if (m_headBytes > m_request.limits.headerBytesMax) {
        return refuse(headerTooLargeError(m_request.limits.headerBytesMax));
    }
    if (m_response.status > 0) { // a trailer
        if (m_request.http2) {
            addHeaderLine(m_response.headers, line);
        }
        return true;
    }
    addHeaderLine(m_response.headers, line);
    if (line.trimmed().isEmpty()) {
        onHead();
    }
    return true;
}

void HttpExchange::onHead()
{
    constexpr long kFinal = 200; // lower statuses are interim (RFC 9110 section 15.2)
    long status = 0;
    curl_easy_getinfo(m_handle, CURLINFO_RESPONSE_CODE, &status);
    if (status < kFinal) {
        return;
    }
    m_response.status = static_cast<int>(status);
    m_response.requestId = QString::fromLatin1(m_response.header("X-Request-Id").left(128));
    reserveBody();
    if (m_request.onHead) {
        m_loop->markReceived(m_handle);
    }
}

/// Avoids copying a large body repeatedly as it grows.
void HttpExchange::reserveBody()
{
    curl_off_t length = 0;
    curl_easy_getinfo(m_handle, CURLINFO_CONTENT_LENGTH_DOWNLOAD_T, &length);
    const qint64 expected = length >= 0 ? static_cast<qint64>(length) : m_request.expectedBytes;
    if (expected > 0 && !m_request.sink) {
        m_response.body.reserve(static_cast<qsizetype>(
            std::min({expected, m_request.limits.bodyBytesMax, kReserveMax})));
    }
}

bool HttpExchange::takePart(const char* bytes, qint64 size)
{
    restartIdle();
    m_bodyBytes += size;
    if (m_bodyBytes > m_request.limits.bodyBytesMax) {
        return refuse(tooLargeError(m_request.limits.bodyBytesMax));
    }
    if (!m_request.sink || m_response.status / 100 != 2) {
        m_response.body.append(bytes, size);
        return true;
    }
    if (m_forSink.isEmpty()) {
        m_loop->markReceived(m_handle);
    }
    m_forSink.append(bytes, size);
    return true;
}

/// Makes libcurl abort the transfer; `outcome` then returns the error.
bool HttpExchange::refuse(Error error)
{
    m_ownError = std::move(error);
    return false;
}

void HttpExchange::stopWith(Error error)
{
    if (hasEnded()) {
        return;
    }
    if (m_handle != nullptr && m_request.http2) { // or libcurl keeps a connection that may be dead
        curl_easy_setopt(m_handle, CURLOPT_FORBID_REUSE, kOn);
    }
    const bool isSilent = m_headBytes == 0;
    finish(fail(withPlace(isSilent ? throughProxy(std::move(error), m_proxy) : std::move(error))));
}

Error HttpExchange::withPlace(Error error) const
{
    error.endpoint = m_response.endpoint;
    error.requestId = m_response.requestId;
    return error;
}

Result<HttpResponse> HttpExchange::outcome(int curlCode)
{
    if (m_ownError) {
        return fail(withPlace(*m_ownError));
    }
    if (curlCode != CURLE_OK) {
        return fail(withPlace(explainTransfer({m_handle, curlCode, m_errorText, m_trust,
                                               m_response.endpoint, m_request.limits, m_proxy})));
    }
    if (m_response.status / 100 == 2 || m_response.status == 304 || m_request.anyStatus) {
        return std::move(m_response);
    }
    return fail(errorForStatus(m_response));
}

void HttpExchange::finish(Result<HttpResponse> result)
{
    m_onStop.reset();
    for (QTimer* timer : {&m_totalTimer, &m_idleTimer}) {
        timer->stop();
    }
    if (m_loop) {
        m_loop->remove(m_handle);
    }
    m_headers.clear();
    logResult(result);
    m_result = std::move(result);
    Q_EMIT ended();
    // Queued, so that a continuation may delete the client and its loop.
    QMetaObject::invokeMethod(this, &HttpExchange::answer, Qt::QueuedConnection);
    deleteLater();
}

void HttpExchange::logResult(const Result<HttpResponse>& result) const
{
    if (result) {
        m_call.answered(result->status, result->status < 400, transferTime(m_handle));
    } else {
        m_call.failed(result.error(), transferTime(m_handle));
    }
}

void HttpExchange::answer()
{
    const Resolver<HttpResponse> out = m_out; // a continuation may delete us
    out.resolve(m_result ? *std::exchange(m_result, std::nullopt)
                         : Result<HttpResponse>(fail(cancelledError())));
}

void HttpExchange::prepare(const QNetworkProxy& proxy)
{
    QUrl url = m_request.url;
    if (!m_peerName.isEmpty()) {
        // Connect to the same address, but use the peer name for SNI and verification.
        m_connectTo = curl_slist_append(m_connectTo, ("::" + hostAndPort(url)).constData());
        curl_easy_setopt(m_handle, CURLOPT_CONNECT_TO, m_connectTo);
        m_headers.add("Host", hostHeader(url));
        url.setHost(m_peerName);
    }
    curl_easy_setopt(m_handle, CURLOPT_URL, url.toEncoded(QUrl::RemoveFragment).constData());
    curl_easy_setopt(m_handle, CURLOPT_PATH_AS_IS, kOn);
    curl_easy_setopt(m_handle, CURLOPT_TCP_KEEPALIVE, kOn);
    curl_easy_setopt(m_handle, CURLOPT_FRESH_CONNECT, m_request.newConnection ? kOn : 0L);
    prepareTransfer(m_handle, m_request.limits.connect, m_errorText);
    if (m_request.plainHttp) {
        curl_easy_setopt(m_handle, CURLOPT_PROTOCOLS_STR, "http,https");
    }
    if (m_request.http2) {
        curl_easy_setopt(m_handle, CURLOPT_HTTP_VERSION, static_cast<long>(CURL_HTTP_VERSION_2TLS));
    }
    setHooks();
    prepareBody();
    prepareProxy(m_handle, proxy);
    m_trust.apply(m_handle);
    m_headers.add("Accept-Encoding", "identity"); // decompression would bypass the size limits
    if (!m_request.idempotencyKey.isEmpty()) {
        m_headers.add("Idempotency-Key", m_request.idempotencyKey.toUtf8());
    }
    if (m_request.bearer) {
        m_headers.append("Authorization: Bearer " + m_request.bearer->reveal()); // wipes its copy
    }
    for (const auto& [name, value] : m_request.headers) {
        m_headers.add(name, value);
    }
    curl_easy_setopt(m_handle, CURLOPT_HTTPHEADER, m_headers.list());
}

void HttpExchange::prepareBody()
{
    if (m_request.method == "HEAD") {
        curl_easy_setopt(m_handle, CURLOPT_NOBODY, kOn);
        return;
    }
    curl_easy_setopt(m_handle, CURLOPT_CUSTOMREQUEST, m_request.method.constData());
    if (m_request.body.isEmpty() && m_request.isSafe()) {
        return;
    }
    curl_easy_setopt(m_handle, CURLOPT_POSTFIELDS, m_request.body.constData());
    curl_easy_setopt(m_handle, CURLOPT_POSTFIELDSIZE_LARGE,
                     static_cast<curl_off_t>(m_request.body.size()));
    m_headers.leaveOut("Expect"); // no waiting for "100 Continue"
    if (m_request.body.isEmpty()) {
        m_headers.leaveOut("Content-Type");
    } else {
        m_headers.add("Content-Type", m_request.contentType);
    }
}

} // namespace quorate::net
