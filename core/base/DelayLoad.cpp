// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/DelayLoad.h"

#ifdef Q_OS_LINUX

#include <dlfcn.h>

namespace quorate {

void* delayLoad(const char* library, const char* function)
{
    void* handle = dlopen(library, RTLD_LAZY);
    void* found = handle != nullptr ? dlsym(handle, function) : nullptr;
    if (found == nullptr) {
        qFatal("%s. Install the package that has %s.", dlerror(), library);
    }
    return found;
}

} // namespace quorate

#endif
