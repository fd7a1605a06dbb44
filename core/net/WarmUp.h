// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <thread>

namespace quorate::net {

/// Loads and initialises OpenSSL and libcurl on a thread of its own, which takes about 10 ms. A
/// short-lived program can read its files meanwhile. Optional; destroying the result waits for it.
[[nodiscard]] std::jthread warmUp();

} // namespace quorate::net
