// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Async.h"
#include "core/base/Time.h"

#include <QElapsedTimer>
#include <QNetworkProxy>
#include <QUrl>

#include <map>
#include <optional>

using CURL = void;

namespace quorate::net {

/// Chooses the given proxy, or else the environment's or the system's, which are never used for
/// localhost. As with kubectl and curl, http_proxy does not apply to https. The system is asked on
/// another thread, because its automatic detection can take many seconds. Not thread-safe.
class ProxyChoice {
public:
    using AskSystem = std::function<QNetworkProxy(const QUrl&)>;
    explicit ProxyChoice(std::optional<QNetworkProxy> fixed = {}, AskSystem askSystem = {});

    /// Calls `use` at once if the proxy is known, and otherwise later, unless `context` is gone.
    void choose(const QUrl& url, QObject* context, std::function<void(const QNetworkProxy&)> use);
    /// Waits for the system's answer. Do not call it on the main thread.
    [[nodiscard]] QNetworkProxy proxyFor(const QUrl& url) { return *lookUp(url).result(); }
    void forget() { m_answers.clear(); }

private:
    struct Answer {
        Async<QNetworkProxy> latest;
        std::optional<QNetworkProxy> expired; ///< used until `latest` has arrived
        QElapsedTimer age;
    };
    [[nodiscard]] Async<QNetworkProxy> lookUp(const QUrl& url);

    std::optional<QNetworkProxy> m_fixed;
    AskSystem m_askSystem;
    std::map<QString, Answer> m_answers; ///< one client has few addresses
};

/// "127.0.0.1:1080", for display; empty if there is no proxy. Never includes user or password.
[[nodiscard]] QString proxyText(const QNetworkProxy& proxy);

/// Configures an HTTP, HTTPS or SOCKS 5 proxy, or none. Makes libcurl ignore the environment.
void prepareProxy(CURL* handle, const QNetworkProxy& proxy);

} // namespace quorate::net
