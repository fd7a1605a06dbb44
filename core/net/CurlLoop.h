// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/net/Http.h"

#include <QObject>
#include <QTimer>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

class QSocketNotifier;
struct curl_slist;
using CURL = void;
using CURLM = void;

namespace quorate::net {

/// Call before using libcurl. Safe to call repeatedly and from any thread.
void initialiseCurl();

/// Header lines for CURLOPT_HTTPHEADER. All our request headers go through this class. They may
/// hold a token, so their memory is wiped.
class CurlHeaders {
public:
    CurlHeaders() = default;
    ~CurlHeaders() { clear(); }
    CurlHeaders(const CurlHeaders&) = delete;
    CurlHeaders& operator=(const CurlHeaders&) = delete;

    /// Adds "Name: value". Also sends an empty value, which libcurl would normally omit.
    void add(const QByteArray& name, const QByteArray& value);
    /// Stops libcurl from adding this header itself.
    void leaveOut(const QByteArray& name);
    /// Adds a raw line in CURLOPT_HTTPHEADER format.
    void append(QByteArray line);
    void clear();
    [[nodiscard]] curl_slist* list() const { return m_list; } ///< null when empty
    /// Set if a line was rejected for containing control characters. Do not send the request then.
    [[nodiscard]] const std::optional<Error>& error() const { return m_error; }

private:
    curl_slist* m_list = nullptr;
    std::optional<Error> m_error;
};

/// Sets the options common to all transfers: HTTP/1.1 over https only, the user agent, the connect
/// timeout and the error buffer (CURL_ERROR_SIZE bytes; must outlive the transfer).
void prepareTransfer(CURL* handle, Millis connectLimit, char* errorText);
/// Adds a response header line from libcurl. A status line clears `headers`, because the earlier
/// ones belonged to an interim response.
void addHeaderLine(HttpHeaders& headers, const QByteArray& line);

/// CurlLoop's callbacks for one handle. They run from the event loop, never inside libcurl, so they
/// may call libcurl and may destroy the handle's owner or the loop itself.
class CurlTransfer {
public:
    virtual ~CurlTransfer() = default;
    /// Called after CurlLoop::markReceived.
    virtual void onReceived() = 0;
    /// Called after the handle has been removed from the loop.
    virtual void onDone(int curlCode) = 0;
};

/// Drives libcurl transfers from this thread's event loop, using QSocketNotifier for sockets and
/// one QTimer for timeouts. Caches connections for later transfers.
class CurlLoop final : public QObject {
public:
    /// `beforeWork` is called each time before libcurl reads or sends anything.
    explicit CurlLoop(std::function<void()> beforeWork, QObject* parent = nullptr);
    ~CurlLoop() override;

    /// Both arguments must stay alive until the transfer ends or is removed.
    void add(CURL* handle, CurlTransfer& transfer);
    /// Aborts a transfer without a callback. Harmless if it has already ended.
    void remove(CURL* handle);
    /// Closes the cached connections. Call only while no transfer is active.
    void closeConnections();
    /// Schedules `onReceived`. Call from a libcurl callback.
    void markReceived(CURL* handle) { m_received.push_back(handle); }

private:
    struct Hooks;
    struct Watch;

    void open();
    void act(qintptr socket, int events);
    void watch(qintptr socket, int what);

    std::function<void()> m_beforeWork;
    CURLM* m_multi = nullptr;
    QTimer m_timer;
    std::map<qintptr, std::unique_ptr<Watch>> m_watches;
    std::map<CURL*, CurlTransfer*> m_transfers;
    std::vector<CURL*> m_received;
};

} // namespace quorate::net
