// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Session.h"

namespace quorate::ctl {

/// Verifies `paths` with the session's --sha256, --keyring and --package-version.
[[nodiscard]] Async<Package> inspectGiven(Session& session, const QStringList& paths,
                                          const std::optional<ClusterId>& cluster);

} // namespace quorate::ctl
