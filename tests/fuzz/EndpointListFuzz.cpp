// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/Handshake.h"
#include "tests/fuzz/Require.h"

#include <cstdint>

/// Any list: each entry has its own line, and either a usable endpoint or a reason.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    using quorate::fuzz::require;
    int last = 0;
    const QByteArray bytes(reinterpret_cast<const char*>(data), qsizetype(size));
    for (const auto& [line, endpoint] : quorate::net::readEndpointList(bytes)) {
        require(line > last);
        require(endpoint ? endpoint->port > 0 && !endpoint->host.isEmpty()
                         : !endpoint.error().cure.isEmpty());
        last = line;
    }
    return 0;
}
