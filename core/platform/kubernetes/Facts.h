// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/PlatformFacts.h"

namespace quorate::platform::kubernetes {

inline constexpr PlatformFacts kFacts{.server = QT_TRANSLATE_NOOP("Text", "API server"),
                                      .title = "Kubernetes",
                                      .tellsItsId = true,
                                      .isReadOnlyAtFirst = true,
                                      .drainMovesPods = true,
                                      .listsWorkloads = true};

} // namespace quorate::platform::kubernetes
