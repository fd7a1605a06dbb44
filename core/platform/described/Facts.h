// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/PlatformFacts.h"

namespace quorate::platform::described {

inline constexpr PlatformFacts kFacts{.server = QT_TRANSLATE_NOOP("Text", "host"),
                                      .usesSsh = true,
                                      .hasDefinitions = true,
                                      .hasEditableHosts = true,
                                      .offersTasks = true,
                                      .takesVendorFiles = true,
                                      .keepsRunRecords = true,
                                      .backsUpByAction = true,
                                      .findsCertificates = true,
                                      .testsLinks = true,
                                      .checksOwnSpace = true,
                                      .listsUpdatesOnDemand = true};

} // namespace quorate::platform::described
