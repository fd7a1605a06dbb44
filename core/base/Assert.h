// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// Checks an invariant of our own code. A failure is logged and fatal in every build. Remote data
/// must never trigger one.
#define QUORATE_ASSERT(condition)                                                                  \
    ((condition) ? static_cast<void>(0)                                                            \
                 : ::quorate::assertionFailed(#condition, __FILE__, __LINE__))

namespace quorate {
[[noreturn]] void assertionFailed(const char* condition, const char* file, int line);
} // namespace quorate
