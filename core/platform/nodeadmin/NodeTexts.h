// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Text.h"

namespace quorate::platform::nodeadmin {

/// A node's message. It is translatable if it is one that the practice cluster sends
/// (app/sandbox/node), and verbatim otherwise. Its English is always `message`.
[[nodiscard]] Text nodeText(const QString& message);

} // namespace quorate::platform::nodeadmin
