// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Time.h"

#include <QElapsedTimer>
#include <QNetworkProxy>
#include <QUrl>

#include <map>
#include <optional>

using CURL = void;

namespace quorate::net {

/// Chooses the given proxy, or else the environment's or the system's, which are never used for
/// localhost. As with kubectl and curl, http_proxy does not apply to https. System lookups are
/// cached for a while, because each starts a thread and blocks the GUI thread. Not thread-safe.
class ProxyChoice {
public:
    explicit ProxyChoice(std::optional<QNetworkProxy> fixed = {})
        : m_fixed(std::move(fixed))
    {}

    [[nodiscard]] QNetworkProxy proxyFor(const QUrl& url);
    void forget() { m_answers.clear(); }

private:
    struct Answer {
        QNetworkProxy proxy;
        QElapsedTimer age;
    };
    std::optional<QNetworkProxy> m_fixed;
    std::map<QString, Answer> m_answers; ///< one client has few addresses
};

/// "127.0.0.1:1080", for display; empty if there is no proxy. Never includes user or password.
[[nodiscard]] QString proxyText(const QNetworkProxy& proxy);

/// Configures an HTTP, HTTPS or SOCKS 5 proxy, or none. Makes libcurl ignore the environment.
void prepareProxy(CURL* handle, const QNetworkProxy& proxy);

} // namespace quorate::net
