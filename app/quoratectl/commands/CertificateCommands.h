// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Arguments.h"
#include "core/base/Time.h"

namespace quorate::ctl {

/// `cert show`, `cert judge` and `cert trust` need no cluster, home folder or keychain, so they run
/// before the services are created.
[[nodiscard]] bool isCertificateCommand(const Arguments& arguments);
/// Quits the event loop with the exit code when done. `arguments` must stay alive until then.
void startCertificateCommand(const Arguments& arguments, TimePoint now);
void startTrustCommand(const Arguments& arguments, TimePoint now); ///< handles `cert trust`

} // namespace quorate::ctl
