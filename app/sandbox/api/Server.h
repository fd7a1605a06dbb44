// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/sandbox/Authority.h"
#include "app/sandbox/node/Faults.h"

#include <QByteArray>

#include <functional>
#include <memory>

namespace httplib {
class SSLServer;
}

namespace quorate::sandbox {

/// The HTTPS server of one node: TLS 1.2 or newer, no session resumption (every new connection must
/// see a changed certificate), one thread per connection up to a limit.
class Server {
public:
    Server(Identity identity, Faults faults);
    Server(const Server&) = delete;
    Server& operator=(const Server&) = delete;
    ~Server();

    [[nodiscard]] Result<void> bind(int port);
    void listen(); ///< blocks until the process ends
    [[nodiscard]] httplib::SSLServer& http() { return *m_http; }
    [[nodiscard]] int chooseCertificate(void* ssl); ///< called by OpenSSL for each handshake
    /// `serve` is tried first, with the SNI name. If it returns false, the node uses its own
    /// certificate.
    void serveUsers(std::function<bool(void* ssl, const QString& name)> serve)
    {
        m_serveUsers = std::move(serve);
    }

private:
    Identity m_identity;
    Identity m_stranger; ///< served under the other-certificate fault
    Faults m_faults;
    std::function<bool(void*, const QString&)> m_serveUsers;
    std::unique_ptr<httplib::SSLServer> m_http;
};

/// Send bytes that bypass the HTTP layer, or close the connection. Call only from a request
/// handler, which runs on its connection's thread.
void sendRaw(const QByteArray& bytes);
void cutConnection();

} // namespace quorate::sandbox
