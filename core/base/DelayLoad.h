// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

/// QUORATE_DELAY_LOAD("libz.so.1", inflate) hides a C function, within one of our namespaces,
/// behind one that loads the library at its first call (ADR 18). Any thread. On other systems than
/// Linux it does nothing: their linkers have an option for this.
#ifdef Q_OS_LINUX

namespace quorate {
/// Never null. Without the library the installation is broken: the program ends and names it.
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
