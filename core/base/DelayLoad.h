// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

/// QUORATE_DELAY_LOAD("libz.so.1", inflate) shadows a C function, within one of our namespaces,
/// with a wrapper that loads the library on first call (ADR 18). Thread-safe. Linux only: it does
/// nothing on other systems, whose linkers have an option for this.
#ifdef Q_OS_LINUX

namespace quorate {
/// Never returns null. A missing library means a broken installation: the program names it and
/// exits.
void* delayLoad(const char* library, const char* function);
} // namespace quorate

#define QUORATE_DELAY_LOAD(library, name)                                                          \
    inline constexpr struct Delayed_##name {                                                       \
        template <typename... Arguments>                                                           \
        auto operator()(Arguments... arguments) const                                              \
        {                                                                                          \
            static const auto function =                                                           \
                reinterpret_cast<decltype(&::name)>(delayLoad(library, #name));                    \
            return function(arguments...);                                                         \
        }                                                                                          \
    } name {}

#else
#define QUORATE_DELAY_LOAD(library, name) using ::name
#endif
