// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/WarmUp.h"

#include "core/net/CurlLoop.h"

#include <openssl/ssl.h>

namespace quorate::net {

std::jthread warmUp()
{
    return std::jthread([] {
        SSL_CTX_free(SSL_CTX_new(TLS_client_method()));
        initialiseCurl();
    });
}

} // namespace quorate::net
