// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/certificate/Judge.h"
#include "core/certificate/Pem.h"
#include "tests/fuzz/Require.h"

#include <cstdint>

/// Any text: unwrapping never grows it and always advances, and a host name is read once and for
/// all.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    using namespace quorate::certificate;
    using quorate::fuzz::require;
    const QByteArrayView bytes(data, qsizetype(size));
    const QByteArray plain = detail::plainText(bytes);
    require(plain.size() <= bytes.size());
    QByteArrayView rest(plain);
    qsizetype left = rest.size();
    while (const auto decoded = detail::takeBase64(rest)) {
        require(decoded->size() < left - rest.size());
        left = rest.size();
    }
    if (const auto host = hostFrom(QString::fromUtf8(bytes))) {
        require(hostFrom(*host).has_value());
    }
    return 0;
}
