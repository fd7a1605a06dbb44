// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/Assert.h"

#include <QtGlobal>

namespace quorate {

void assertionFailed(const char* condition, const char* file, int line)
{
    qFatal("broken invariant: %s (%s:%d)", condition, file, line);
}

} // namespace quorate
