// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/Assert.h"

#include <cstdio>
#include <cstdlib>

namespace quorate {

void assertionFailed(const char* condition, const char* file, int line)
{
    std::fprintf(stderr, "broken invariant: %s (%s:%d)\n", condition, file, line);
    std::abort();
}

} // namespace quorate
