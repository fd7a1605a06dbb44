// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Async.h"
#include "core/base/Time.h"
#include "core/net/HttpRoute.h"

#include <QList>
#include <QSslCertificate>

#include <stop_token>

namespace quorate::net {

/// Fetches a server's chain, leaf first, for the user to review before trusting it. Performs a
/// handshake and disconnects, trusting nothing and sending no data. Uses `route` as requests do,
/// but presents no client certificate. Errors: Transport, Timeout (`limit`; 5 s to connect,
/// docs/limits.md), Tls "tls-handshake-failed", Cancelled.
[[nodiscard]] Async<QList<QSslCertificate>> fetchCertificates(QString host, int port,
                                                              std::stop_token stop,
                                                              Millis limit = Millis(5000),
                                                              const HttpRoute& route = {});

} // namespace quorate::net
