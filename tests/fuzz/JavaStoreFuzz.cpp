// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/certificate/Read.h"
#include "tests/fuzz/Require.h"

#include <algorithm>
#include <cstdint>

/// Any bytes as a Java key store: one that reads without a gap has one when it is cut short.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    using namespace quorate;
    using namespace quorate::certificate;
    QByteArray bytes(reinterpret_cast<const char*>(data), qsizetype(size));
    bytes = "\xce\xce\xce\xce" + bytes.mid(4);
    const auto hasGap = [](const Bundle& bundle) {
        return std::ranges::any_of(bundle.problems, &Problem::isGap);
    };
    fuzz::require(hasGap(readBundle(bytes, Secret(QByteArrayLiteral("secret"))))
                  || hasGap(readBundle(bytes.chopped(1))));
    return 0;
}
